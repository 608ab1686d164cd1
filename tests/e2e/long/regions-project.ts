import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { standaloneConfig } from "../../stacks/sample";
import { ProjectCopy } from "../support";

type Section = Record<string, unknown>;

/**
 * The production stacks with a cluster, the mesh, the gateway and two services a region, and the edge before them: four of
 * them whole would take the whole of CI's time.
 */
export function reducedProduction(): ProjectCopy {
  const project = new ProjectCopy();
  const file = join(project.root, "Pulumi.prod.yaml");
  const config = standaloneConfig("prod");
  const left = ["events", "database", "eventArchive", "sagas", "entities", "observability", "cache", "patches"];
  const ofStores = ["database", "cache", "owns", "publishes", "consumes", "consumerLag", "release"];
  const without = (section: Section, keys: string[]) =>
    Object.fromEntries(Object.entries(section).filter(([key]) => !keys.includes(key.replace("omega:", ""))));
  const services = (config["omega:services"] as Section[]).slice(0, 2).map((service) => without(service, ofStores));
  const reduced = {
    ...without(config, left),
    "omega:edge": { ...(config["omega:edge"] as Section), queuedPaths: ["/carts"] },
    "omega:services": services,
    "omega:operators": { prometheus: false, keda: false },
  };
  writeFileSync(file, `# Who changes this file by hand keeps its comments.\n${stringify({ config: reduced })}`);
  return project;
}
