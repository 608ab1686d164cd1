import "./policies/enforce";
import { platform } from "./stacks";

export = () => platform(__dirname);
