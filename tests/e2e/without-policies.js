// Updates without the policy pack, which takes a quarter of their time: for tests that ask about something else.
const { loadCompilerOnDemand } = require("../../plan/light-sdk");

loadCompilerOnDemand();
const { Stack } = require("@pulumi/pulumi/automation");

const { up } = Stack.prototype;
Stack.prototype.up = function (options) {
  return up.call(this, { ...options, policyPacks: undefined });
};
