import type { EdgeModule } from "omega-platform/worker";

/** Tells a customer when an order arrives. The edge's Worker answers it, and no request reaches a region. */
export default {
  async fetch(_request, context) {
    const isExpress = (await context.flag("express-delivery")) === true;
    const days = isExpress ? 1 : Number(context.configuration.WORKING_DAYS);
    return Response.json({ tenant: context.tenant?.id, isExpress, arrives: afterWorkingDays(new Date(), days) });
  },
} satisfies EdgeModule;

function afterWorkingDays(from: Date, days: number): string {
  const date = new Date(from);
  for (let left = days; left > 0;) {
    date.setUTCDate(date.getUTCDate() + 1);
    const isWeekend = [0, 6].includes(date.getUTCDay());
    if (!isWeekend) left--;
  }
  return date.toISOString().slice(0, 10);
}
