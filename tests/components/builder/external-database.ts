/** The key `external` of a database that runs outside the stack. */
export const external = {
  product: "other",
  dialect: "postgresql",
  writerHost: "db.shop.example",
  username: "app",
  password: { secretName: "database-login", key: "password" },
  connectionBudget: 500,
};
