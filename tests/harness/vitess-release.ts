/** A mirror of the release of Vitess' operator, on loopback. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { stringify } from "yaml";
import { vitess } from "../../components/foundation/operators/vitess";

const name = "vitess-operator";
const rbac = "rbac.authorization.k8s.io";
const labels = { app: name };
const resources = { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "128Mi" } };
const container = { name, image: "planetscale/vitess-operator", args: ["-v=1"], resources };
const priorityClassName = `${name}-control-plane`;
const pod = { metadata: { labels }, spec: { serviceAccountName: name, priorityClassName, containers: [container] } };

const madeUpFiles: Record<string, object[]> = {
  "operator.yaml": [
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name },
      spec: { selector: { matchLabels: labels }, template: pod },
    },
  ],
  "role.yaml": [
    {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRole",
      metadata: { name },
      rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["*"] }],
    },
  ],
  "role_binding.yaml": [
    {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRoleBinding",
      metadata: { name },
      roleRef: { apiGroup: rbac, kind: "ClusterRole", name },
      subjects: [{ kind: "ServiceAccount", name, namespace: "default" }],
    },
  ],
  "service_account.yaml": [{ name }, { name, namespace: "example" }].map((metadata) => ({
    apiVersion: "v1",
    kind: "ServiceAccount",
    metadata,
  })),
  "priority.yaml": ["vitess", priorityClassName].map((each) => ({
    apiVersion: "scheduling.k8s.io/v1",
    kind: "PriorityClass",
    metadata: { name: each },
    value: 1,
  })),
};

function madeUpDefinition(file: string): object {
  const plural = /_(\w+)\.yaml$/.exec(file)?.[1] ?? "";
  const kind = plural === "vitessclusters" ? "VitessCluster" : plural.slice(0, -1).toUpperCase();
  const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
  const versions = [{ name: "v2", served: true, storage: true, schema, subresources: { status: {} } }];
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.planetscale.com` },
    spec: { group: "planetscale.com", scope: "Namespaced", names: { kind, plural }, versions },
  };
}

/** No registry has the real files. To serve them, set VITESS_OPERATOR_CLONE to a checkout of the release. */
function textOf(file: string): string {
  const clone = process.env.VITESS_OPERATOR_CLONE;
  if (clone !== undefined) return readFileSync(join(clone, "deploy", file), "utf8");
  const objects = madeUpFiles[file] ?? [madeUpDefinition(file)];
  return objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join("---\n");
}

export async function serveVitessRelease(): Promise<{ server: Server; source: string }> {
  const folder = `/v${vitess.version}/deploy/`;
  const server = createServer(({ url = "" }, response) => {
    if (url.startsWith(folder)) response.end(textOf(url.slice(folder.length)));
    else response.writeHead(404).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { server, source: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}
