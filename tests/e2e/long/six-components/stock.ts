import { createService } from "omega-platform/runtime";

const service = createService({
  schemas: "event-schemas",
  handlers: { "book.created": async ({ data }) => console.log(`handled ${Reflect.get(data, "id")}`) },
});

void service.start((request, response) => {
  response.end(JSON.stringify({ caller: request.headers["x-forwarded-client-cert"] }));
});
