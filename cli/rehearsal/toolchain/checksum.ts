/** Format in which a project publishes the sha256 of a release's file. */
export interface PublishedChecksum {
  url: string;
  /** @throws Error if the text has none for the file */
  read(text: string, file: string): string;
}

const sha256 = /^[0-9a-f]{64}$/;

/** Format of `sha256sum` and `shasum -a 256`: a line for each file, with its name. */
export function listedChecksum(text: string, file: string): string {
  const lines = text.split("\n").flatMap((line) => {
    const [, digest = "", name] = /^(\S*) [ *](.*)$/.exec(line) ?? [];
    return name === file ? [digest] : [];
  });
  const [digest, ...others] = lines;
  if (digest === undefined) throw new Error(`it doesn't name ${file}`);
  if (others.length > 0) throw new Error(`it names ${file} ${lines.length} times`);
  return checked(digest, file);
}

/** Only the digest of one file. */
export function bareChecksum(text: string, file: string): string {
  return checked(text.trim(), file);
}

function checked(digest: string, file: string): string {
  if (!sha256.test(digest)) throw new Error(`its entry for ${file} is no sha256`);
  return digest;
}
