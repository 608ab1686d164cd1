/** Gets a release's chart from where Pulumi's provider will. Credentials reach Helm in files, because its flags are in the process list. */

import { existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { unescape } from "node:querystring";
import { cached } from "./cache";
import { NotRendered } from "./not-rendered";
import type { Release, Repository } from "./release";
import type { Outcome, Workspace } from "./workspace";

const exactVersion = /^v?\d+\.\d+\.\d+(-[\w.-]+)?(\+[\w.-]+)?$/;

const isOci = (chart: string): boolean => chart.startsWith("oci://");

const isUrl = (text: string): boolean => text.includes("://") && URL.canParse(text);

/** The host of the chart's repository. Undefined for a local chart, and for a repository that Helm knows by a name. */
export function hostOf({ chart, repository }: Release): string | undefined {
  const address = [chart, repository.repo].find(isUrl);
  return address === undefined ? undefined : new URL(address).host;
}

/** The path of the chart's folder or archive, if the project has it. */
export function localChart(release: Release, workspace: Workspace): string | undefined {
  if (hostOf(release) !== undefined) return undefined;
  const reference = referenceOf(release);
  if (isAbsolute(reference) || reference.startsWith(".")) return workspace.require(reference, "chart");
  const path = workspace.find(reference);
  return path !== undefined && (statSync(path).isFile() || existsSync(join(path, "Chart.yaml"))) ? path : undefined;
}

/** A repository's name may stand in `repo`, or before the chart's. */
const referenceOf = ({ chart, repository: { repo } }: Release): string =>
  repo === "" || chart.includes("/") ? chart : `${repo}/${chart}`;

/** The path of the chart's archive. Only an exact version is cached: a range may mean another chart tomorrow. */
export function remoteChart(
  release: Release,
  workspace: Workspace,
  usesCache: boolean,
  beforeDownload: () => void,
): string {
  const { chart, version, repository } = release;
  const download = (): string => {
    beforeDownload();
    return pull(release, workspace);
  };
  if (!usesCache || !exactVersion.test(version)) return download();
  // Another project may have another repository of the same name.
  const owner = hostOf(release) === undefined ? (workspace.directories[0] ?? "") : "";
  return cached([withoutCredentials(repository.repo), withoutCredentials(chart), version, owner], download);
}

/** Removes logins and queries from each URL in a text. */
const withoutCredentials = (text: string): string =>
  text.replace(/(?<=:\/\/)[^/\s]*@/g, "").replace(/(:\/\/[^\s"?]*)\?[^\s"]*/g, "$1");

/** Refuses a URL that Helm would have to get as an argument, although it may have a secret. */
export function assertPublic(url: string, input: string, hasLogin = false): void {
  if (!hasLogin && withoutCredentials(url) === url) return;
  throw new NotRendered(
    `the URL in ${input} has a login or a query, which Helm would show in the process list`,
    "use a local file, or a chart of a repository or a registry",
  );
}

/** How Helm finds a chart. */
interface Source {
  reference: string;
  variables?: Record<string, string>;
}

function pull(release: Release, workspace: Workspace): string {
  const repository = withAbsolutePaths(release.repository, workspace);
  const { reference, variables } = sourceOf({ ...release, repository }, workspace);
  const destination = join(workspace.folder, "chart");
  mkdirSync(destination);
  const { caFile, certFile, keyFile } = repository;
  const options = {
    destination,
    version: release.version,
    "ca-file": caFile,
    "cert-file": certFile,
    "key-file": keyFile,
  };
  const flags = Object.entries(options).flatMap(([flag, value]) => (value === "" ? [] : `--${flag}=${value}`));
  const outcome = workspace.helm(["pull", ...flags, "--", reference], {
    variables: { ...variables, HELM_CONTENT_CACHE: join(workspace.folder, "content") },
  });
  const [archive] = readdirSync(destination);
  if (outcome.hasFailed || archive === undefined) throw notDownloaded(outcome);
  return join(destination, archive);
}

function withAbsolutePaths(repository: Repository, workspace: Workspace): Repository {
  const pathOf = (key: keyof Repository): string =>
    repository[key] && workspace.require(repository[key], `repositoryOpts.${key}`);
  return { ...repository, caFile: pathOf("caFile"), certFile: pathOf("certFile"), keyFile: pathOf("keyFile") };
}

function sourceOf(release: Release, workspace: Workspace): Source {
  const { chart, repository } = release;
  if (isUrl(repository.repo) && !isOci(chart)) return inRepository(release, workspace);
  const hasLogin = repository.password !== "";
  if (isUrl(chart)) assertPublic(chart, "chart", hasLogin && !isOci(chart));
  if (!isOci(chart) || !hasLogin) return { reference: referenceOf(release) };
  const auth = Buffer.from(`${repository.username}:${repository.password}`).toString("base64");
  const config = workspace.secretFile(JSON.stringify({ auths: { [new URL(chart).host]: { auth } } }));
  return { reference: chart, variables: { HELM_REGISTRY_CONFIG: config } };
}

/** Helm reads a repository's login from a file only if the repository has a name. */
function inRepository({ chart, repository }: Release, workspace: Workspace): Source {
  const name = "repository";
  const url = new URL(repository.repo);
  const username = repository.username || unescape(url.username);
  const password = repository.password || unescape(url.password);
  Object.assign(url, { username: "", password: "" });
  const { caFile, certFile, keyFile } = repository;
  const repositories = [{ name, url: url.href, username, password, caFile, certFile, keyFile }];
  const variables = {
    HELM_REPOSITORY_CONFIG: workspace.secretFile(JSON.stringify({ repositories })),
    HELM_REPOSITORY_CACHE: workspace.folder,
  };
  const outcome = workspace.helm(["repo", "update"], { variables });
  // Helm 3 exits with 0 although it got no index.
  if (!existsSync(join(workspace.folder, `${name}-index.yaml`))) throw notDownloaded(outcome);
  return { reference: `${name}/${chart}`, variables };
}

/** Helm hasn't got the release's values yet, so its words can be shown. */
function notDownloaded({ stdout, stderr }: Outcome): NotRendered {
  const words = /^\t(.+)/m.exec(stdout)?.[1] ?? /^Error: (.+)/m.exec(stderr)?.[1] ?? "it gave no reason";
  const reason = `Helm can't download its chart (${withoutCredentials(words).slice(0, 200)})`;
  return new NotRendered(reason, "check the network, chart, version and repositoryOpts");
}
