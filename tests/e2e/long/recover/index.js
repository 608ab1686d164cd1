const kubernetes = require("@pulumi/kubernetes");
const pulumi = require("@pulumi/pulumi");

const version = pulumi.secret(new pulumi.Config().require("version"));
new kubernetes.helm.v3.Release("app", { name: "app", namespace: "default", chart: "./chart", values: { version } });
