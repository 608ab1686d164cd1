import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as kubernetes from "@pulumi/kubernetes";
import { planProgram } from "../../cli/plan/plan";
import { readStackFile } from "../../cli/plan/stack-file";
import { check } from "../../policies/check";
import { stackIn } from "../../policies/pack/input";
import { readProject } from "../../policies/project";
import { platform } from "../../stacks";
import { quietly } from "../stacks/planned";
import { project } from "../stacks/project";

const base = `config:
  omega:services:
    - name: desk
      image: example.com/desk:1.0.0
      configuration:
        DB_PASSWORD: k7Rq2mZp9xTt41
    - { name: search, image: "example.com/search:1.0.0" }
    - { name: mail, image: example.com/mail }
  omega:jobs:
    - { name: fines, like: search, runs: "0 3 * * *" }
`;
const town = `config:
  omega:inherits: base
  omega:images:
    example.com/mail: latest
  omega:servicePatches:
    search: { image: "example.com/search:latest" }
    fines: { links: [smtp] }
  omega:patches:
    - { kind: Deployment, name: search, patch: { spec: { revisionHistoryLimit: 2 } } }
    - { kind: Service, name: desk, patch: { spec: { type: LoadBalancer } } }
    - { kind: Deployment, name: desk, patch: [{ op: add, path: /spec/template/spec/hostPID, value: true }] }
`;

test("a violation is at the line that causes it, in the file that has it", async () => {
  const { folder } = project({ "": "name: library\nruntime: nodejs\n", base, town });
  writeFileSync(join(folder, "index.ts"), '// The program.\nnew k8s.core.v1.ConfigMap("own", {});\n');
  const program = async () => {
    new kubernetes.core.v1.ConfigMap("own", { metadata: { namespace: "town" }, data: { API_TOKEN: "u3Yt8nWq1cLm52" } });
    return { ...(await platform(folder, { links: { smtp: { variables: { SMTP_PASSWORD: "u3Yt8nWq1cLm52" } } } })) };
  };
  const { resources } = await quietly(() => planProgram(program, "town", readStackFile(folder, "town")));
  const stored = resources.map(({ urn, type, parent, props }) => ({ urn, type, parent, inputs: props }));
  const { violations } = check(
    stackIn({ deployment: { resources: stored } }),
    {},
    { project: readProject(folder, "town") },
  );
  const places = violations.map(({ policy, resource, location }) => [
    `${policy} ${resource}`,
    `${basename(location?.file ?? "")}:${location?.line}`,
  ]);
  expect(Object.fromEntries(places)).toMatchObject({
    "closed-load-balancers desk-service": "Pulumi.town.yaml:10",
    "host-access desk-deployment": "Pulumi.town.yaml:11",
    "pinned-images search-deployment": "Pulumi.town.yaml:6",
    "pinned-images fines-schedule": "Pulumi.town.yaml:6",
    "pinned-images mail-deployment": "Pulumi.town.yaml:4",
    "sealed-bindings fines-schedule": "Pulumi.town.yaml:7",
    "sealed-bindings desk-configuration": "Pulumi.base.yaml:6",
    "sealed-bindings own": "index.ts:2",
  });
}, 60_000);
