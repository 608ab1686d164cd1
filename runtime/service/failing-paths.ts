/** The calls that have failed since a dependency's last answer. An open breaker refuses only calls like these. */
export class FailingPaths {
  private readonly failed = new Set<string>();
  /** The segments with which all of them begin. */
  private common: readonly string[] | undefined;

  /** @param enough different paths, after which all below their common start count as failing */
  constructor(private readonly enough: number) {}

  /** @param path with the method as its first segment, e.g. `GET/products/1` */
  add(path: string): void {
    if (this.failed.size < this.enough) this.failed.add(path);
    const segments = path.split("/");
    const common = this.common ?? segments;
    const difference = common.findIndex((segment, index) => segment !== segments[index]);
    this.common = difference < 0 ? common : common.slice(0, difference);
  }

  covers(path: string): boolean {
    if (this.common === undefined || this.failed.size < this.enough) return this.failed.has(path);
    const segments = path.split("/");
    return this.common.every((segment, index) => segment === segments[index]);
  }

  clear(): void {
    this.failed.clear();
    this.common = undefined;
  }
}
