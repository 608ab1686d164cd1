/** A program that imports this module is checked by each `pulumi preview` and `pulumi up`, without `--policy-pack`. */

import { checkThisProgram } from "./in-program/check-program";

// Only Pulumi's runner sets this. Unit tests, `omega-platform plan` and inline programs run the policies themselves.
const engine = process.env.PULUMI_NODEJS_ENGINE;
if (engine) checkThisProgram(engine);
