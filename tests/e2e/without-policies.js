// Updates without the policy pack, which takes a quarter of their time: for tests that ask about something else.
const { loadCompilerOnDemand } = require("tsx/cjs/api").require("../../cli/plan/light-sdk", __filename);

loadCompilerOnDemand();
const { Stack } = require("@pulumi/pulumi/automation");

const { up } = Stack.prototype;
Stack.prototype.up = function (options) {
  return up.call(this, { ...options, policyPacks: undefined, policyPackConfigs: undefined });
};
