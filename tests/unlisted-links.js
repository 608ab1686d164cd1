// An Output searches its value for unknowns. From a resource, these private fields lead that search through the whole stack, and never to
// an unknown. As accessors they keep their values, and `Object.keys` doesn't list them.
const { prototype } = require("@pulumi/pulumi").Resource;

for (const name of ["__parentResource", "__providers", "__prov", "__aliases"]) {
  if (Object.hasOwn(prototype, name)) continue;
  const key = Symbol(name);
  Object.defineProperty(prototype, name, {
    get() {
      return this[key];
    },
    set(value) {
      this[key] = value;
    },
  });
}
