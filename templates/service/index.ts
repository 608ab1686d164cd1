import "omega-platform/policies/enforce";
import { platform } from "omega-platform/stack";

export = () => platform(__dirname);
