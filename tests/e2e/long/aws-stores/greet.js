// Greets each `host:port` of the arguments by TLS, and checks its certificate. `--sni` sends the name. Prints who has answered.
const { once } = require("node:events");
const { connect } = require("node:tls");
const { parseArgs } = require("node:util");

const { values, positionals } = parseArgs({ options: { sni: { type: "boolean" } }, allowPositionals: true });

async function answers(server) {
  const [host, port] = server.split(":");
  const socket = connect({ host, port: Number(port), servername: values.sni ? host : undefined });
  const hasAnswered = await once(socket, "secureConnect").then(Boolean, () => false);
  socket.destroy();
  return hasAnswered;
}

void Promise.all(positionals.map(answers)).then((results) => console.log(JSON.stringify(results)));
