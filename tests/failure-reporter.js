const { DefaultReporter } = require("@jest/reporters");

/** Prints only the files that fail, each with what it has logged. */
module.exports = class FailureReporter extends DefaultReporter {
  printTestFileHeader(path, config, result) {
    if (result.failureMessage) super.printTestFileHeader(path, config, result);
  }
};
