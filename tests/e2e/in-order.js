const { default: Sequencer } = require("@jest/test-sequencer");

/** Starts files in the order of the command line. Jest's own order needs the times of an earlier run, which a new machine lacks. */
module.exports = class extends Sequencer {
  constructor(options) {
    super(options);
    this.paths = options.globalConfig.nonFlagArgs;
  }

  sort(tests) {
    return [...tests].sort((one, other) => this.paths.indexOf(one.path) - this.paths.indexOf(other.path));
  }
};
