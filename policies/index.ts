import { PolicyPack } from "@pulumi/policy";
import { crossGuard, packPolicy, readConfiguration, uncheckedTypesPolicy } from "./crossguard";
import { readPropertiesOnce } from "./pack/properties";
import { policies } from "./rules";

readConfiguration();
readPropertiesOnce();

new PolicyPack("omega-policies", {
  description: "Checks a stack against the Omega principles",
  policies: [...policies.map(crossGuard), uncheckedTypesPolicy, packPolicy],
});
