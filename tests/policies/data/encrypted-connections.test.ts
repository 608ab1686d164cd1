import { type Stack, tables } from "../cases";
import { one } from "../defects";
import { promisedDeployment } from "../promised-deployment";

const connections = tables("encrypted-connections");

const noPassword = { name: "ALLOW_NONE_AUTHENTICATION", value: "yes" };
const certificates = (value: string): object => ({ name: "ETCD_CLIENT_CERT_AUTH", value });
const etcd = (env: object[], sidecars?: object[]): Stack => [
  one("kubernetes:apps/v1:Deployment", "etcd", promisedDeployment("etcd", { container: { env }, sidecars })),
];
const place = "Deployment/etcd spec.template.spec.containers[0].env[0]";

connections.accepts("an etcd that requires certificates", etcd([noPassword, certificates("true")]));
connections.catches("an etcd without password or certificates", etcd([noPassword, certificates("false")]), place);
connections.catches(
  "an open etcd beside a container that requires certificates",
  etcd([noPassword], [{ name: "other", env: [certificates("true")] }]),
  place,
);
