import { Calls } from "../../../components/builder/calls";
import type { Workload } from "../../../components/builder/model";
import { defaultsOf } from "../../../components/shared/dated-defaults";

const service = (name: string, dependsOn: string[] = []) =>
  ({ name, namespace: "shop", port: 8080, settings: { dependsOn } }) as Workload;

test("a pod waits for other services and for addresses, but not for its own service or for a store that it lacks", () => {
  const web = service("web", ["web", "stock", "db:3306", "database"]);
  const workloads = [web, service("stock")];
  const calls = new Calls({ namespace: "shop", workloads, routes: [], defaults: defaultsOf("0.6.0") });
  expect(calls.awaitedBy(web, [])).toEqual(["stock.shop.svc.cluster.local:8080", "db:3306"]);
});
