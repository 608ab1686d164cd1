import { copyContainerName } from "../../components/database/vitess/program-jobs";
import { derived, unwrapped } from "../../components/shared/inputs";
import { fieldOf, merged, podMergeKeys } from "../../components/shared/patch";

type Fields = Record<string, unknown>;

/**
 * Up to 0.3.0 Vitess' Jobs ran in Vitess' image, so a patch may give them a copy of that. They now run in Node's, and take only
 * vtctldclient from Vitess'. So a patched image goes to the init container that copies the client, unless it is named after Node.
 */
export function withVitessImageMoved(own: Fields, patched: Fields): Fields {
  if (own === patched || ofFirst(own, "initContainers", "name") !== copyContainerName) return patched;
  const nodeImage = ofFirst(own, "containers", "image");
  const spec = derived(ofFirst(patched, "containers", "image"), (image) => {
    if (typeof image !== "string" || /node[^/]*$/.test(image)) return patched.spec;
    const pod = {
      containers: [{ name: ofFirst(own, "containers", "name"), image: nodeImage }],
      initContainers: [{ name: copyContainerName, image }],
    };
    return merged(patched.spec, { template: { spec: pod } }, podMergeKeys);
  });
  return { ...patched, spec };
}

function ofFirst(job: unknown, list: string, field: string): unknown {
  const containers = ["spec", "template", "spec", list].reduce(fieldOf, job);
  return unwrapped(containers, (known) => (Array.isArray(known) ? fieldOf(known[0], field) : undefined));
}
