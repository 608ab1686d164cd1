import { KafkaJSProtocolError } from "kafkajs";
import type { EdgeSettings } from "../../components/edge/worker/bindings";
import type { KubernetesHttpRouteArgs } from "../../components/gateway/gateway-api";
import type { VirtualServiceArgs } from "../../components/mesh/istio";
import { EventConsumer } from "../../runtime/events";
import { Brokers } from "../../runtime/events/brokers";
import { RecordStore } from "../../runtime/events/record-store";
import { ServiceCalls } from "../../runtime/service/calls";
import { type CallSettings, type ServiceSettings, serviceSettings } from "../../runtime/service/settings";
import { schemas, subscription } from "../runtime/events/fixture";
import { scopeOf } from "../runtime/service/fixture";
import { planned } from "./planned";

/**
 * Who asks must wait longer than who is asked. Otherwise the one in the middle is taken for the one at fault: a proxy whose caller
 * leaves counts nothing against the replica that hangs.
 */

interface Pod {
  containers: { env: { name: string; value?: string }[] }[];
  terminationGracePeriodSeconds: number;
}

async function specsOf<Spec>(kind: string): Promise<Spec[]> {
  const { resources } = await planned("dev");
  return resources.filter(({ props }) => props.kind === kind).map(({ props }) => props.spec as Spec);
}

/** With what the stack tells the library, by service. */
async function services(): Promise<{ settings: ServiceSettings; pod: Pod }[]> {
  const pods = (await specsOf<{ template: { spec: Pod } }>("Deployment")).map(({ template }) => template.spec);
  return pods.flatMap((pod) => {
    const value = pod.containers.flatMap(({ env = [] }) => env).find(({ name }) => name === "OMEGA_SERVICE")?.value;
    return value === undefined ? [] : [{ settings: serviceSettings({ OMEGA_SERVICE: value }), pod }];
  });
}

/** Of `1500ms`, `10s` and `1s500ms`. */
const millisecondsIn = (duration: unknown): number =>
  [...String(duration).matchAll(/(\d+)(ms|s|h)/g)].reduce(
    (sum, [, count, unit = ""]) => sum + Number(count) * ({ ms: 1, s: 1_000, h: 3_600_000 }[unit] ?? NaN),
    0,
  );

interface MeshRoute {
  caller: string;
  host: string;
  bulkhead: string;
  milliseconds: number;
}

async function meshRoutes(): Promise<MeshRoute[]> {
  const specs = await specsOf<VirtualServiceArgs["spec"] & { hosts: string[] }>("VirtualService");
  return specs.flatMap(({ hosts, http = [] }) =>
    http.flatMap(({ timeout, match = [], route = [] }) =>
      match.flatMap(({ sourceLabels = {} }) => ({
        ...{ caller: sourceLabels["app.kubernetes.io/name"] ?? "", host: hosts[0] ?? "" },
        ...{ bulkhead: String(route[0]?.destination.subset), milliseconds: millisecondsIn(timeout) },
      })),
    ),
  );
}

test("the library waits for a call and its fallbacks longer than the mesh does", async () => {
  const routes = await meshRoutes();
  const all = await services();
  let given = 0;
  // Each attempt is over at once, after it has said how much time it has.
  jest.spyOn(globalThis, "setTimeout").mockImplementation(((end: () => void, milliseconds: number) => {
    given = milliseconds;
    setImmediate(end);
  }) as unknown as typeof setTimeout);
  const waited: [string, CallSettings, number][] = [];
  for (const { settings } of all) {
    for (const call of settings.calls.filter(({ isExternal }) => !isExternal)) {
      jest.spyOn(globalThis, "fetch").mockImplementation((url) => {
        waited.push([`${settings.name} ${new URL(String(url)).hostname}`, call, given]);
        return new Promise(() => undefined);
      });
      await new ServiceCalls(settings.name, [call]).call(scopeOf(), call.service, "/").catch(() => undefined);
    }
  }
  jest.restoreAllMocks();
  expect(waited.length).toBeGreaterThan(0);
  const tooShort = waited.filter(([place, { bulkhead }, milliseconds]) => {
    const route = routes.find((each) => `${each.caller} ${each.host}` === place && each.bulkhead === bulkhead);
    return !(milliseconds > (route?.milliseconds ?? Infinity));
  });
  expect(tooShort).toEqual([]);
});

test("a service works on a request at least as long as a caller's proxy or a gateway waits for it", async () => {
  const routes = [...(await meshRoutes()), ...(await gatewayRoutes())];
  const compared = (await services()).flatMap(({ settings: { name, bulkhead, accepts } }) =>
    routes
      .filter(({ host }) => host.split(".")[0] === name)
      .map((route) => {
        const own = accepts[route.bulkhead] ?? accepts[bulkhead];
        return [name, route, (own?.timeoutMilliseconds ?? 0) >= route.milliseconds];
      }),
  );
  expect(compared).not.toEqual([]);
  expect(compared.filter(([, , isEnough]) => isEnough !== true)).toEqual([]);
});

async function gatewayRoutes(): Promise<(MeshRoute & { path: string })[]> {
  const specs = await specsOf<KubernetesHttpRouteArgs["spec"]>("HTTPRoute");
  return specs.flatMap(({ rules = [] }) =>
    rules.flatMap((rule) =>
      "timeouts" in rule
        ? rule.backendRefs.map(({ name }) => ({
            ...{ caller: "gateway", host: String(name), bulkhead: "", path: rule.matches[0]?.path.value ?? "" },
            milliseconds: millisecondsIn(rule.timeouts.request),
          }))
        : [],
    ),
  );
}

test("the edge waits longer than the gateways", async () => {
  const { resources } = await planned("dev");
  const { modules } = (resources.find(({ type }) => type.endsWith(":WorkerVersion"))?.props ?? {}) as {
    modules: { name: string; contentBase64: string }[];
  };
  const source = modules.find(({ name }) => name === "settings.js")?.contentBase64 ?? "";
  const text = Buffer.from(source, "base64").toString();
  const { routes, timeouts } = JSON.parse(text.slice(text.indexOf("{"), text.lastIndexOf("}") + 1)) as EdgeSettings;
  const compared = (await gatewayRoutes()).map(({ path, milliseconds }) => {
    const own = routes.find((route) => route.path === path);
    return [path, (own?.waitMilliseconds ?? timeouts.deadlineMilliseconds) > milliseconds];
  });
  expect(compared).not.toEqual([]);
  expect(compared.filter(([, isEnough]) => isEnough !== true)).toEqual([]);
});

test("a pod has more time to end than the library takes for requests in hand", async () => {
  for (const { settings, pod } of await services()) {
    expect(pod.terminationGracePeriodSeconds).toBeGreaterThan(settings.drainSeconds);
  }
});

test("a group waits for a handler of its events longer than that may take", async () => {
  const connect = async () => undefined;
  jest.spyOn(RecordStore.prototype, "connect").mockImplementation(connect);
  jest.spyOn(Brokers.prototype, "refresh").mockImplementation(connect);
  jest.spyOn(Brokers.prototype, "askAny").mockResolvedValue({ coordinator: {} });
  const joinGroup = jest
    .fn()
    .mockRejectedValue(new KafkaJSProtocolError(Object.assign(new Error("no group"), { retriable: false })));
  jest.spyOn(Brokers.prototype, "ask").mockImplementation((_, request) => request({ joinGroup } as never));
  const consumer = new EventConsumer({
    ...{ service: "payment", schemas, log: () => undefined, onFailure: () => undefined },
    connection: { brokers: ["127.0.0.1:1"], authentication: { username: "payment", password: "" } },
    ...{ routes: { publishes: {}, subscriptions: [subscription] }, handlers: { "order.*": connect } },
    handlerMilliseconds: 600_000,
  });
  await consumer.start();
  expect(joinGroup.mock.calls[0]?.[0].rebalanceTimeout).toBeGreaterThan(600_000);
  jest.restoreAllMocks();
});
