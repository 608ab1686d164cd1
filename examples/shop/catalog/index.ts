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

async function addProducts(tenant: string | undefined): Promise<void> {
  await service.within({ tenant }, async () => {
    for (const product of products) {
      if ((await service.entities.get("product", product.sku)) !== undefined) continue;
      await service.entities.create("product", product, product.sku).catch(unlessExisting);
    }
  });
}

/** Another replica starts at the same time. */
function unlessExisting(error: unknown): void {
  if (!(error instanceof ServiceError && error.status === 409)) throw error;
}

/** Regions that only read get the products by replication. A writer may also be down for a moment, so they ask again. */
async function addAllProducts(): Promise<void> {
  if (!(await service.isWriter())) return addLater();
  const hasTenants = process.env.DATABASE_TENANT_ISOLATION !== undefined;
  await Promise.all((hasTenants ? service.tenants : [undefined]).map(addProducts));
}

function addLater(): void {
  setTimeout(() => void addAllProducts().catch(addLater), 30_000).unref();
}

// The service listens only afterwards: caches on the way to the browser would keep an empty list.
void addAllProducts().then(() =>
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
