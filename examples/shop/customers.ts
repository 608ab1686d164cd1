import { type Service, ServiceError } from "omega-platform/runtime";
import type { Call, Reply } from "./routes";

/** A route for a customer's own records. The customer is the user whom the gateway has verified, never one that a path or body names. */
export function forCustomer(service: Service, route: (customer: string, call: Call) => Promise<Reply>) {
  return async (call: Call): Promise<Reply> => {
    const { user } = service.context;
    if (user === undefined) throw new ServiceError(401, "Sign in first: the request has no user.");
    const reply = await route(user, call);
    // The next customer may use the same browser.
    return { ...reply, headers: { ...reply.headers, "cache-control": "private, no-store" } };
  };
}
