import { PolicyPack } from "@pulumi/policy";
import { crossGuard, packPolicy, readConfiguration, uncheckedTypesPolicy } from "./crossguard";
import { readPropertiesOnce } from "./pack/properties";
import { policies } from "./rules";

const initialConfig = readConfiguration();
readPropertiesOnce();

// The engine runs them in this order, and the table of workloads needs the violations of the others.
const ordered = [...policies.filter(({ table }) => !table), ...policies.filter(({ table }) => table)];

new PolicyPack(
  "omega-policies",
  {
    description: "Checks a stack against the Omega principles",
    policies: [...ordered.map(crossGuard), uncheckedTypesPolicy, packPolicy],
  },
  initialConfig,
);
