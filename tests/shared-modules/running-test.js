/**
 * Takes the place of the AsyncLocalStorage in which jest keeps the running test. Jest makes one for each file and disables none.
 * Before Node 24, each of them slows down every later promise of the worker, and a plan makes 260,000. A variable is enough,
 * because a file's tests run one after the other: `test.concurrent` isn't supported.
 */
exports.AsyncLocalStorage = class RunningTest {
  #store;

  getStore() {
    return this.#store;
  }

  async run(store, callback) {
    const outer = this.#store;
    this.#store = store;
    try {
      return await callback();
    } finally {
      this.#store = outer;
    }
  }
};
