import { planned } from "./planned";

test.each(["istiod", "cert-manager", "keda", "kube-prometheus-stack", "strimzi-kafka-operator", "dragonfly-operator"])(
  "%s has the class of critical services, which exists before it",
  async (chart) => {
    const { resources } = await planned("dev");
    const release = resources.findIndex(({ props }) => String(props.chart).endsWith(chart));
    expect(JSON.stringify(resources[release]?.props.values)).toContain('"priorityClassName":"omega-critical"');
    expect(resources.slice(0, release).map(({ name }) => name)).toContain("priorities-critical");
  },
);
