import { type Stack, tables } from "../cases";
import { one } from "../defects";
import { testReworded } from "../reworded";

const guarded = tables("guarded-instances");
const instance = one("aws:ec2/instance:Instance", "web", { ami: "ami-1" });
const withAccountDefault = (httpTokens: string): Stack => [
  instance,
  one("aws:ec2/instanceMetadataDefaults:InstanceMetadataDefaults", "account", { httpTokens }),
];
const tokens = "Instance/web metadataOptions.httpTokens";
guarded.finds("an instance without metadataOptions", [instance], tokens);
guarded.finds("an instance in an account whose default is optional tokens", withAccountDefault("optional"), tokens);
guarded.accepts("an instance in an account that requires tokens", withAccountDefault("required"));

testReworded("guarded-instances", {
  type: "aws:ec2/instance:Instance",
  props: { ami: "ami-1" },
  words: "may answer without a token",
  fingerprint: "a68f95d5c16cb107",
});
