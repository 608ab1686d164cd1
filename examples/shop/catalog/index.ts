import { createService, ServiceError } from "omega-platform/runtime";
import { schemas } from "../items";
import { answerBy } from "../routes";
import { products, type Product } from "./products";

const { version } = JSON.parse(process.env.OMEGA_SERVICE ?? "{}") as { version: string };
const everything = "products";
const forget = () => service.forget(everything);

const service = createService({ schemas, handlers: { "product.created": forget, "product.updated": forget } });

const all = () =>
  service.cached(everything, async () => {
    const records = await service.entities.list<Product>("product");
    return records.map(({ id, data }) => ({ id, ...data })).sort((one, other) => one.name.localeCompare(other.name));
  });

async function addProducts(tenant: string): Promise<void> {
  await service.within({ tenant }, async () => {
    for (const product of products) {
      if ((await service.entities.get("product", product.sku)) !== undefined) continue;
      await service.entities.create("product", product, product.sku);
    }
  });
}

// The service listens only afterwards: caches on the way to the browser would keep an empty list.
void Promise.all(service.tenants.map(addProducts)).then(() =>
  service.start(
    answerBy({
      "GET /catalog": async () => ({ headers: service.cacheHeaders(), body: { version } }),
      "GET /products": async () => ({ headers: service.cacheHeaders(), body: await all() }),
      "GET /products/:id": async ({ id }) => {
        const product = (await all()).find((each) => each.id === id);
        if (product === undefined) throw new ServiceError(404, `There is no product ${id}.`);
        return { headers: service.cacheHeaders(), body: product };
      },
    }),
  ),
);
