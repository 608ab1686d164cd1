import { createService } from "omega-platform/runtime";

const service = createService({
  schemas: "event-schemas",
  handlers: { "book.created": async ({ aggregateId }) => console.log(`handled ${aggregateId}`) },
});

void service.start((request, response) => {
  response.end(JSON.stringify({ caller: request.headers["x-forwarded-client-cert"] }));
});
