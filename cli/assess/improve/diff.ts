import { createTwoFilesPatch, FILE_HEADERS_ONLY } from "diff";

const options = { context: 3, headerOptions: FILE_HEADERS_ONLY };

/** A patch of one file for `git apply` and `patch -p1`. Empty if nothing changes. */
export const unifiedDiff = (file: string, old: string, changed: string): string =>
  old === changed ? "" : createTwoFilesPatch(`a/${file}`, `b/${file}`, old, changed, undefined, undefined, options);
