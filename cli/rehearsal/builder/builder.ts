import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { registryHostOf } from "../../../components/kubernetes/image-reference";
import type { Build } from "../../../stack-file/builds";
import { isOnLoopback, repositoryOf } from "../../../stack-file/image-names";
import { UserError } from "../../shared/errors";
import type { BuilderProgram } from "./programs";

export const sourceLabel = "org.opencontainers.image.source";

/** Lines of a builder's output that an error repeats. */
const linesInError = 30;

const otherProcessor =
  "An image for another processor needs an emulator: install qemu-user-static, or build on such a machine.";

/** The same operations for Docker, Podman and buildah. An id is that of an image in the builder's store, without `sha256:`. */
export class Builder {
  /** @param onLine gets what the builder prints while it builds and pushes */
  constructor(
    private readonly program: BuilderProgram,
    private readonly onLine: (line: string) => void = () => undefined,
  ) {}

  /**
   * The builder's cache decides what has changed: the same sources give the same id.
   *
   * @param tag keeps the image and its layers in the store
   * @param source URL of the repository, for the image's label
   */
  async build(
    { name, context, dockerfile, target, args, platform }: Build,
    tag: string,
    source?: string,
  ): Promise<string> {
    const { kind, options } = this.program;
    // Any other tag may still be that of an older image.
    const own = `${repositoryOf(tag)}:build-${randomUUID()}`;
    const argv = [
      ...["build", "--file", dockerfile, "--tag", own, ...options.build],
      // Docker's format keeps SHELL and HEALTHCHECK.
      ...(kind === "docker" ? [] : ["--layers", "--force-rm", "--format", "docker"]),
      ...(target === undefined ? [] : [`--target=${target}`]),
      ...(platform === undefined ? [] : [`--platform=${platform}`]),
      ...(source === undefined ? [] : [`--label=${sourceLabel}=${source}`]),
      // Without a value the builder takes that of its environment.
      ...Object.entries(args).map(([key, value]) => `--build-arg=${key}${value === null ? "" : `=${value}`}`),
    ];
    const built = async (...flags: string[]): Promise<string | undefined> => {
      await this.run(`The build of ${name} failed`, [...argv, ...flags, context]);
      return this.find(own);
    };
    // BuildKit in a container keeps the image to itself without --load, which Docker's older builder doesn't know.
    const id = (await built()) ?? (kind === "docker" ? await built("--load") : undefined);
    if (id === undefined) {
      throw new UserError(`${kind} built ${name}, but doesn't have the image: choose a builder that keeps images here`);
    }
    await this.tag(id, tag);
    await this.spawn(["rmi", own], () => undefined);
    return id;
  }

  /** Id of an image in the store. Undefined if it isn't there. */
  async find(reference: string): Promise<string | undefined> {
    const argv =
      this.program.kind === "buildah"
        ? ["inspect", "--type", "image", "--format", "{{.FromImageID}}"]
        : ["image", "inspect", "--format", "{{.Id}}"];
    const { code, lines } = await this.spawn([...argv, "--", reference], () => undefined);
    return code === 0 ? lines.flatMap((line) => /^(?:sha256:)?([0-9a-f]{64})$/.exec(line)?.[1] ?? [])[0] : undefined;
  }

  async tag(id: string, reference: string): Promise<void> {
    await this.run(`${reference} can't be a tag`, ["tag", id, reference]);
  }

  /** @returns the digest that the registry has for it */
  async push(reference: string): Promise<string> {
    const { kind, options } = this.program;
    const failure = `The push of ${reference} failed. If its registry needs a login, run \`${kind} login ${registryHostOf(reference)}\` first`;
    const folder = mkdtempSync(join(tmpdir(), "omega-push-"));
    const file = join(folder, "digest");
    // Docker does the same for a registry on this machine.
    const plain = isOnLoopback(reference) ? ["--tls-verify=false"] : [];
    try {
      const further = kind === "docker" ? [] : [...options.push, ...plain, "--digestfile", file];
      const lines = await this.run(failure, ["push", ...further, reference]);
      const printed = kind === "docker" ? lines.join("\n") : `digest: ${readFileSync(file, "utf8")}`;
      const [, digest] = /digest: (sha256:[0-9a-f]{64})/.exec(printed) ?? [];
      if (digest !== undefined) return digest;
      throw new UserError(`${kind} pushed ${reference}, but didn't print its digest`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }

  /** Writes an archive that containerd can import. */
  async save(id: string, archive: string): Promise<void> {
    const { kind, options } = this.program;
    const argv =
      kind === "buildah"
        ? ["push", ...options.push, id, `docker-archive:${archive}`]
        : ["save", "--output", archive, id];
    await this.run(`${kind} can't export the image ${id.slice(0, 12)}`, argv);
  }

  /** @throws UserError with the end of the output */
  private async run(failure: string, argv: string[]): Promise<string[]> {
    const { code, lines } = await this.spawn(argv, this.onLine);
    if (code === 0) return lines;
    const hints = lines.some((line) => /exec format error/i.test(line)) ? [otherProcessor] : [];
    throw new UserError([`${failure}:`, ...lines.slice(-linesInError), ...hints].join("\n  "));
  }

  private spawn(argv: string[], onLine: (line: string) => void): Promise<{ code: number | null; lines: string[] }> {
    const [file = "", ...first] = this.program.command;
    const env = { ...process.env, ...this.program.environment };
    const child = spawn(file, [...first, ...argv], { env, stdio: ["ignore", "pipe", "pipe"] });
    const lines: string[] = [];
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on("line", (line) => {
        lines.push(line);
        onLine(line);
      });
    }
    return new Promise((resolve, reject) => {
      child.on("close", (code) => resolve({ code, lines }));
      child.on("error", (error) => reject(new UserError(`${file} can't be started: ${error.message}`)));
    });
  }
}
