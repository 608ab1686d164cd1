import "./policies/enforce";
import { platform } from "./stacks/platform";

export = () => platform(__dirname);
