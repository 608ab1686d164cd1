import "./policies/enforce";
import { platform } from "./stacks/platform";

// `platform` translates the stack file, and components/builder/region.ts creates what it says.
export = () => platform(__dirname);
