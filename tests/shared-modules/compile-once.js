const vm = require("node:vm");

/**
 * Jest compiles its test runner and the tests' helpers again for each file. In one context the compiled function can be called again: the
 * module gets a new state, and keeps what V8 has optimized.
 */
module.exports = function compileOnceIn(context) {
  const { compileFunction } = vm;
  const compiled = new Map();
  vm.compileFunction = (source, parameters, options) => {
    if (options?.parsingContext !== context) return compileFunction(source, parameters, options);
    const { filename } = options;
    if (compiled.get(filename)?.source !== source) {
      compiled.set(filename, { source, run: compileFunction(source, parameters, options) });
    }
    return compiled.get(filename).run;
  };
};
