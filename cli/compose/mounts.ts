import { existsSync, realpathSync, statSync } from "node:fs";
import { posix, sep } from "node:path";
import { type Item, longForm, pathOf, readText } from "./item";
import type { Project } from "./project";

export interface Mounts {
  /** The files by path. One without `text` is a secret, with its `name` in Compose and its `file` on this machine. */
  files: Map<string, { at: Item; text?: string; file?: string; name?: string }>;
  /** `source` is the same for services that share the data. */
  disks: { path: string; source: string; at: Item }[];
  scratch: string[];
}

interface Volume {
  /** Its path in the container. */
  path: string;
  type: string | undefined;
  source: string;
  isReadOnly: boolean;
  at: Item;
}

const largeFileBytes = 100_000;
const ofMachine = /^\/(dev|proc|sys|run|var\/run|lib|var\/lib\/docker|etc\/(localtime|timezone))(\/|$)|^\/$|\.sock$/;
const forData = /data|upload|storage|media|backup|^\/var\/lib\//;
const isWithin = (folder: string, path: string): boolean => (path + sep).startsWith(folder + sep);
const normal = (path = ""): string => posix.normalize(path).replace(/(.)\/$/, "$1");

export function mountsOf(service: Item, project: Project): Mounts {
  const mounts: Mounts = { files: new Map(), disks: [], scratch: [] };
  const build = service.get("build");
  const buildContext = build.isSet ? pathOf(build.get("context")) : undefined;

  function addFile(path: string, file: string, at: Item): void {
    const text = smallText(file);
    if (text === undefined) {
      at.leftOut("is missing, large or no text: see the key files");
      return;
    }
    // Only the project's own files may get into the stack file.
    const isOwn = isWithin(realpathSync(project.folder), realpathSync(file));
    const isSecret = !isOwn || /(\.env|\.key|passwd)$/.test(file);
    mounts.files.set(path, { at, file, text: isSecret ? undefined : text });
  }

  function addVolume(volume: Volume): void {
    const { path, type, source, at } = volume;
    if (!path.startsWith("/")) at.error("must end with an absolute path in the container");
    else if (type === "tmpfs" || path === "/tmp") mounts.scratch.push(path);
    else if (type === "volume" && (source || forData.test(path))) mounts.disks.push({ path, source, at });
    else if (type === "volume") at.leftOut("has no name: if the program writes there, add it to writablePaths");
    else if (type === "bind" && !ofMachine.test(source)) addBindMount(volume);
    else at.leftOut("a pod gets nothing of its node");
  }

  function addBindMount({ path, source, isReadOnly, at }: Volume): void {
    const local = pathOf(at, source);
    const exists = existsSync(local);
    const hasExtension = /[^/]\.[a-z]{2,}$/.test(path);
    const isFile = exists ? !statSync(local).isDirectory() : hasExtension;
    const isCode = buildContext !== undefined && (isWithin(local, buildContext) || isWithin(buildContext, local));
    const isSettings = path.startsWith("/etc/") || path.endsWith(".d");
    const isContent = exists && !forData.test(path) && (isCode || isSettings || isReadOnly);
    if (isFile) addFile(path, local, at);
    else if (isContent) at.leftOut("looks like code or settings: put its files into the image, or into files");
    else mounts.disks.push({ path, source: local, at });
  }

  function addDefinedFiles(section: "configs" | "secrets", folder: string): void {
    for (const entry of service.get(section).list) {
      const at = longForm(entry, "source");
      const name = at.get("source").text ?? "";
      const path = posix.resolve(folder, at.get("target").text ?? name);
      const definition = project.top.get(section).get(name);
      const file = definition.get("file").text && pathOf(definition.get("file"));
      if (!definition.isSet) at.error(`must be defined in the top-level ${section}`);
      else if (section === "configs" && file !== undefined) addFile(path, file, at);
      else mounts.files.set(path, { at: definition, file, name, text: definition.get("content").text });
    }
  }

  const volumes = service.get("volumes").list.map(volumeOf);
  const lastForPath = new Map(volumes.map((volume) => [volume.path, volume]));
  for (const volume of lastForPath.values()) addVolume(volume);
  for (const { text } of service.get("tmpfs").list) mounts.scratch.push(normal(text?.replace(/:.*/, "")));
  addDefinedFiles("configs", "/");
  addDefinedFiles("secrets", "/run/secrets");
  return mounts;
}

function smallText(file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  const status = statSync(file);
  if (!status.isFile() || status.size >= largeFileBytes) return undefined;
  const text = readText(file);
  return text?.includes("\0") ? undefined : text;
}

/** Matches `[source:]target[:options]`. The source may begin with a drive letter. */
const shortVolume = /^(?:(?<source>(?:[a-z]:)?[^:]+):(?=\/))?(?<target>[^:]+)(?::(?<options>[\w,]+))?$/i;
const localPath = /^([./~\\]|[a-z]:)/i;
const readOnly = /\b(ro|true)\b/;

function volumeOf(at: Item): Volume {
  if (typeof at.value === "string") {
    const { source = "", target, options = "" } = shortVolume.exec(at.value)?.groups ?? {};
    const type = localPath.test(source) ? "bind" : "volume";
    return { type, source, path: normal(target), isReadOnly: readOnly.test(options), at };
  }
  return {
    type: at.get("type").text,
    source: at.get("source").text ?? "",
    path: normal(at.get("target").text),
    isReadOnly: readOnly.test(at.get("read_only").text ?? ""),
    at,
  };
}
