import { Document, parseDocument, Scalar, visit } from "yaml";
import { UserError } from "../../stack-file/errors";
import type { Note } from "./item";
import { partsOf, portsOf } from "./parts";
import { readProject } from "./project";
import { Secrets } from "./secrets";
import { withStores } from "./stores";
import { workloadOf } from "./workload";

export interface Translation {
  stackFile: string;
  /** Resources whose image has no version, which the policy `pinned-images` refuses. */
  unpinned: string[];
  /** All that was left out, changed or guessed, and the commands that set the secrets. */
  report: string;
}

/**
 * @param template a stack file in `folder`, whose database, services and jobs are replaced
 * @throws UserError with all errors of the files
 */
export function fromCompose(files: string[], template: string, folder: string, shell: NodeJS.ProcessEnv): Translation {
  const notes: Note[] = [];
  const project = readProject(files, shell, notes);
  const { parts, database } = withStores(partsOf(project));
  const ports = new Map(parts.map((part) => [part, part.isJob ? [] : portsOf(part, parts)]));
  const [secrets, unpinned] = [new Secrets(project), new Array<string>()];
  const workloads = parts.map((part) => {
    const workload = workloadOf(part, { project, parts, ports, secrets, folder });
    if (!/@|:(?!latest$)[^/]+$/.test(workload.image ?? "@")) {
      part.item.get("image").guessed("has NO VERSION: pin one. omega-policies.json allows that for 30 days");
      unpinned.push(`${part.name}-${part.isJob ? "run" : "deployment"}`);
    }
    const isUsed = (value: unknown): boolean => typeof value !== "object" || Object.keys(value ?? {}).length > 0;
    return Object.fromEntries(Object.entries(workload).filter(([key, value]) => key === "database" || isUsed(value)));
  });
  const volumes = project.top.get("volumes").entries.flatMap(([, volume]) => volume.entries.map(([, item]) => item));
  const others = project.top.unread().filter(({ path }) => !/\.|^(version|name|configs|secrets)$/.test(path));
  for (const item of [...parts.flatMap((part) => part.item.unread()), ...volumes, ...others]) {
    item.leftOut("isn't translated. Most settings of a container can go into pod.spec");
  }

  const errors = notes.flatMap(({ kind, place, text }) => (kind === "Error" ? `${place} ${text}` : []));
  if (errors.length > 0) throw new UserError(["Nothing was changed:", ...new Set(errors)].join("\n  "));
  const [services, jobs] = [workloads.filter(({ runs }) => !runs), workloads.filter(({ runs }) => runs)];
  const stackFile = written(template, { database, services, jobs: jobs[0] && jobs });
  const sections = (["Left out", "Changed", "Guessed"] as const).map((kind) => [`${kind}:`, ...listed(notes, kind)]);
  sections.push(["Secrets. Set them after pulumi stack init dev:", ...secrets.commands(folder)]);
  const report = sections.flatMap((lines) => (lines.length > 1 ? `${lines.join("\n  ")}\n` : [])).join("\n");
  return { stackFile, unpinned, report };
}

/** Each remark once, above all its places. */
function listed(notes: Note[], kind: Note["kind"]): string[] {
  const own = notes.filter((note) => note.kind === kind);
  const placesOf = (text: string): string[] => own.flatMap((note) => (note.text === text ? `  ${note.place}` : []));
  return [...new Set(own.map(({ text }) => text))].flatMap((text) => [text, ...new Set(placesOf(text))]);
}

/** Other texts get quotes, because Pulumi's parser reads more as numbers and dates than this one. */
const plainWord = /^(?!(y|n|yes|no|on|off|true|false|null)$)([a-z/][\w./-]*|\d+(m|Mi))$/i;

function written(template: string, sections: Record<string, unknown>): string {
  const document = parseDocument(template);
  for (const [key, value] of Object.entries(sections)) {
    const section = new Document(value, { aliasDuplicateObjects: false });
    visit(section, {
      Collection: (_, node) => void (node.flow = /^(?!.*\\n).{0,100}$/.test(JSON.stringify(node))),
      Scalar(_, node) {
        if (typeof node.value !== "string" || plainWord.test(node.value)) return;
        node.type = /^\S.*\n/.test(node.value) ? Scalar.BLOCK_LITERAL : Scalar.QUOTE_DOUBLE;
      },
    });
    if (value === undefined) document.deleteIn(["config", `omega:${key}`]);
    else document.setIn(["config", `omega:${key}`], section.contents);
  }
  return document.toString({ lineWidth: 0, doubleQuotedAsJSON: true });
}
