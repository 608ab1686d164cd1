import { app, cart, type Change, changed, orders, places, tables, unknown, web, why, withNamesake } from "../cases";
import { fromSecret, shop, variables } from "../reliability-fixture";

const databases = tables("database-per-service");
const env = `${app}.env`;
const url = (text: string): Change => [web, env, variables({ SPRING_DATASOURCE_URL: text })];
for (const text of [
  "postgresql://cart@db.example.com/shop?sslmode=require",
  "jdbc:postgresql://db.example.com:5432/shop?user=orders",
]) {
  databases.badAt(`${web} ${env}[0]`, url(text));
}
databases.badAt(`${web} ${env}[0]`, [
  web,
  env,
  variables({ PGHOST: "db.example.com", PGDATABASE: "shop", PGUSER: "cart" }),
]);
databases.badAt(`${web} ${env}[1]`, [cart, env, [fromSecret("DATABASE_URL", "web")]]);
databases.badAt(
  `${web} ${app}.envFrom[0]`,
  [web, `${app}.envFrom`, [{ configMapRef: { name: "settings" } }]],
  ["ConfigMap/settings", "data", { DB_HOST: "db.example.com", DB_NAME: "shop", DB_USER: "orders" }],
);
const shared = url("postgres://cart@db.example.com/shop");
databases.goodWith([cart, env, [fromSecret("DATABASE_URL", "cart")]]);
databases.goodWith(url("postgres://cart@db.example.com/web"));
databases.goodWith(shared, [web, `${app}.image`, "registry.example.com/cart:2.0.0"]);
databases.goodWith(shared, [web, `spec.template.${why("shared-database")}`, "an exporter"]);
databases.goodWith(url("postgres://app@localhost/app"), [
  cart,
  env,
  variables({ DB_URL: "postgres://app@localhost/app" }),
]);

/** As from one `env_file`. */
const withServerAt = (host: string, ...workloads: string[]): Change[] =>
  workloads.map((each) => [each, env, variables({ POSTGRES_HOST: host, POSTGRES_DB: "app", POSTGRES_USER: "app" })]);

test.each(["cart", "web"])("the database at %s is no client of itself", (host) => {
  expect(places("database-per-service", changed(withServerAt(host, cart, web)))).toEqual([]);
});

test("its second client is still reported", () => {
  const stack = changed(withServerAt("cart", cart, orders, web));
  expect(places("database-per-service", stack)).toEqual([`${web} ${env}[0]`]);
});

test("separate logins can be refused too", () => {
  expect(places("database-per-service", shop, { allowSeparateLogins: false })).toEqual([`${orders} ${env}[0]`]);
});

// In the shop, cart and orders use the database `shop`, each with its own login.
const owns = (target: string, data: string): Change => [target, 'metadata.annotations["omega-platform/owns"]', data];
const bothOwn = [owns(cart, "carts"), owns(orders, "orders")];
const guest = `${cart} ${env}[1]`;
const inOrders: Change[] = [
  [cart, `${env}[1].value`, "postgres://cart@db.example.com/orders"],
  [orders, `${env}[1].value`, "orders"],
];
const inContract: Change = [
  "ConfigMap/orders.contract",
  'data["contract.json"]',
  JSON.stringify({ name: "orders", owns: ["orders"] }),
];

databases.adds("a service that owns nothing in an owner's database", changed([owns(orders, "orders")]), guest);
databases.adds("a service in the database of an owner by contract", changed([inContract]), guest);
databases.adds(
  "an owner of other data in the database that is named after a datum",
  changed([...bothOwn, ...inOrders]),
  guest,
);
databases.adds(
  "a service with a login from a Secret in an owner's database",
  changed([owns(cart, "carts"), [orders, `${env}[2]`, fromSecret("DB_USER", "cart")]]),
  `${orders} ${env}[0]`,
);
databases.accepts("two owners with tables and logins of their own", changed(bothOwn));
databases.accepts(
  "an owner's worker with its image",
  changed([owns(orders, "orders"), [cart, `${app}.image`, "registry.example.com/orders:1.2.3"]]),
);
databases.accepts(
  "an exporter in an owner's database",
  changed([owns(orders, "orders"), [cart, `spec.template.${why("shared-database")}`, "an exporter"]]),
);
databases.accepts("a service whose data isn't known yet", changed([owns(orders, "orders"), owns(cart, unknown)]));
databases.accepts(
  "an owner in a database of its own",
  changed([owns(orders, "orders"), [orders, `${env}[1].value`, "orders"]]),
);
databases.accepts("a contract of a namesake in another namespace", withNamesake("orders", changed([inContract])));
