import type * as pulumi from "@pulumi/pulumi";
import { textDigest } from "../../components/service/configuration-digest";
import { derived } from "../../components/shared/inputs";
import { fieldOf, merged } from "../../components/shared/patch";
import type { PatchSection } from "../schema/patches";
import { changesOf } from "./restarts";

/** The digests at the end of the platform's Jobs' names. */
const ownDigest = /(?<=-)([0-9a-f]{10}|[0-9a-f]{16})$/;

export interface JobChanges {
  patches: readonly PatchSection[];
  /** For each patch, whether it applies to the Job. */
  matches: pulumi.Input<boolean>[];
  /** Digest of the patches of the data that its pods read. */
  dataDigest: pulumi.Input<string | undefined>;
}

/** Adds the patches of a Job's work to the digest in its name, so that it runs again. The name keeps its length. */
export function withPatchedName(job: unknown, { patches, matches, dataDigest }: JobChanges): unknown {
  if (dataDigest === undefined && matches.every((isMatch) => isMatch === false)) return job;
  const ownName = ["metadata", "name"].reduce(fieldOf, job);
  const name = derived({ ownName, matches, dataDigest }, (known) => {
    const applied = patches.filter((_, index) => known.matches[index]);
    const changes = applied.flatMap(({ patch }) => changesOf(patch, ["spec"]));
    if (known.dataDigest !== undefined) changes.push(known.dataDigest);
    if (changes.length === 0 || typeof known.ownName !== "string") return known.ownName;
    return known.ownName.replace(ownDigest, (digest) =>
      textDigest([digest, ...changes].join()).slice(0, digest.length),
    );
  });
  return merged(job, { metadata: { name } }, {});
}
