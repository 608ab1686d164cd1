import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import { run } from "../../../../cli/rehearsal/shared/outcome";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";
import { provideTools } from "../../../harness/tools";
import { succeeded } from "../../support";
import type { Deployment } from "./deployment";

/** A line of the command `keep_writing`. */
interface Write {
  write: "create" | "save" | "delete";
  id: number;
  seconds: number;
  errors: string[];
}

/** Django with its stock backend for MySQL. */
export class Django {
  readonly writes: Write[] = [];
  private reported = 0;

  private constructor(
    private readonly python: string,
    private readonly env: Record<string, string>,
  ) {}

  static async create(deployment: Deployment, plainUrl: string): Promise<Django> {
    const { python, django, pymysql } = await provideTools(["python", "django", "pymysql"]);
    return new Django(python, {
      ...deployment.variablesOf("app"),
      PLAIN_DATABASE_URL: plainUrl,
      PYTHONPATH: [join(__dirname, "django"), django, pymysql].join(":"),
      PYTHONPYCACHEPREFIX: deployment.place.folder("python"),
      DJANGO_SETTINGS_MODULE: "settings",
    });
  }

  manage(...argv: string[]): Promise<string> {
    return succeeded(run(this.python, ["-m", "django", ...argv], { env: this.env }));
  }

  /** @returns a function that ends the writing, and fails unless the writer had run until then */
  keepWriting(): () => Promise<void> {
    const child = spawn(this.python, ["-m", "django", "keep_writing"], {
      env: this.env,
      stdio: ["pipe", "pipe", "inherit"],
    });
    createInterface(child.stdout).on("line", (line) => this.writes.push(JSON.parse(line)));
    const closed = once(child, "close");
    return async () => {
      child.stdin.end();
      const limit = setTimeout(() => child.kill(), 60_000);
      const [code] = await closed;
      clearTimeout(limit);
      if (code !== 0) throw new Error(`the writer ended with ${code}`);
    };
  }

  /** Waits for further writes, and prints what the writer has seen since the last call. */
  async report(title: string): Promise<void> {
    const before = this.writes.length;
    await waitFor("writes", async () => this.writes.length > before + 20, 120);
    const writes = this.writes.slice(this.reported);
    this.reported = this.writes.length;
    const longest = Math.max(...writes.map(({ seconds }) => seconds));
    const errors = writes.flatMap((write) => write.errors);
    const kinds = new Set(errors.map((error) => `\n    ${error.replaceAll(/\d+/g, "…").slice(0, 200)}`));
    const summary = `${writes.length} writes, the longest took ${longest.toFixed(2)} s, ${errors.length} tries failed`;
    process.stderr.write(`=== ${title}: ${summary}${[...kinds].join("")}\n`);
  }
}

async function installGitea(deployment: Deployment) {
  const { place } = deployment;
  const tools = await provideTools(["gitea"]);
  const { DATABASE_URL, DATABASE_CA_FILE } = deployment.variablesOf("forge");
  const { host, username, password, pathname } = new URL(DATABASE_URL);
  const database = {
    DB_TYPE: "mysql",
    HOST: host,
    NAME: pathname.slice(1),
    USER: username,
    PASSWD: password,
    SSL_MODE: true,
  };
  const settings = Object.entries(database).map(([key, value]) => `${key} = ${value}`);
  const offline = [
    "[server]",
    "HTTP_ADDR = 127.0.0.1",
    "DISABLE_SSH = true",
    "[cron.update_checker]",
    "ENABLED = false",
  ];
  const config = place.file(
    "gitea/app.ini",
    ["[security]", "INSTALL_LOCK = true", ...offline, "[database]", ...settings].join("\n"),
  );
  const env = { ...place.environment("gitea"), SSL_CERT_FILE: DATABASE_CA_FILE, USER: "git" };
  const flags = ["--config", config, "--work-path", place.folder("gitea")];
  return { program: place.installed(tools.gitea), flags, env };
}

export async function gitea(deployment: Deployment, ...argv: string[]): Promise<string> {
  const { program, flags, env } = await installGitea(deployment);
  return succeeded(run(program, [...flags, ...argv], { env, ...deployment.place.identity }));
}

/** Starts Gitea's server. `call` uses its API as that user, and fails unless the request succeeds. */
export async function serveGitea(deployment: Deployment, user: string) {
  const printed = await gitea(deployment, "admin", "user", "generate-access-token", `--username=${user}`, "--raw");
  const token = /^[0-9a-f]{40}$/m.exec(printed)?.[0];
  const { program, flags, env } = await installGitea(deployment);
  const port = await freePort();
  const args = [...flags, "web", `--port=${port}`];
  const server = await deployment.place.start("gitea", program, args, () => isListening(port), env);
  async function call(method: string, path: string, body?: object): Promise<unknown> {
    const headers = { authorization: `token ${token}`, "content-type": "application/json" };
    const response = await fetch(`http://127.0.0.1:${port}/api/v1${path}`, {
      method,
      headers,
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path} got ${response.status}: ${text}`);
    return text === "" ? undefined : JSON.parse(text);
  }
  return { call, stop: () => server.stop() };
}

export async function knex(deployment: Deployment, ...argv: string[]): Promise<string> {
  const tools = await provideTools(["knex"]);
  const command = join(tools.knex, "node_modules/knex/bin/cli.js");
  // Knex takes the driver from this repository.
  const NODE_PATH = [join(tools.knex, "node_modules"), join(__dirname, "../../../../node_modules")].join(":");
  const env = { ...deployment.variablesOf("tools"), NODE_PATH };
  return succeeded(run(process.execPath, [command, ...argv], { env, cwd: join(__dirname, "knex") }));
}

/** On the JDK that Maven runs on. */
export async function flyway(deployment: Deployment): Promise<string> {
  const tools = await provideTools(["flyway"]);
  const env = { ...deployment.variablesOf("tools"), PATH: process.env.PATH };
  const argv = ["-cp", join(tools.flyway, "*"), "Migrate.java"];
  return succeeded(run("java", argv, { env, cwd: join(__dirname, "flyway") }));
}
