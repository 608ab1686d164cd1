/**
 * Chooses the tenants that a regular check reads, where each takes a statement of its own. So an idle service sends as many
 * statements for 1,000 tenants as for a few.
 */
export class Rotation<Tenant> {
  private readonly active = new Set<Tenant>();
  private next: number | undefined;

  /** @param size idle tenants of each check */
  constructor(private readonly size: number) {}

  /** The next check reads this tenant. */
  include(tenant: Tenant): void {
    this.active.add(tenant);
  }

  /** The first time all. Later those that were included since, and the next ones in turn. */
  choose(all: readonly Tenant[]): readonly Tenant[] {
    const { next, size, active } = this;
    const isInTurn = (index: number): boolean => next === undefined || (index + all.length - next) % all.length < size;
    const chosen = all.filter((tenant, index) => isInTurn(index) || active.has(tenant));
    this.next = next === undefined || all.length <= size ? 0 : (next + size) % all.length;
    active.clear();
    return chosen;
  }
}
