// Stands in for the clients of Docker and Podman as kind and `--nodes kind` call them, and starts nothing. A container is a folder in
// $CONTAINERS, and each cluster's API server is that of the kubeconfig $BEHIND. Commands for images go to docker-stand-in.js.
// REFUSED names a command that fails, or "all" for an engine that doesn't run.
const fs = require("node:fs");
const { basename, join } = require("node:path");

const { CONTAINERS, BEHIND, REFUSED } = process.env;
const engine = basename(process.argv[1]);
const argv = process.argv.slice(2);
const [command, last, line] = [argv[0], argv.at(-1), argv.join(" ")];
const folder = join(CONTAINERS, engine);
fs.mkdirSync(folder, { recursive: true });
fs.appendFileSync(join(CONTAINERS, "calls"), `${engine} ${line}\n`);

const read = (name, file) => fs.readFileSync(join(folder, name, file), "utf8");
const write = (name, file, text) => fs.writeFileSync(join(folder, name, file), text);
const valueOf = (words, start) => words.find((word) => word.startsWith(start))?.slice(start.length);
const labelOf = (name, key) => valueOf(read(name, "run").split(" "), `io.x-k8s.kind.${key}=`);
const operands = argv.slice(1).filter((word) => !word.startsWith("-"));
const input = () => fs.readFileSync(0, "utf8");

function inspect() {
  if (line.includes("--type=image")) return "[]";
  if (line.includes("io.x-k8s.kind.role")) return labelOf(last, "role");
  if (line.includes(".IPAddress")) return "172.18.0.2,";
  if (line.includes("desktop.docker.io")) return "";
  const [, port] = /server: \S+:(\d+)/.exec(fs.readFileSync(BEHIND, "utf8"));
  const published = { "6443/tcp": [{ HostIp: "127.0.0.1", HostPort: port }] };
  return engine === "podman" ? JSON.stringify(published) : `127.0.0.1\t${port}`;
}

/** With any variable for a proxy, kind asks for the subnets, and adds them to the nodes' NO_PROXY. */
function network() {
  if (argv[1] !== "inspect") return "kind";
  const subnet = "172.18.0.0/16";
  return engine === "podman" ? JSON.stringify([{ subnets: [{ subnet }] }]) : subnet;
}

function exec() {
  const [node, program] = operands;
  if (read(node, "state") !== "running") throw new Error(`container ${node} is not running`);
  const given = argv.includes("-i") && (program !== "ctr" || last === "-") ? input() : "";
  if (last === "/kind/version") return "v1.34.11";
  if (last === "/etc/kubernetes/admin.conf") return fs.readFileSync(BEHIND, "utf8");
  if (program === "cp") write(node, basename(last), given);
  if (program === "kubectl") return "'True'";
  if (program !== "ctr") return undefined;
  if (line.includes("images list")) return read(node, "images").replace(/ .*/g, "");
  return write(node, "images", `${read(node, "images")}${argv.at(-2)} ${given}\n`);
}

const commands = {
  "--version": () => (engine === "podman" ? "podman version 5.4.2" : "Docker version 28.0.0"),
  version: () => "",
  info: () =>
    JSON.stringify({
      ...{ CgroupDriver: "systemd", CgroupVersion: "2" },
      host: { cgroupVersion: "v2", cgroupControllers: ["cpu", "memory", "pids"], security: { rootless: true } },
    }),
  network,
  volume: () => (argv[1] === "create" ? "volume" : undefined),
  ps: () => {
    const cluster = valueOf(argv, "label=io.x-k8s.kind.cluster=");
    return (
      fs
        .readdirSync(folder)
        .filter((name) => labelOf(name, "cluster") === cluster)
        .join("\n") || undefined
    );
  },
  run: () => {
    const name = argv[argv.indexOf("--name") + 1];
    fs.mkdirSync(join(folder, name));
    for (const [file, text] of Object.entries({ run: line, state: "running", images: "" })) write(name, file, text);
  },
  logs: () => "Reached target Multi-User System",
  start: () => operands.forEach((name) => write(name, "state", "running")),
  stop: () => operands.forEach((name) => write(name, "state", "stopped")),
  rm: () => operands.forEach((name) => fs.rmSync(join(folder, name), { recursive: true })),
  save: () => fs.writeFileSync(argv[2], `archive of ${last}`),
  inspect,
  exec,
};

if (command === REFUSED || (REFUSED === "all" && command !== "--version")) {
  console.error(`the stand-in refuses ${command}`);
  process.exitCode = 1;
} else if (command in commands) {
  const printed = commands[command]();
  if (printed !== undefined) console.log(printed);
} else if (command === "image" && /^[0-9a-f]{64}$/.test(last)) console.log(`sha256:${last}`);
else if (["build", "image", "tag", "rmi"].includes(command)) require("./docker-stand-in.js");
else throw new Error(`the stand-in doesn't know: ${line}`);
