import { readStack } from "../../stack-file/stack";
import type { PlatformConfig } from "../../stacks/configuration/platform-config";
import { emptyLayout } from "../../stacks/configuration/previous";
import type { PlatformSections } from "../../stacks/schema";
import { noRelatedStacks } from "../../stacks/teams/related-stacks";

/** The configuration of a stack's first update, without secrets and without other stacks. */
export const firstConfig = (sections: PlatformSections): PlatformConfig => ({
  ...sections,
  directory: ".",
  imageRegistry: undefined,
  secrets: {},
  stack: readStack(".", "first", { config: {}, secrets: [] }),
  serviceSecrets: {},
  expectedSecrets: [],
  staticFiles: [],
  previous: emptyLayout,
  relatedStacks: noRelatedStacks,
});
