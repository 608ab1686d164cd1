import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { stopControlPlanes } from "./cluster";
import { type RehearsalPaths, rehearsalPaths, rehearsalPlaces } from "./shared/paths";

/** Folder of the shop's project. */
export const projectOfShop = ({ root }: RehearsalPaths): string => join(root, "shop");

/** The paths of the rehearsal in the shop's project, which is separate from the clone's. */
export const placesOf = (project: string): RehearsalPaths => rehearsalPlaces(join(project, ".rehearsal"));

/**
 * Ends the shop, and deletes all that it has.
 *
 * @returns whether there was one
 */
export async function removeShop(project: string): Promise<boolean> {
  if (!existsSync(project)) return false;
  await stopControlPlanes(rehearsalPaths(placesOf(project).root));
  rmSync(project, { recursive: true, force: true, maxRetries: 5 });
  return true;
}
