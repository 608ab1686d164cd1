import { spawn } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { copyMark, hasOwnFile, hasPreviews, ownFilePath, previewStack } from "../stack-file/project";
import { hasEncrypted } from "../stack-file/secrets";
import { checkedStack } from "./plan/stack-checks";
import { UserError } from "./shared/errors";
import { projectRoot } from "./shared/paths";
import { isRecord } from "./shared/records";
import { parseYaml, readYaml } from "../stack-file/yaml";

/** Creates or updates a pull request's stack with `pulumi up`. @param further its number, then flags of `pulumi up` */
export async function up([id, ...flags]: string[], yes: boolean): Promise<void> {
  await withStackFile(id, "up", async ({ stack, writeCopy, settings }) => {
    await checkedStack(projectRoot, stack);
    if (!(await listStacks()).some(isStack(stack))) {
      const { secretsprovider } = settings;
      const provider = typeof secretsprovider === "string" ? ["--secrets-provider", secretsprovider] : [];
      await pulumi(["stack", "init", stack, "--no-select", ...provider]).catch((error: unknown) => {
        throw error instanceof UserError ? new UserError(`${error.message}. ${keyAdvice(stack, settings)}`) : error;
      });
      // The secrets of previews are encrypted with the key that their file names.
      if (hasKey(settings)) writeCopy();
    }
    if (isEncryptedByCloud(settings)) {
      await pulumi(["config", "cp", "--stack", previewStack, "--dest", stack]);
    }
    await pulumi(["up", "--stack", stack, ...(yes ? ["--yes"] : []), ...flags]);
  });
}

/** Deletes all that a pull request's stack has, and the stack. @param further its number, then flags of `pulumi destroy` */
export async function down([id, ...flags]: string[], yes: boolean): Promise<void> {
  await withStackFile(id, "down", async ({ stack, writeCopy, settings }) => {
    const stacks = await listStacks();
    if (!stacks.some(isStack(stack))) return console.log(`There is no stack ${stack}.`);
    // A deletion needs no secret, and Pulumi Cloud couldn't decrypt those of another stack.
    if (isEncryptedByCloud(settings)) writeCopy("");
    await pulumi(["destroy", "--stack", stack, ...(yes ? ["--yes"] : []), ...flags]);
    await pulumi(["stack", "rm", "--stack", stack, "--yes", "--remove-backups"]);
    // Removing any stack ends the selection.
    const selected = stacks.find((each) => each.current && !isStack(stack)(each));
    if (selected !== undefined) await pulumi(["stack", "select", "--stack", selected.name]);
  });
}

/** Runs commands of Pulumi that don't start the program. A pull request's stack gets its file for that time. */
export async function withFileOfStack(stack: string, use: () => Promise<void>): Promise<void> {
  const isPullRequest = stack.startsWith("pr-") && hasPreviews(projectRoot) && !hasOwnFile(projectRoot, stack);
  if (!isPullRequest) return use();
  await withStackFile(stack, "up", async ({ writeCopy, settings }) => {
    if (isEncryptedByCloud(settings)) writeCopy("");
    await use();
  });
}

const hasKey = (settings: Record<string, unknown>): boolean =>
  "encryptionsalt" in settings || "encryptedkey" in settings;

const keyAdvice = (stack: string, settings: Record<string, unknown>): string =>
  hasKey(settings)
    ? `${stack} needs the passphrase or KMS key of the stack ${previewStack} (docs/guides/ci.md)`
    : `If it lacks a key: run pulumi stack init ${previewStack} once, and commit what that writes (docs/guides/ci.md)`;

/** Pulumi Cloud has a key for each stack, which is in no file. */
const isEncryptedByCloud = (settings: Record<string, unknown>): boolean =>
  !hasKey(settings) && hasEncrypted(settings.config);

interface PullRequest {
  stack: string;
  /** Of the file for previews. */
  settings: Record<string, unknown>;
  writeCopy: (text?: string) => void;
}

/** Pulumi wants a file for each stack, and rewrites it. So it gets a copy while it runs. */
async function withStackFile(
  id: string | undefined,
  command: string,
  use: (request: PullRequest) => Promise<void>,
): Promise<void> {
  const [, name] = /^(?:pr-)?([a-z0-9]+(?:-[a-z0-9]+)*)$/.exec(id ?? "") ?? [];
  if (name === undefined) {
    throw new UserError(
      `name the pull request by its number, or by lower-case letters, digits and dashes: omega-platform pr ${command} 12`,
    );
  }
  const stack = `pr-${name}`;
  const [source, file] = [ownFilePath(projectRoot, previewStack), ownFilePath(projectRoot, stack)];
  if (!hasPreviews(projectRoot)) {
    throw new UserError(
      `pull requests need ${basename(source)} with omega:inherits and omega:preview: true (docs/guides/environments.md)`,
    );
  }
  if (hasOwnFile(projectRoot, stack)) {
    throw new UserError(`${stack} has a file of its own: use pulumi itself for it, or delete ${basename(file)}`);
  }
  const original = readYaml(source);
  const { value } = parseYaml(basename(source), original);
  const writeCopy = (text = original): void => writeFileSync(file, `${copyMark}${text}`);
  writeCopy();
  try {
    await use({ stack, settings: isRecord(value) ? value : {}, writeCopy });
  } finally {
    rmSync(file, { force: true });
  }
}

interface ListedStack {
  /** Perhaps with its organization. */
  name: string;
  current: boolean;
}

const listStacks = async (): Promise<ListedStack[]> =>
  JSON.parse(await pulumi(["stack", "ls", "--json"], "pipe")) as ListedStack[];

const isStack =
  (stack: string) =>
  ({ name }: ListedStack): boolean =>
    name.split("/").at(-1) === stack;

/** @returns what it printed, if that goes to a pipe */
function pulumi(argv: string[], output: "inherit" | "pipe" = "inherit"): Promise<string> {
  const child = spawn("pulumi", argv, { cwd: projectRoot, stdio: ["inherit", output, "inherit"] });
  let printed = "";
  child.stdout?.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  // Pulumi ends what is under way and unlocks the stack. A terminal sends it Ctrl-C itself, and a second one would drop that work.
  const cancel = (signal: NodeJS.Signals): void =>
    void ((signal === "SIGTERM" || !process.stdin.isTTY) && child.kill("SIGINT"));
  process.on("SIGINT", cancel).on("SIGTERM", cancel);
  return new Promise<string>((resolve, reject) => {
    child.on("error", ({ code, message }: NodeJS.ErrnoException) =>
      reject(
        new UserError(code === "ENOENT" ? "pulumi isn't on the PATH: https://www.pulumi.com/docs/install/" : message),
      ),
    );
    const command = argv
      .slice(
        0,
        argv.findIndex((word) => word.startsWith("-")),
      )
      .join(" ");
    child.on("close", (code) => (code === 0 ? resolve(printed) : reject(new UserError(`pulumi ${command} failed`))));
  }).finally(() => process.off("SIGINT", cancel).off("SIGTERM", cancel));
}
