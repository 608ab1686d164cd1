import { readFileSync } from "node:fs";
import { join } from "node:path";
import { addCompose } from "../../../cli/init/from-compose";
import { init } from "../../../cli/init/init";
import { projectFrom } from "../../../cli/init/template";
import { evaluate } from "../../policies/evaluate";
import { project } from "../../stacks/project";
import { folderWith, translated } from "./translated";

jest.setTimeout(60_000);

const notes = `services:
  web:
    build: { context: ., target: app, args: { MODE: lean, NPM_TOKEN: hunter2-npm } }
    ports: ["8080:3000", "53:53/udp"]
    user: "1000"
    environment:
      DATABASE_URL: postgres://notes:\${DB_PASSWORD}@db:5432/notes?sslmode=disable
      QUEUE_URL: redis://:\${QUEUE_PASSWORD}@job_queue:6379/0
      SECRET_KEY: hunter2-key
    depends_on:
      db: { condition: service_healthy }
      job_queue: { condition: service_started }
      schema: { condition: service_completed_successfully }
    healthcheck: { test: curl -f localhost:3000/up, interval: 1m30s, timeout: 5s, start_period: 1m }
    volumes: [.:/app, ./uploads:/app/uploads, /var/run/docker.sock:/var/run/docker.sock]
    deploy: { resources: { limits: { memory: 1.5g, cpus: "2" }, reservations: { cpus: "0.25" } } }
    cap_add: [SYS_ADMIN]
  schema:
    image: migrations
    environment: ["PG=postgresql://notes:\${DB_PASSWORD}@db/notes"]
    depends_on: [db]
  db:
    image: postgres:15-alpine
    environment: { POSTGRES_PASSWORD: "\${DB_PASSWORD}" }
    volumes: [data:/var/lib/postgresql/data]
  job_queue:
    image: redis:latest
    command: redis-server --requirepass \${QUEUE_PASSWORD}
volumes: { data: }
`;
const files = { "compose.yaml": notes, ".env": "DB_PASSWORD=hunter2-db\nQUEUE_PASSWORD=hunter2-queue", Dockerfile: "" };

test("an application becomes services, a job and the platform's database", () => {
  const { config, named, placesOf } = translated(files);
  const probe = { timeoutSeconds: 5 };
  const secret = (variable: string, key = variable) => ({ variable, secretName: "app", key });
  expect(config["omega:database"]).toEqual({ engine: "postgres", postgres: { version: 16 } });
  expect(named("web")).toEqual({
    ...{ name: "web", build: { context: ".", target: "app", args: { MODE: "lean" } }, port: 3000, replicas: 1 },
    ...{ database: {}, dependsOn: ["database", "job-queue"], runAsUser: 1000 },
    health: { command: ["/bin/sh", "-c", "curl -f localhost:3000/up"], intervalSeconds: 10, startupSeconds: 330 },
    podSecurity: "baseline",
    resources: { cpu: "250m", memory: "1536Mi" },
    volumes: [{ path: "/app/uploads", gibibytes: 10 }],
    configuration: { QUEUE_URL: "redis://:$(SECRET_QUEUE_PASSWORD)@job-queue:6379/0" },
    secrets: [secret("SECRET_KEY"), secret("SECRET_QUEUE_PASSWORD", "QUEUE_PASSWORD")],
    pod: { spec: { containers: [{ name: "web", startupProbe: probe, readinessProbe: probe, livenessProbe: probe }] } },
  });
  expect(named("schema")).toMatchObject({
    runs: "before-update",
    database: {},
    configuration: { PG: "$(DATABASE_URL)" },
  });
  expect(named("job-queue")).toMatchObject({
    ...{ port: 6379, protocol: "tcp", runAsUser: 999, volumes: [{ path: "/data" }] },
    args: ["redis-server", "--requirepass", "$(SECRET_QUEUE_PASSWORD)"],
  });
  expect(placesOf("isn't translated")).toEqual(["compose.yaml:16 web.deploy.resources.limits.cpus"]);
  expect(placesOf("asks for rights")).toEqual(["compose.yaml:17 web.cap_add"]);
  for (const words of ["isn't published", "only single TCP"])
    expect(placesOf(words)).toEqual(["compose.yaml:4 web.ports"]);
  for (const words of ["looks like code", "of its node"])
    expect(placesOf(words)).toEqual(["compose.yaml:15 web.volumes"]);
});

test("its project plans without a mesh, and its unknown and unpinned images are exempt, for 30 days", async () => {
  const folder = folderWith(files);
  const made = projectFrom("service", { name: "notes", platform: "file:platform.tgz", node: 24 }).files;
  const output = addCompose(made, [join(folder, "compose.yaml")], folder, new Date("2999-01-01"));
  expect([output, ...made.values()].join("")).not.toContain("hunter2");
  expect([...made.keys()].filter((path) => path.startsWith("app/"))).toEqual([]);
  expect(String(made.get("compose-notes.txt"))).toBe(output.slice(0, -1));

  const { resources, objects, warnings } = await project({ dev: String(made.get("Pulumi.dev.yaml")) }).plan("dev");
  expect(resources.filter(({ type, name }) => /istio/.test(type + name))).toEqual([]);
  expect(objects("NetworkPolicy")).not.toEqual([]);
  expect(warnings).not.toMatch(/(services|jobs)\[/);
  expect(warnings).toContain("serviceSecrets.app: has no value for SECRET_KEY, QUEUE_PASSWORD");
  const policies = JSON.parse(String(made.get("omega-policies.json")));
  expect(new Set(evaluate(resources).map(({ policy }) => policy))).toEqual(
    new Set(["pinned-images", "hardened-containers"]),
  );
  expect(evaluate(resources, policies)).toEqual([]);
  expect(policies["pinned-images"].exemptions).toMatchObject([{ expires: "2999-01-31" }, { expires: "2999-01-31" }]);
});

test("init writes nothing if the file has errors, or with another template", () => {
  const dir = folderWith({ "compose.yaml": "services: { web: {} }" });
  const options = { name: undefined, dir, from: join(dir, "compose.yaml") };
  expect(() => init([], options)).toThrow("web needs image or build");
  expect(() => init(["region"], options)).toThrow("--from needs the template service");
  expect(() => readFileSync(join(dir, "Pulumi.yaml"))).toThrow("ENOENT");
});

describe("PostgreSQL stays a service", () => {
  const url = "DATABASE_URL: postgres://u:p@db/app";
  const stack = (variables: string, db = "image: postgres:17", more = "") =>
    translated(`services:\n  web: { image: web:1, environment: { ${variables} } }\n  db: { ${db} }\n${more}`);

  test("unless its clients have a plain URL", () => {
    expect(stack(url).named("db").name).toBe("missing");
    const keyspaces = [{ name: "app", extensions: ["vector"] }];
    expect(stack(url, "image: pgvector/pgvector:pg18").config["omega:database"]).toMatchObject({
      keyspaces,
      postgres: { version: 18 },
    });
  });

  test.each<[string, ...Parameters<typeof stack>]>([
    ["a host in a variable", "DB_HOST: db"],
    ["a host beside the URL", `${url}, PGHOST: db`],
    ["options in the URL", `${url}?options=x`],
    ["two databases", `${url}, OTHER: postgres://u:p@db/other`],
    ["a variable that the platform sets", `${url}, DATABASE_NAME: app`],
    ["a client without a URL", url, undefined, "  other: { image: other:1, depends_on: [db] }"],
    ["a linked client without a URL", url, undefined, "  other: { image: other:1, links: [db] }"],
    ["a second server", url, undefined, "  other: { image: postgres:17 }"],
    ["settings", url, "image: postgres:17, command: -c fsync=off"],
    ["scripts", url, "image: postgres:17, volumes: [./init.sql:/docker-entrypoint-initdb.d/init.sql]"],
    ["another image", url, "image: postgis/postgis:17-3.5"],
  ])("with %s", (_, ...given) => {
    const { config, named, placesOf } = stack(...given);
    expect(config["omega:database"]).toBeUndefined();
    expect(named("db")).toMatchObject({
      ...{ port: 5432, runAsUser: 999, writablePaths: ["/var/run/postgresql"] },
      ...{
        volumes: [{ path: "/var/lib/postgresql/data" }],
        configuration: { PGDATA: "/var/lib/postgresql/data/pgdata" },
      },
    });
    expect(placesOf("WITHOUT BACKUPS")).toContain("compose.yaml:3 db");
  });
});

test("ports and hosts come from callers", () => {
  const { named, placesOf } = translated(`services:
  web:
    image: web:1
    command: [serve, --search, "finder:7700"]
    environment: { MAIL_HOST: Mail_1, MAIL_PORT: 1025, API: "http://api/v1", MAIL_USER: Mail_1, DOCS: "https://api.example.com" }
  search: { image: search:1, container_name: finder }
  Mail_1: { image: mail:1 }
  api: { image: api:1, healthcheck: { test: [CMD, curl, "localhost:9000"] } }`);
  expect(["web", "search", "mail-1", "api"].map((name) => named(name).port)).toEqual(["none", 7700, 1025, 80]);
  expect(named("api").ports).toBeUndefined();
  expect(named("web")).toMatchObject({
    args: ["serve", "--search", "search:7700"],
    configuration: { MAIL_HOST: "mail-1", MAIL_USER: "Mail_1", DOCS: "https://api.example.com" },
  });
  expect(placesOf("no port is known")).toEqual(["compose.yaml:2 web"]);
});

test("aliases and links are hosts, unless they are domains or ambiguous", () => {
  const { named, placesOf } = translated(`services:
  web:
    image: web:1
    hostname: shop.example.com
    links: ["db:database"]
    environment: { A_HOST: database, B: "mysql://sql/x", C: "http://store:9000", SITE: "https://shop.example.com" }
  db: { image: mysql:8.4, networks: { back: { aliases: [sql, store] } } }
  files: { image: files:1, networks: { front: { aliases: [store] } } }`);
  expect(named("web")).toMatchObject({
    configuration: { A_HOST: "db", B: "mysql://db/x", C: "http://store:9000", SITE: "https://shop.example.com" },
    dependsOn: ["db"],
  });
  expect(placesOf("values that have it are unchanged")).toEqual([
    "compose.yaml:4 web.hostname",
    "compose.yaml:7 db.networks.back.aliases",
    "compose.yaml:8 files.networks.front.aliases",
  ]);
  expect(placesOf("one network")).toEqual(["compose.yaml:7 db.networks", "compose.yaml:8 files.networks"]);
});

test.each(["{ disable: true }", "{ test: [NONE] }", "{ test: !reset '' }", "!reset {}"])(
  "a worker with the healthcheck %s takes no port from the check of the service that it extends",
  (check) => {
    const { named } = translated(`services:
  web: { image: app:1, healthcheck: { test: "curl -f localhost:8000" } }
  worker: { extends: web, healthcheck: ${check} }`);
    expect([named("web").port, named("worker").port, named("worker").health]).toEqual([8000, "none", undefined]);
  },
);

describe("secrets", () => {
  const outside = join(folderWith({ id: "hunter2" }), "id");
  const withLine = (line: string) =>
    translated({
      "compose.yaml": `services:\n  web:\n    image: web:1\n    ${line}\nsecrets: { db: { file: db password.txt } }`,
      ...{ ".env": "ROOT_PASSWORD=hunter2", "app.ini": "[db]\nsecret hunter2-other\n" },
    });

  test.each([
    ...["DB_PASS", "apiKey", "APP_KEY", "spring.datasource.password", "SALT", "SENTRY_DSN", "SECRET_KEY_BASE"].map(
      (name) => `environment: { ${name}: hunter2 }`,
    ),
    ...[
      "amqp://u:hunter2@mq",
      "mysql://u:a/b@hunter2@db:3306/x",
      "Server=db;Password=hunter2;",
      "https://x/?token=hunter2",
      "app:hunter2@tcp(db:3306)/app",
      "exporter:a@hunter2@(db:3306)/",
    ].map((value) => `environment: { PLACE: "${value}" }`),
    `environment: { SETTINGS: '{"password":"a hunter2"}' }`,
    'environment: { LOGIN: "root/${ROOT_PASSWORD}" }',
    'environment: { PEM: "-----BEGIN PRIVATE KEY-----\\nhunter2" }',
    "command: serve --admin-password hunter2 --api-key=hunter2-b",
    "command: sh -c 'mysql -p${ROOT_PASSWORD}'",
    "command: redis-server --masterauth hunter2",
    "command: [curl, -u, 'admin:hunter2', 'http://x']",
    "volumes: [./app.ini:/app.ini]",
    "volumes: [./.env:/app/settings]",
    `volumes: ["${outside}:/id"]`,
  ])("%s gets a command, and no value is shown", (line) => {
    const { stackFile, report } = withLine(line);
    expect(stackFile + report).not.toContain("hunter2");
    expect(report).toMatch(/pulumi config set --secret --path omega:serviceSecrets\.app\.\w+.* # compose.yaml:4/);
  });

  test.each(["redis-cli -a $$PASS ping", "curl -u admin:$$PASS x", "redis-cli ping | grep -a PONG", "run -u 999:999"])(
    "the health check %s has none, and stays",
    (check) => expect(withLine(`healthcheck: { test: '${check}' }`).named("web").health).toBeDefined(),
  );

  test.each([
    "'ping -p${ROOT_PASSWORD}'",
    "[CMD, redis-cli, -a, hunter2, ping]",
    `'curl -f --user "admin:hunter2" http://localhost/'`,
  ])("the health check %s has one, and is left out", (check) => {
    const { stackFile, placesOf } = withLine(`healthcheck: { test: ${check} }`);
    expect(stackFile).not.toContain("hunter2");
    expect(placesOf("has a secret")).toEqual(["compose.yaml:4 web.healthcheck"]);
  });

  test("settings about them stay plain, unless the policy pack would refuse that", async () => {
    const plain = {
      ...{ DB_PASSWORD_FILE: "/run/secrets/db", TOKEN_TTL: "60", SMTP_PASSWORD: "", USE_TOKEN: "false" },
      REDIS_TLS_KEY: "/certs/redis.key",
    };
    const { named, stackFile } = withLine(
      `environment: ${JSON.stringify({ ...plain, API_KEY_RATE_LIMIT: "60/minute" })}`,
    );
    expect(named("web").configuration).toEqual(plain);
    const { resources } = await project({ dev: stackFile }).plan("dev");
    expect(evaluate(resources).map(({ policy }) => policy)).not.toContain("sealed-bindings");
  });

  test("Compose's own become files, which the command reads", () => {
    const { named, report } = withLine("secrets: [db]");
    expect(named("web").files).toEqual([{ path: "/run/secrets/db", secretName: "app", key: "db" }]);
    expect(report).toContain("omega:serviceSecrets.app.db < 'db password.txt'");
  });

  test("secrets with one placeholder stay apart", () => {
    const variables =
      'DB_PASS: change-me, MQ_PASS: change-me, PLACE: "mysql://u:change-me@x", KEY: fill-in, SITE: fill-in';
    expect(withLine(`environment: { ${variables} }`).named("web").configuration).toEqual({
      PLACE: "mysql://u:$(SECRET_PLACE_VALUE)@x",
      SITE: "$(SECRET_SITE_VALUE)",
    });
  });

  test("services share a key only for the same name and value, and a password may be a user's name", () => {
    const service = (name: string, value: string) =>
      `  ${name}: { image: a:1, environment: { DB_USER: notebook, DB_PASSWORD: ${value}, URL: "mysql://notebook:${value}@x/notebook" } }\n`;
    const { named } = translated(
      `services:\n${service("a", "notebook")}${service("b", "notebook")}${service("c", "other")}`,
    );
    const keys = ["a", "b", "c"].map((name) => named(name).secrets);
    expect(keys).toMatchObject([[{ key: "DB_PASSWORD" }], [{ key: "DB_PASSWORD" }], [{ key: "DB_PASSWORD_2" }]]);
    expect(named("a").configuration).toEqual({
      DB_USER: "notebook",
      URL: "mysql://notebook:$(DB_PASSWORD)@x/notebook",
    });
  });
});

describe("the source of a secret", () => {
  const web = (lines: string[], dotEnv = "", top = "") =>
    translated({
      "compose.yaml": `services:\n  web:\n    image: web:1\n    ${lines.join("\n    ")}\n${top}`,
      ".env": dotEnv,
    });

  test.each([
    "command: [serve, --stripe, '${STRIPE}']",
    "environment: { PAY: '${STRIPE}' }",
    "environment: [STRIPE]",
    "env_file: .env",
    "configs: [settings]",
    "healthcheck: { test: 'check ${STRIPE}' }",
    "build: { args: [STRIPE] }",
  ])("a variable that Compose's secrets name stays out of %s", (line) => {
    const top = "secrets: { stripe: { environment: STRIPE } }\nconfigs: { settings: { content: 'x=${STRIPE}' } }";
    const compose = `services:\n  web:\n    image: web:1\n    ${line}\n${top}`;
    const { stackFile, report } = translated({ "compose.yaml": compose, ".env": "STRIPE=hunter2", Dockerfile: "" });
    expect(stackFile + report).not.toContain("hunter2");
  });

  test("is its variable, even if another has the same placeholder", () => {
    const { named, report } = web(
      [
        "environment:",
        "  - APP_PASSWORD=${USER_PASSWORD}",
        "  - ADMIN=mysql://root:${ROOT_PASSWORD}@x",
        "  - PLACE=mysql://u:${USER_PASSWORD}@x",
        "command: [serve, '-p${ROOT_PASSWORD}']",
      ],
      "ROOT_PASSWORD=change-me\nUSER_PASSWORD=change-me",
    );
    expect(named("web")).toMatchObject({
      configuration: { ADMIN: "mysql://root:$(SECRET_ROOT_PASSWORD)@x", PLACE: "mysql://u:$(APP_PASSWORD)@x" },
      args: ["serve", "-p$(SECRET_ROOT_PASSWORD)"],
    });
    expect(report.match(/(?<=serviceSecrets\.app\.).*/g)).toEqual([
      "APP_PASSWORD  # compose.yaml:5, from the variable USER_PASSWORD",
      "ROOT_PASSWORD  # compose.yaml:6",
    ]);
  });

  test.each([
    ["a YAML alias", "&password hunter2", "*password", "DB_PASSWORD"],
    ["one variable", "'${ONE}'", "'${ONE}'", "DB_PASSWORD"],
    ["equal texts", "hunter2", "hunter2", "APP_db__password"],
  ])("as %s gives two names the values %s and %s, and the second the key %s", (_, first, second, key) => {
    const other = `  other: { image: other:1, environment: { APP_db__password: ${second} } }`;
    const { named } = web([`environment: { DB_PASSWORD: ${first} }`], "ONE=hunter2", other);
    expect(named("other").secrets).toEqual([{ variable: "APP_db__password", secretName: "app", key }]);
  });

  test("keeps two services' variables of one name apart", () => {
    const { named } = web(
      ["environment: { PASSWORD: '${A}' }"],
      "A=change-me\nB=change-me",
      "  other: { image: other:1, environment: { PASSWORD: '${B}' } }",
    );
    expect([named("web").secrets, named("other").secrets]).toMatchObject([
      [{ key: "PASSWORD" }],
      [{ key: "PASSWORD_2" }],
    ]);
  });

  test("isn't a password that merely occurs in the text", () => {
    const { named, report } = web(["environment: { DB_PASSWORD: changeme, MAIL: changeme@example.com }"]);
    expect(named("web").configuration).toEqual({ MAIL: "$(SECRET_MAIL_VALUE)@example.com" });
    expect(report).toContain("MAIL_VALUE  # compose.yaml:4, equal to DB_PASSWORD there: check whether it must be");
  });

  test("is asked for if the value is empty", () => {
    const { placesOf } = web(["environment: { DB_PASSWORD: '', TITLE: '' }"]);
    expect(placesOf("move it to secrets")).toEqual(["compose.yaml:4 web.environment.DB_PASSWORD"]);
  });
});
