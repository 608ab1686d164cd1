import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { freePort, isListening } from "../../../cli/rehearsal/shared/ports";
import { relayContainer, relayVariable } from "../../../components/events/msk/relay-container";
import { Workplace } from "../../harness/workplace";
import { propsByName } from "../props";
import { build, msk } from "./fixture";

jest.setTimeout(120_000);

const place = new Workplace();
const credentials = { AccessKeyId: "id", SecretAccessKey: "key", Token: "session" };
/** Stands in for the agent of Pod Identity. */
const agent = createServer(({ headers }, response) => {
  if (headers.authorization === "valid") response.end(JSON.stringify(credentials));
  else response.writeHead(400).end("The token has expired");
});

afterAll(async () => {
  agent.close();
  await place.remove();
});

/** Runs the container's command. @returns a function that asks it for credentials */
async function startRelay(variables: Record<string, string>): Promise<() => Promise<[number, unknown]>> {
  const port = await freePort();
  const [, ...args] = relayContainer().command as string[];
  const environment = { ...variables, PORT: String(port) };
  await place.start("relay", place.program(process.execPath), args, () => isListening(port), environment);
  return async () => {
    const answer = await fetch(`http://127.0.0.1:${port}/`);
    return [answer.status, await answer.json()];
  };
}

test("the exporter asks a sidecar for its credentials", async () => {
  const props = propsByName((await build(msk)).resources);
  const [, exporter] = Object.entries(props).find(([name]) => /^Deployment\/.*exporter/.test(name)) ?? [];
  const pod = {
    initContainers: [{ name: "credentials-relay", restartPolicy: "Always" }],
    containers: [{ env: [relayVariable] }],
  };
  expect(exporter).toMatchObject({ spec: { template: { spec: pod } } });
});

test("the relay sends the pod's current token, and passes on credentials and refusals", async () => {
  await once(agent.listen(0, "127.0.0.1"), "listening");
  const ask = await startRelay({
    AWS_CONTAINER_CREDENTIALS_FULL_URI: `http://127.0.0.1:${(agent.address() as AddressInfo).port}/v1/credentials`,
    AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: place.file("token", "old"),
  });
  expect(await ask()).toMatchObject([502, { message: expect.stringContaining("The token has expired") }]);
  place.file("token", "valid");
  expect(await ask()).toEqual([200, credentials]);
});

test("in a pod without a role the relay says what to do", async () => {
  const ask = await startRelay({});
  expect(await ask()).toMatchObject([502, { message: expect.stringContaining("Delete the pod") }]);
});
