import type { SharedVolume } from "./disks";
import type { Volume } from "./mounts";
import type { Part } from "./parts";
import type { Project } from "./project";
import type { Secrets } from "./secrets";

/** What the translation of one service needs to know about all of them. */
export interface Context {
  project: Project;
  parts: Part[];
  ports: Map<Part, number[]>;
  shared: Map<Volume, SharedVolume>;
  secrets: Secrets;
  /** The folder of the stack file. */
  folder: string;
}
