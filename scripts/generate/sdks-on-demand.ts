import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { ofSomeStacks } from "../../components/shared/peers";

const compiled = join(__dirname, "../../dist");
const peers = join(compiled, "components/shared/peers");
const statement = new RegExp(`^const (\\w+) = __importStar\\(require\\("(${ofSomeStacks.join("|")})"\\)\\);$`, "gm");

/** After the compiler, which can't say in CommonJS that a module is loaded at its first use. Lines stay where they are. */
for (const folder of ["components", "stacks"]) {
  for (const name of readdirSync(join(compiled, folder), { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith(".js")) continue;
    const file = join(compiled, folder, name);
    const text = readFileSync(file, "utf8");
    const shared = relative(dirname(file), peers);
    const path = shared.startsWith(".") ? shared : `./${shared}`;
    const lazy = text.replace(statement, (_, variable: string, sdk: string) => {
      return `const ${variable} = require("${path}").onDemand("${sdk}");`;
    });
    if (lazy !== text) writeFileSync(file, lazy);
  }
}
