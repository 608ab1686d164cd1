import { Database, Mesh } from "../../../components";
import { type FrontEnd, frontEnds, updateOf } from "./next-update";

jest.setTimeout(300_000);

const image = `registry.example.com/app:1.0.0@sha256:${"a".repeat(64)}`;
const home = { name: "home", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" };
const far = { name: "far", aws: "us-east-1", cidrBlock: "10.1.0.0/16" };

function withAurora(frontEnd: FrontEnd, regions: (typeof home)[], spansRegions = true): object {
  const aurora = regions.length === 1 ? {} : { primaryRegion: "home", failoverOrder: ["far"] };
  const database = { engine: "aurora" as const, keyspaces: [{ name: "books", spansRegions }], aurora };
  if (frontEnd === "stack file") {
    const services = [{ name: "web", image, database: { keyspace: "books" } }];
    return {
      scope: "region",
      environment: "dev",
      region: "home",
      regions,
      cluster: { source: "eks" },
      database,
      services,
    };
  }
  return () => {
    const mesh = new Mesh("books", { region: "home", aws: { environment: "dev", regions } });
    new Database("database", { mesh, ...database });
  };
}

test.each(frontEnds)(
  "in a %s, Aurora gets a second region only if each region keeps its own rows",
  async (frontEnd) => {
    const refusal = /keyspaces: "database" was created for one region.*set spansRegions: false in books/;
    const global = withAurora(frontEnd, [home, far]);
    const inOne = await updateOf(withAurora(frontEnd, [home]));
    const apart = await updateOf(withAurora(frontEnd, [home, far], false), inOne);
    await expect(updateOf(global, apart)).rejects.toThrow(refusal);
    const again = await updateOf(global, await updateOf(global));
    expect(again.named("database-global")).toBeDefined();
  },
);
