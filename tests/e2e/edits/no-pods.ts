import type { ProjectCopy } from "../support";

/** No new pod starts in the namespace `shop` until the work has ended. */
export async function withoutNewPods<Result>(project: ProjectCopy, work: () => Promise<Result>): Promise<Result> {
  const inShop = (...argv: string[]): Promise<string> => project.kubectl("-n", "shop", ...argv);
  await inShop("create", "quota", "no-pods", "--hard=pods=0");
  const full = JSON.stringify({ status: { hard: { pods: "0" }, used: { pods: "0" } } });
  await inShop("patch", "quota/no-pods", "--subresource=status", "--type=merge", "-p", full);
  try {
    return await work();
  } finally {
    await inShop("delete", "quota/no-pods");
  }
}
