// In JavaScript, because it compiles the rest.
const { mkdirSync, readFileSync, renameSync, statSync, utimesSync, writeFileSync } = require("node:fs");
const { dirname } = require("node:path");
const { pathToFileURL } = require("node:url");

/**
 * Milliseconds since 1970. A file that is gone counts as changed, and so does one that was restored with its old time of modification.
 */
const changed = (file) => statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? Infinity;

function isUpToDate(file, script, list) {
  try {
    const compiled = statSync(script).mtimeMs;
    const [entry, ...sources] = JSON.parse(readFileSync(list, "utf8"));
    // A copy of the project brings the script of the original.
    return entry === file && sources.every((source) => changed(source) < compiled);
  } catch {
    return false;
  }
}

/** Without this, each module would see the script's place as its own. */
const ownPlaces = {
  name: "own-places",
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.[cm]?[jt]s$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      const meta = { dirname: dirname(path), filename: path, url: pathToFileURL(path).href };
      const places = { __dirname: meta.dirname, __filename: path, "import.meta": meta };
      const own = Object.entries(places)
        .filter(([name]) => text.includes(name) && !new RegExp(`(const|let|var) ${name}\\b`).test(text))
        .map(([name, value]) => `const ${name.replace(".", "_")} = ${JSON.stringify(value)};`);
      return {
        contents: own.join("") + text.replace(/^\uFEFF?(#!.*)?/, ""),
        loader: path.endsWith("ts") ? "ts" : "js",
      };
    }),
};

exports.compile = async (file, script) => {
  const list = `${script}.sources.json`;
  if (isUpToDate(file, script, list)) return;
  const started = new Date();
  const { outputFiles, metafile } = await require("esbuild").build({
    ...{ entryPoints: [file], outfile: script, write: false, metafile: true, absWorkingDir: "/" },
    ...{
      bundle: true,
      packages: "external",
      format: script.endsWith(".mjs") ? "esm" : "cjs",
      platform: "node",
      target: "node20",
    },
    ...{ sourcemap: "inline", sourcesContent: false, logLevel: "silent", plugins: [ownPlaces] },
    define: { "import.meta": "import_meta" },
  });
  mkdirSync(dirname(script), { recursive: true });
  // Another command may be loading the old ones.
  const replace = (path, content) => {
    writeFileSync(`${path}.${process.pid}`, content);
    // A source that was changed since then is newer.
    utimesSync(`${path}.${process.pid}`, started, started);
    renameSync(`${path}.${process.pid}`, path);
  };
  replace(list, JSON.stringify([file, __filename, ...Object.keys(metafile.inputs).map((input) => `/${input}`)]));
  replace(script, outputFiles[0].contents);
};
