import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname } from "node:path";
import { run } from "../../../cli/rehearsal/shared/outcome";
import { propsByName } from "../props";
import { build, vitess } from "./fixture";

// The planned Job's command, against a stand-in for the API server.

interface Container {
  command: [string, ...string[]];
  env: { name: string; value: string }[];
}

const claim = (asked: string, has: string, storageClassName = "fast") => ({
  metadata: { name: "tablet-1" },
  spec: { storageClassName, resources: { requests: { storage: asked } } },
  status: { capacity: { storage: has } },
});

/** @param answers the claim at each request. Without one the request is forbidden */
async function awaitVolumes(answers: object[], variables: Record<string, string> = {}) {
  const { resources } = await build({ ...vitess, gibibytes: 1024, storageClassName: "fast" });
  const job = propsByName(resources)["Job/database-volumes-job"];
  const [{ command, env }] = (job as { spec: { template: { spec: { containers: [Container] } } } }).spec.template.spec
    .containers;
  const server = createServer((_, response) => {
    const next = answers.shift();
    response.writeHead(next === undefined ? 403 : 200).end(JSON.stringify({ items: [next] }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const own = {
    ...Object.fromEntries(env.map(({ name, value }) => [name, value])),
    ...{ CLAIMS_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, TOKEN_FILE: "/dev/null" },
    ...{ NODE_EXTRA_CA_CERTS: "", PATH: dirname(process.execPath), ...variables },
  };
  return run(command[0], command.slice(1), { env: own }).finally(() => server.close());
}

test("an update waits until a volume has grown", async () => {
  const outcome = await awaitVolumes([claim("1Ti", "100Gi"), claim("1Ti", "1100G")]);
  expect(outcome).toEqual({ code: 0, output: "waiting for 1 volumes\nAll volumes are as declared\n" });
});

test.each([
  ["can't shrink: set gibibytes to 2048", [claim("2Ti", "2Ti")], {}],
  ["keeps its StorageClass: set storageClassName to slow", [claim("1Ti", "1Ti", "slow")], {}],
  ["isn't being enlarged", [claim("100Gi", "100Gi")], { OPERATOR_SECONDS: "0" }],
  ["still has 100 GiB", [claim("1Ti", "100Gi")], { RESIZE_SECONDS: "0" }],
  ["can't list the claims: status 403", [], { OPERATOR_SECONDS: "0" }],
])("it fails with: %s", async (reason, answers, variables) => {
  expect(await awaitVolumes(answers, variables)).toEqual({ code: 1, output: expect.stringContaining(reason) });
});
