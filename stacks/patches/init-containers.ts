import * as pulumi from "@pulumi/pulumi";
import { waitContainerName } from "../../components/service/startup-wait";
import { derived, unwrapped } from "../../components/shared/inputs";
import { fieldOf, type PatchOperation, stepsOf } from "../../components/shared/patch";

/**
 * Since 0.3.0 the platform's init container comes before a pod's own. An index from before then means another container, and nothing
 * says for which release a patch was written.
 *
 * @param place how the warning begins
 */
export function warnOfShiftedIndex(object: unknown, { path }: PatchOperation, place: string): void {
  const steps = stepsOf(path);
  const depth = steps.indexOf("initContainers") + 1;
  if (depth === 0) return;
  const index = Number(steps[depth]);
  void unwrapped(steps.slice(0, depth).reduce(fieldOf, object), (containers) => {
    const names = Array.isArray(containers) ? containers.map((container) => fieldOf(container, "name")) : [];
    return derived(names, (known) => {
      const formerly = known[index + 1];
      if (known[0] !== waitContainerName || formerly === undefined) return;
      void pulumi.log.warn(
        `${place}, init container ${index} is ${String(known[index])}. Before 0.3.0 it was ${String(formerly)}. ` +
          "Name the container in a merge patch instead: initContainers: [{ name: …, image: … }]",
      );
    });
  });
}
