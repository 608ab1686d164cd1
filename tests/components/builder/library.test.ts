import { serviceSettings } from "../../../runtime/service/settings";
import { updateOf } from "./next-update";

interface DeploymentSpec {
  template: { spec: { containers: { env: { name: string; value?: string }[] }[] } };
}

test("the library learns which routes are streams, and a service without streams keeps its settings", async () => {
  const image = "registry.example.com/app:1.0.0";
  const routes = [
    { path: "/live", isPublic: true, kind: "stream" },
    { path: "/live/settings", isPublic: true },
    { path: "/rooms", isPublic: true },
  ];
  const { resources } = await updateOf({
    scope: "single",
    environment: "dev",
    regions: [{ name: "here", location: { latitude: 0, longitude: 0 } }],
    gateway: { hosts: ["api.example.com"], sources: ["internet"] },
    services: [
      { name: "chat", image, routes },
      { name: "web", image, routes: [{ path: "/", isPublic: true }] },
    ],
  });
  const settings = resources
    .filter(({ props }) => props.kind === "Deployment")
    .flatMap(({ props }) => (props.spec as DeploymentSpec).template.spec.containers[0]?.env ?? [])
    .filter(({ name }) => name === "OMEGA_SERVICE")
    .map(({ value }) => serviceSettings({ OMEGA_SERVICE: value }));
  expect(Object.fromEntries(settings.map(({ name, streamPaths }) => [name, streamPaths]))).toStrictEqual({
    chat: { "/live": true, "/live/settings": false },
    web: undefined,
  });
});
