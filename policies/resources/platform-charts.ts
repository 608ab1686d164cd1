import { matchesPattern } from "./values";

/** The URNs of the releases that Omega Platform itself installs. The platform pins these charts and sets their values. */
export const platformReleases = [
  "*omega:index:Operators$kubernetes:helm.sh/v3:Release::*",
  "*omega:index:ServiceMesh$kubernetes:helm.sh/v3:Release::*",
];

export const isPlatformRelease = (release: { urn: string } | undefined): boolean =>
  release !== undefined && platformReleases.some((pattern) => matchesPattern(pattern, release.urn));
