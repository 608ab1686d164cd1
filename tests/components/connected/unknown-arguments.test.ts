import { Mesh, Service, TieredCache } from "../../../components";
import { checkOf } from "../builder/next-update";

const image = "registry.example.com/web:1.0.0";

/** As in JavaScript, where no compiler finds the further arguments. */
async function warningsWith(further: { mesh?: object; cache?: object; service?: object }): Promise<string[]> {
  const { warnings } = await checkOf(() => {
    const mesh = new Mesh("books", { defaultsVersion: "0.7.0", ...further.mesh });
    const cache = new TieredCache("cache", { mesh, ...further.cache });
    new Service("web", { mesh, image, uses: [cache], ...further.service });
  });
  return warnings.match(/\w+ "\w+": \w+: is no argument.*/g) ?? [];
}

test("each unknown argument gets a warning, with the one that was probably meant", async () => {
  const further = { mesh: { sidecar: true }, cache: { gigabytes: 2, env: {} }, service: { env: { A: "b" } } };
  expect(await warningsWith(further)).toEqual([
    'Mesh "books": sidecar: is no argument, so it is ignored: did you mean sidecars?',
    'TieredCache "cache": gigabytes: is no argument, so it is ignored: did you mean gibibytes?',
    'TieredCache "cache": env: is no argument, so it is ignored: remove it, or look it up in docs/reference/api.md',
    'Service "web": env: is no argument, so it is ignored: did you mean configuration?',
  ]);
});

test("known arguments, and keys without a value, get none", async () => {
  expect(await warningsWith({ cache: { gibibytes: 2 }, service: { env: undefined } })).toEqual([]);
});
