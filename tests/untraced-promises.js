// Pulumi's SDK formats a stack trace for each promise, in case it leaks. With source maps, that takes longer than the test.
Object.assign(exports, require("@pulumi/pulumi/runtime/debuggable.js"), { debuggablePromise: (promise) => promise });
