import type { System } from "../../../../components/database/programs/system";
import { runProgram } from "../../../../components/database/vitess/programs/all";
import { propsByName } from "../../props";
import objects from "../cloudnative-pg/objects.json";
import { build, vitess } from "../fixture";
import { fakeSystem } from "./fake-system";
import { expectSafeUnderFaults } from "./faults";
import { record, type Recording } from "./recording";

// The program with the planned Job's variables, against a stand-in for the API server.

interface JobSpec {
  template: { spec: { containers: [{ env: { name: string; value: string }[] }] } };
}

let env: System["env"];
beforeAll(async () => {
  const { resources } = await build({ ...vitess, gibibytes: 1024, storageClassName: "fast" });
  const spec = propsByName(resources)["Job/database-volumes-job"]?.spec as JobSpec;
  env = Object.fromEntries(spec.template.spec.containers[0].env.map(({ name, value }) => [name, value]));
});

const claim = (requested: string, capacity: string, storageClassName = "fast") => ({
  ...objects.persistentvolumeclaims[0],
  spec: { storageClassName, resources: { requests: { storage: requested } } },
  status: { capacity: { storage: capacity } },
});

/** @param claims one for each request. The last one stays. Without any the request is forbidden */
function serving(claims: object[]): System {
  const send: System["send"] = async () => {
    const next = claims.length > 1 ? claims.shift() : claims[0];
    if (next === undefined) return { status: 403, text: '{"message": "forbidden"}' };
    return { status: 200, text: JSON.stringify({ items: [next] }) };
  };
  return fakeSystem({ env, send });
}

test("an update waits until a volume has grown, also if any request fails", async () => {
  const recordings: Recording[] = [];
  const system = serving([claim("100Gi", "100Gi"), claim("1Ti", "100Gi"), claim("1Ti", "1100G")]);
  await record(runProgram, system, (recording) => recordings.push(recording));
  expect(recordings[0]?.exchanges).toHaveLength(3);
  await expectSafeUnderFaults("volumes", runProgram, recordings);
});

test.each([
  ["can't shrink: set gibibytes to 2048", [claim("2Ti", "2Ti")], 0],
  ["keeps its StorageClass: set storageClassName to slow", [claim("1Ti", "1Ti", "slow")], 0],
  ["isn't being enlarged", [claim("100Gi", "100Gi")], 300],
  ["still has 100 GiB", [claim("1Ti", "100Gi")], 3600],
  ["status 403 forbidden", [], 180],
])("it fails with: %s", async (reason, claims, timeout) => {
  const system = serving(claims);
  await expect(runProgram(system)).rejects.toThrow(reason);
  expect(system.now()).toBe(timeout);
});
