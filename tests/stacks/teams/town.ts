import type { Plan } from "../../../cli/plan/plan";
import { plannedFile } from "../planned";

type Sections = Record<string, unknown>;

/** Stacks that know each other by their outputs, as those of one backend do. */
export class Town {
  readonly outputs: Record<string, Record<string, unknown>> = {};
  /** Stacks whose outputs the last plan read. */
  read = new Set<string>();

  plan(stack: string, sections: Sections, isPreview = false): Promise<Plan> {
    const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
    this.read = new Set();
    return plannedFile(stack, { config, secrets: [] }, isPreview, (other) => {
      this.read.add(other);
      return this.outputs[other];
    });
  }

  async update(stack: string, sections: Sections): Promise<Plan> {
    const plan = await this.plan(stack, sections);
    this.outputs[stack] = plan.outputs;
    return plan;
  }

  /** What a plan is refused with, line by line. */
  async refusal(stack: string, sections: Sections): Promise<string[]> {
    const refused = await this.plan(stack, sections).then(
      () => "",
      (error: unknown) => (error instanceof Error ? error.message : String(error)),
    );
    return refused.split("\n").slice(1);
  }
}
