/** sha256 in hexadecimal of a release's file, by `"<tool>@<version>/<os>-<architecture>"`. */
export type Checksums = Readonly<Record<string, string>>;

/** What a source gets to make a tool. */
export interface Work {
  name: string;
  version: string;
  checksums: Checksums;
  /** Empty folder that becomes the one in the cache. An executable has its tool's name. */
  output: string;
  /** Empty folder that is removed afterwards. */
  scratch: string;
  /**
   * Runs a command in the scratch folder, writes its output to the tool's log, and returns its standard output.
   *
   * @param take gets each line of standard error, and returns true for lines that only show progress
   */
  run(
    file: string,
    parameters: readonly string[],
    environment?: Readonly<Record<string, string>>,
    take?: (line: string) => boolean,
  ): Promise<string>;
  /** Reports the progress, e.g. "3 of 25 MB". */
  report(progress: string): void;
  /** Runs one task at a time over all tools, because compilers use every core by themselves. */
  inTurn<Result>(task: () => Promise<Result>): Promise<Result>;
}

export interface Source {
  from: "release" | "registry";
  /** End of the sentence "it is …" in progress and errors. */
  how: string;
  /** Everything on which the result depends, besides the version. A changed recipe gets a new folder in the cache. */
  recipe: unknown;
  /** Size of caches outside ours that the source fills, once for all tools. */
  cachesMegabytes?: number;
  /** Why the source can't be used on this machine, if it can't. Uses no network. */
  whyUnavailable(work: Pick<Work, "name" | "version" | "checksums">): string | undefined;
  /** The same for a source whose host may not answer. It takes seconds at most. */
  whyUnreachable?: (work: Pick<Work, "name" | "version" | "checksums">) => Promise<string | undefined>;
  make(work: Work): Promise<void>;
}

export interface Tool {
  version: string;
  /** Tried in this order, after PATH and the cache. */
  sources: readonly Source[];
  /** For tools that are a folder of files, not one executable. */
  files?: true;
  /** Path of the executable, if it needs other files in its folder. Default: its name. */
  program?: string;
  /** Arguments that print the version. A tool with these is taken from PATH first, and checked again after it was built. */
  askVersion?: readonly string[];
  /** For Kubernetes' components, which must not be newer than their API server: only the pinned minor version can be used. */
  sameMinor?: true;
  /** Size in the cache. */
  diskMegabytes: number;
  /** Resident memory of a running instance, if it keeps running. */
  memoryMegabytes?: number;
}
