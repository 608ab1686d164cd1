import type { SagaDefinition } from "./saga-definition";

/** A saga as a Mermaid flowchart: events are boxes, arrows name the service that publishes, and compensations are dashed. */
export function sagaDiagram({ service: coordinator, steps }: SagaDefinition): string {
  const events: string[] = [];
  const idOf = (event: string): string => {
    if (!events.includes(event)) events.push(event);
    return `e${events.indexOf(event)}`;
  };
  const arrows = steps.flatMap(({ on, command, service, emits, fails = [], compensation }) => {
    const trigger = command?.type ?? on;
    return [
      ...(on === undefined || command === undefined ? [] : [`${idOf(on)} -->|${coordinator}| ${idOf(command.type)}`]),
      ...(trigger === undefined
        ? [`begin((" ")) -->|${service}| ${idOf(emits)}`]
        : [emits, ...fails].map((event) => `${idOf(trigger)} -->|${service}| ${idOf(event)}`)),
      ...(compensation?.on ?? []).map(
        (failure) => `${idOf(failure)} -.->|${coordinator}| ${idOf(compensation?.type ?? "")}`,
      ),
    ];
  });
  const boxes = events.map((event, index) => `e${index}["${event}"]`);
  return ["flowchart TB", ...[...boxes, ...arrows].map((line) => `  ${line}`), ""].join("\n");
}
