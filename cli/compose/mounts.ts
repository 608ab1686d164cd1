import { existsSync, realpathSync, statSync } from "node:fs";
import { posix, sep } from "node:path";
import { type Item, longForm, pathOf, readText } from "./item";
import type { Project } from "./project";

export interface Mounts {
  /** By path. One without `text` is a secret, with its `name` in Compose and its `file` on this machine. */
  files: Map<string, { at: Item; text?: string; file?: string; name?: string }>;
  /** `source` is the same for services that share the data. */
  disks: { path: string; source: string; at: Item }[];
  scratch: string[];
}

const ofMachine = /^\/(dev|proc|sys|run|var\/run|lib|var\/lib\/docker|etc\/(localtime|timezone))(\/|$)|^\/$|\.sock$/;
const forData = /data|upload|storage|media|backup|^\/var\/lib\//;
const isWithin = (folder: string, path: string): boolean => (path + sep).startsWith(folder + sep);
const normal = (path = ""): string => posix.normalize(path).replace(/(.)\/$/, "$1");

export function mountsOf(service: Item, project: Project): Mounts {
  const { files, disks, scratch }: Mounts = { files: new Map(), disks: [], scratch: [] };
  const context = service.get("build").isSet ? pathOf(service.get("build").get("context")) : undefined;

  function addFile(path: string, file: string, at: Item): void {
    const text = existsSync(file) && statSync(file).isFile() && statSync(file).size < 1e5 ? readText(file) : undefined;
    if (text === undefined || text.includes("\0")) return at.leftOut("is missing, large or no text: see the key files");
    // Only the project's own files may get into the stack file.
    const isOwn = isWithin(realpathSync(project.folder), realpathSync(file));
    files.set(path, { at, file, text: isOwn && !/(\.env|\.key|passwd)$/.test(file) ? text : undefined });
  }

  for (const [path, { type, source, isReadOnly, at }] of new Map(service.get("volumes").list.map(volumeOf))) {
    const local = pathOf(at, source);
    const isFile = existsSync(local) ? !statSync(local).isDirectory() : /[^/]\.[a-z]{2,}$/.test(path);
    const isCode = context !== undefined && (isWithin(local, context) || isWithin(context, local));
    const isContent = existsSync(local) && !forData.test(path) && (isCode || isReadOnly || /^\/etc\/|\.d$/.test(path));
    if (!path.startsWith("/")) at.error("must end with an absolute path in the container");
    else if (type === "tmpfs" || path === "/tmp") scratch.push(path);
    else if (type === "volume" && (source || forData.test(path))) disks.push({ path, source, at });
    else if (type === "volume") at.leftOut("has no name: if the program writes there, add it to writablePaths");
    else if (type !== "bind" || ofMachine.test(source)) at.leftOut("a pod gets nothing of its node");
    else if (isFile) addFile(path, local, at);
    else if (isContent) at.leftOut("looks like code or settings: put its files into the image, or into files");
    else disks.push({ path, source: local, at });
  }
  scratch.push(...service.get("tmpfs").list.map(({ text }) => normal(text?.replace(/:.*/, ""))));

  for (const [section, folder] of Object.entries({ configs: "/", secrets: "/run/secrets" })) {
    for (const at of service.get(section).list.map((entry) => longForm(entry, "source"))) {
      const name = at.get("source").text ?? "";
      const [path, given] = [posix.resolve(folder, at.get("target").text ?? name), project.top.get(section).get(name)];
      const file = given.get("file").text && pathOf(given.get("file"));
      if (!given.isSet) at.error(`must be defined in the top-level ${section}`);
      else if (section === "configs" && file !== undefined) addFile(path, file, at);
      else files.set(path, { at: given, file, name, text: given.get("content").text });
    }
  }
  return { files, disks, scratch };
}

function volumeOf(at: Item): [path: string, { type?: string; source: string; isReadOnly: boolean; at: Item }] {
  const short = /^(?:((?:[a-z]:)?[^:]+):(?=\/))?([^:]+)(?::([\w,]+))?$/i;
  const keys = ["type", "source", "target", "read_only"];
  const fields = typeof at.value === "string" ? (short.exec(at.value) ?? []) : keys.map((key) => at.get(key).text);
  const [written, source = "", target, options = ""] = fields;
  const type = typeof at.value !== "string" ? written : /^([./~\\]|[a-z]:)/i.test(source) ? "bind" : "volume";
  return [normal(target), { type, source, isReadOnly: /\b(ro|true)\b/.test(options), at }];
}
