import fc from "fast-check";
import { bareChecksum, listedChecksum } from "../../../../cli/rehearsal/toolchain/checksum";

const digest = fc.stringMatching(/^[0-9a-f]{64}$/);
const name = fc.stringMatching(/^[a-z][a-z0-9.-]{0,30}$/);
const entries = fc.uniqueArray(fc.tuple(name, digest), { minLength: 1, maxLength: 8, selector: ([file]) => file });
const seeded = { seed: 20261218 };

test("a list gives each of its files its own digest, and none to another file", () => {
  fc.assert(
    fc.property(entries, fc.constantFrom("  ", " *"), fc.constantFrom("", "\n"), (files, between, end) => {
      const text = files.map(([file, sha256]) => `${sha256}${between}${file}`).join("\n") + end;
      for (const [file, sha256] of files) {
        expect(listedChecksum(text, file)).toBe(sha256);
        expect(() => listedChecksum(text, `x/${file}`)).toThrow(`it doesn't name x/${file}`);
      }
    }),
    seeded,
  );
});

test("a digest of any other form is refused", () => {
  const malformed = fc.oneof(
    fc.string(),
    fc.stringMatching(/^[0-9a-f]{128}$/),
    digest.map((text) => text.slice(1)),
  );
  fc.assert(
    fc.property(malformed, name, (text, file) => {
      fc.pre(!/^\s*[0-9a-f]{64}\s*$/.test(text));
      expect(() => bareChecksum(text, file)).toThrow(`its entry for ${file} is no sha256`);
      expect(() => listedChecksum(`${text}  ${file}`, file)).toThrow(/is no sha256|doesn't name/);
    }),
    seeded,
  );
});

test("a bare digest may end with a line break", () => {
  fc.assert(
    fc.property(digest, fc.constantFrom("", "\n"), (sha256, end) => {
      expect(bareChecksum(`${sha256}${end}`, "kubectl")).toBe(sha256);
    }),
    seeded,
  );
});

test("two digests for one file are refused", () => {
  const text = `${"0".repeat(64)}  tool\n${"1".repeat(64)}  tool\n`;
  expect(() => listedChecksum(text, "tool")).toThrow("it names tool 2 times");
});
