import { createService, ServiceError } from "omega-platform/runtime";
import { z } from "zod";
import { forCustomer } from "../customers";
import { schemas } from "../items";
import { answerBy, parsed } from "../routes";

const user = z.object({ email: z.email(), name: z.string().min(1).max(200) });
type User = z.output<typeof user>;

const service = createService({ schemas });

/** An account has the id of its customer. */
function assertOwn(customer: string, id: string): void {
  if (id !== customer) throw new ServiceError(403, `The account ${id} isn't yours, which is ${customer}.`);
}

/** MySQL also finds an id with other capitals, which is another customer's. */
async function accountOf(id: string): Promise<User | undefined> {
  const found = await service.entities.get<User>("user", id);
  return found?.id === id ? found.data : undefined;
}

void service.start(
  answerBy({
    "GET /accounts/:id": forCustomer(service, async (customer, { id }) => {
      assertOwn(customer, id);
      const account = await accountOf(id);
      if (account === undefined) throw new ServiceError(404, `There is no account ${id}.`);
      return { body: { id, ...account } };
    }),
    "PUT /accounts/:id": forCustomer(service, async (customer, { id, body }) => {
      assertOwn(customer, id);
      const given = parsed(user, body);
      await service.transaction(async () => {
        const isThere = (await accountOf(id)) !== undefined;
        await (isThere
          ? service.entities.update<User>("user", id, () => given)
          : service.entities.create<User>("user", given, id));
      });
      return { body: { id, ...given } };
    }),
  }),
);
