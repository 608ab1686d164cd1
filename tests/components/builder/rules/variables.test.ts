import * as pulumi from "@pulumi/pulumi";
import { variableWarnings } from "../../../../components/builder/rules/variables";
import { lineOf } from "../../../../stack-file/errors";

const warningsOf = (container: Parameters<typeof variableWarnings>[0]): string[] =>
  variableWarnings(container, { secretsKey: "secretConfiguration" }).map(lineOf);

test("a reference gets a warning unless its variable is defined", () => {
  const configuration = { URL: "redis://$(CACHE_HOST)/$(DATABASE)", DATABASE: "0", PEER: "$(API_SERVICE_HOST)" };
  const unset = "configuration.URL: $(CACHE_HOST) isn't defined, so it isn't replaced";
  expect(warningsOf({ configuration })).toEqual([
    unset,
    "configuration.PEER: $(API_SERVICE_HOST) isn't defined, so it isn't replaced: write the name and the port of the service",
  ]);
  expect(warningsOf({ configuration, pod: { spec: { enableServiceLinks: true } } })).toEqual([unset]);
});

test("no warning quotes a secret", () => {
  expect(warningsOf({ configuration: { KEY: pulumi.secret("$(made-up)") } })).toEqual([]);
});
