/**
 * Bundles a program into a few scripts, so that each command only reads and compiles the code that it imports.
 *
 * esbuild first splits the program into several hundred chunks, at each `import()`. As separate files, each would cost a
 * read and a code cache. So a second run joins them into scripts, as CommonJS modules. V8 skips the body of a module
 * until something requires it.
 */
import { basename } from "node:path";
import { build } from "esbuild";

/**
 * Writes the scripts, and returns the source files in them. `scripts` maps each name to a pattern. A script gets the
 * chunks that its matching entry points need and that no earlier script has. The first script starts the program.
 */
export async function bundleInChunks({ entry, scripts, plugins, ...options }) {
  const { outputFiles, metafile } = await build({
    ...options,
    entryPoints: { entry },
    plugins,
    format: "esm",
    splitting: true,
    // The names that chunks export stay as this run leaves them. `withRequire` needs the usual layout.
    minify: false,
    minifyIdentifiers: options.minify,
    sourcemap: "inline",
    write: false,
  });
  const chunks = new Map(outputFiles.map((file) => [basename(file.path), file]));
  const homes = assignChunks(metafile.outputs, scripts);

  const join = (name, index) =>
    build({
      ...options,
      stdin: { contents: listChunks(name, homes) + (index === 0 ? 'require("./entry.js");' : "") },
      outdir: undefined,
      outfile: `${options.outdir}/${name}.js`,
      plugins: [asCommonJs(name, chunks, homes)],
      // src/cli/start.ts runs the files as plain scripts, whose top-level names would be slow globals.
      banner: { js: '((module) => {"use strict";' },
      footer: { js: "})(module);" },
      supported: { "dynamic-import": false },
      minifySyntax: true,
      minifyWhitespace: true,
      lineLimit: 200,
      sourcemap: "external",
    });
  await Promise.all(Object.keys(scripts).map(join));
  return Object.keys(metafile.inputs);
}

/** Returns the name of each chunk's script. */
function assignChunks(outputs, scripts) {
  const homes = new Map();
  const add = (path, script) => {
    if (homes.has(basename(path))) return;
    homes.set(basename(path), script);
    for (const { path: imported, kind, external } of outputs[path].imports)
      if (kind === "import-statement" && !external) add(imported, script);
  };

  for (const [script, pattern] of Object.entries(scripts))
    for (const [path, { entryPoint }] of Object.entries(outputs))
      if (entryPoint !== undefined && pattern.test(entryPoint)) add(path, script);
  return homes;
}

function chunksOf(script, homes) {
  return [...homes.keys()].filter((chunk) => homes.get(chunk) === script);
}

/** Returns a module through which the other scripts load this script's chunks, by their position. */
function listChunks(script, homes) {
  const loaders = chunksOf(script, homes).map((chunk) => `() => require("./${chunk}")`);
  return `module.exports = [${loaders.join(", ")}];\n`;
}

function asCommonJs(script, chunks, homes) {
  const redirect = (call, chunk) => {
    const home = homes.get(chunk) ?? script;
    if (home === script) return call;
    return `require("./${home}.js")[${chunksOf(home, homes).indexOf(chunk)}]()`;
  };

  return {
    name: "as-commonjs",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^\.\// }, ({ path }) => {
        const chunk = chunks.get(basename(path));
        return chunk ? { path: chunk.path } : { external: true };
      });
      onLoad({ filter: /./ }, ({ path }) => {
        const text = withRequire(chunks.get(basename(path)).text);
        return { contents: text.replace(/\brequire\("\.\/([^"]+)"\)/g, redirect) };
      });
    },
  };
}

/**
 * Rewrites a chunk's imports and exports, and keeps its lines for the source map. esbuild's own conversion would call a
 * getter for each use of an imported name. Copies of the values are enough, because no module reassigns an export.
 * An import without names is dropped, because no module exists for its side effects.
 */
function withRequire(text) {
  return text
    .replace(
      /^import (\{[^}]*\}) from ("[^"]+");$/gm,
      (_, names, path) => `const ${names.replaceAll(" as ", ": ")} = require(${path});`,
    )
    .replace(/^import "[^"]+";$/gm, "")
    .replace(/\bimport\(("\.\/[^"]+")\)/g, "Promise.resolve().then(() => require($1))")
    .replace(
      /^export (\{[^}]*\});$/m,
      (_, names) => `module.exports = ${names.replace(/([\w$]+) as ([\w$]+)/g, "$2: $1")};`,
    );
}
