import { createPublicKey, randomUUID } from "node:crypto";
import { cpSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import type { Certificate } from "../../../cli/rehearsal/shared/certificates";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { newSigningKey, TokenIssuer } from "../../../examples/shop/run/tokens";
import { provideTools } from "../../harness/tools";
import { Workplace } from "../../harness/workplace";
import { startPostgres } from "../data-plane/postgres";
import { run, succeeded } from "../support";

/** By service, as in Pulumi.dev.yaml. */
export const hosts = { site: "www.books.example", django: "app.books.example", miniflux: "reader.books.example" };
export type ServiceName = keyof typeof hosts;
export const serviceNames = Object.keys(hosts) as ServiceName[];
/** Of loopback. */
export type Ports = Record<ServiceName, number>;

/** Ada has an account in Django and in Miniflux, and Grace only in Django. */
export const ada = { username: "ada", password: randomUUID() };
export const grace = { username: "grace", password: randomUUID() };

const signingKey = newSigningKey();
/** Has the key with which Django signs its tokens. */
export const issuer = new TokenIssuer(`https://${hosts.django}`, signingKey);

type Variables = Record<string, string>;

/** The three applications as processes, with empty databases. */
export class Programs {
  private readonly place = new Workplace();
  private readonly running: RunningProgram[] = [];
  private tls: { CERT_FILE: string; KEY_FILE: string } | undefined;

  /** @param certificate with one, each program ends TLS itself */
  async start(certificate?: Certificate): Promise<Ports> {
    this.tls = certificate && {
      CERT_FILE: this.place.file("tls.crt", certificate.certificate),
      KEY_FILE: this.place.file("tls.key", certificate.key),
    };
    return { site: await this.startSite(), django: await this.startDjango(), miniflux: await this.startMiniflux() };
  }

  async stop(): Promise<void> {
    await Promise.all(this.running.map((program) => program.stop()));
    await this.place.remove();
  }

  private async startSite(): Promise<number> {
    const tools = await provideTools(["vite"]);
    const vite = join(tools.vite, "node_modules/vite/bin/vite.js");
    const cwd = this.place.folder("site");
    cpSync(join(__dirname, "site"), cwd, { recursive: true });
    await succeeded(run(process.execPath, [vite, "build"], { cwd, env: {} }));
    const port = await freePort();
    const args = [vite, "preview", "--host=127.0.0.1", `--port=${port}`, "--strictPort"];
    await this.serve("site", port, process.execPath, args, { ...this.tls });
    return port;
  }

  private async startDjango(): Promise<number> {
    const { python, "django-rest-framework": packages } = await provideTools(["python", "django-rest-framework"]);
    const cwd = this.place.folder("django");
    const variables = {
      HOME: cwd,
      PYTHONPATH: `${packages}:${join(__dirname, "django")}`,
      PYTHONPYCACHEPREFIX: join(cwd, "compiled"),
      DJANGO_SETTINGS_MODULE: "settings",
      SIGNING_KEY: signingKey,
      VERIFYING_KEY: createPublicKey(signingKey).export({ type: "spki", format: "pem" }).toString(),
    };
    const manage = (args: string[], further: Variables = {}) =>
      succeeded(run(python, ["-m", "django", ...args, "--noinput"], { cwd, env: { ...variables, ...further } }));
    await manage(["migrate", "--run-syncdb"]);
    await manage(["collectstatic"]);
    for (const { username, password } of [ada, grace]) {
      const account = [`--username=${username}`, `--email=${username}@books.example`];
      await manage(["createsuperuser", ...account], { DJANGO_SUPERUSER_PASSWORD: password });
    }
    const port = await freePort();
    const options = [`--bind=127.0.0.1:${port}`, "--threads=16", "--preload"];
    if (this.tls !== undefined) options.push(`--certfile=${this.tls.CERT_FILE}`, `--keyfile=${this.tls.KEY_FILE}`);
    const args = ["-m", "gunicorn", ...options, "django.core.wsgi:get_wsgi_application()"];
    await this.serve("django", port, python, args, variables);
    return port;
  }

  private async startMiniflux(): Promise<number> {
    const { miniflux } = await provideTools(["miniflux"]);
    const database = await startPostgres(this.place);
    const port = await freePort();
    await this.serve("miniflux", port, miniflux, [], {
      ...this.tls,
      LISTEN_ADDR: `127.0.0.1:${port}`,
      BASE_URL: `https://${hosts.miniflux}`,
      TRUSTED_REVERSE_PROXY_NETWORKS: "127.0.0.0/8",
      DATABASE_URL: `postgres://${database.user}:${database.password}@${database.host}:${database.port}?sslmode=disable`,
      RUN_MIGRATIONS: "1",
      CREATE_ADMIN: "1",
      ADMIN_USERNAME: ada.username,
      ADMIN_PASSWORD: ada.password,
      // So it fetches no feed.
      DISABLE_SCHEDULER_SERVICE: "1",
    });
    return port;
  }

  private async serve(
    name: ServiceName,
    port: number,
    command: string,
    args: string[],
    environment: Variables,
  ): Promise<void> {
    const folder = this.place.folder(name);
    const program = new RunningProgram({ command, args, folder, logFile: `${folder}.log`, environment });
    this.running.push(program);
    await program.until(() => isListening(port));
  }
}

function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1", () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}
