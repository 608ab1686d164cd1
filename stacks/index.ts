/** A platform by its stack files: `export = () => platform(__dirname);` is a whole program. */

import { needPeers } from "../components/shared/peers";

needPeers("omega-platform/stack", ["@pulumi/kubernetes", "@pulumi/pulumi"]);

export type { Link, LinkContext, LinkHost, Links, PlatformArgs, PlatformProviders } from "./links/link";
export { type Platform, platform, type PlatformOutputs } from "./platform";
