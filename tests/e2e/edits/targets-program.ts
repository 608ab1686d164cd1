// Two services, with the edits that the variable EDITS names.

import { Job, Mesh, Service } from "../../../components";

const has = (edit: string): boolean => (process.env.EDITS ?? "").split(",").includes(edit);
const imageOf = (name: string): string => `registry.example.com/${name}:${process.env.VERSION}`;

const mesh = new Mesh("shop");
const stock = new Service("stock", { mesh, replicas: 2, image: "registry.example.com/stock:1.0.0" });
const image = imageOf("web");
const dependsOn = has("cycle") ? [new Job("check", { mesh, image, runs: "after-update" })] : [];
const web = {
  mesh,
  image,
  replicas: 2,
  uses: has("call") ? [stock] : [],
  externalHosts: has("host") ? [{ host: "api.example.com" }] : undefined,
  rolloutSeconds: has("impatient") ? 5 : undefined,
};
if (!has("removed")) new Service("web", web, { dependsOn });
