/** Builds dist/: the CLI with its launcher, the public API with its types, and the third-party licences. */

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { constants, zstdCompressSync } from "node:zlib";
import { build } from "esbuild";
import { compiledTemplates, notices, onlyVersion, shared } from "./bundle.mjs";
import { bundleInChunks } from "./chunks.mjs";

const folder = "dist";
const api = `${folder}/api`;
const minimumNode = JSON.parse(readFileSync("package.json", "utf8")).engines.node.replace(">=", "");
const program = {
  ...shared,
  outdir: folder,
  // Node starts CommonJS faster than ES modules.
  format: "cjs",
  platform: "node",
  target: `node${minimumNode}`,
};

const protocol = "vscode-languageserver/node";

/** The manual, which only `explain` prints, and the library that only `lsp` needs are files of their own. */
const filesBeside = {
  name: "files-beside",
  setup({ onResolve }) {
    onResolve({ filter: /\/generated\/pages\.ts$/ }, () => ({
      path: "./manual.js",
      external: true,
    }));
    onResolve({ filter: new RegExp(`^${protocol}$`) }, () => ({
      path: "./protocol.js",
      external: true,
    }));
  },
};

rmSync(folder, { recursive: true, force: true });
/**
 * A command reads the first script, and another only if it imports something from it. The patterns match the files that
 * are loaded with `import()`. A file in the wrong script only costs time.
 */
const scripts = {
  program:
    /^targets\/|\/render\/pretty|^src\/cli\/(?:main|selection|commands\/build)\.|\/files\/projects\./,
  review:
    /^src\/(?:base|view|advice|review|cli\/(?:hooks|build|check|diff|commands\/(?:check|diff|fmt)))/,
  operate: /./,
};

const sources = await bundleInChunks({
  ...program,
  entry: "src/cli/main.ts",
  scripts,
  // Short names save a tenth of each `check`. After a crash, src/base/host/stack.ts finds the source's in the map.
  // The wheel has no map, so it keeps them.
  minify: !process.argv.includes("--keep-names"),
  sourcesContent: false,
  plugins: [filesBeside, compiledTemplates, onlyVersion],
});
for (const name of Object.keys(scripts)) compress(`${folder}/${name}.js.map`);
const beside = await build({
  ...program,
  entryPoints: { manual: "src/cli/generated/pages.ts", protocol },
});
const text = Buffer.concat(
  Object.keys(scripts).map((name) => readFileSync(`${folder}/${name}.js`)),
);
await build({
  ...program,
  entryPoints: { milvusc: "src/cli/start.ts" },
  define: {
    minimumNode,
    scriptNames: JSON.stringify(Object.keys(scripts)),
    programHash: `"${createHash("sha256").update(text).digest("hex")}"`,
    commandNames: JSON.stringify(
      readdirSync("src/cli/commands").map((file) => basename(file, ".ts")),
    ),
  },
});
chmodSync(`${folder}/milvusc.js`, 0o755);
writeFileSync(`${folder}/package.json`, '{ "type": "commonjs" }\n');
writeFileSync(
  `${folder}/THIRD-PARTY-NOTICES.txt`,
  notices([...sources, ...Object.keys(beside.metafile.inputs)]),
);

await build({
  ...shared,
  entryPoints: ["src/index.ts"],
  outdir: api,
  plugins: [compiledTemplates, onlyVersion],
  format: "esm",
  // Makes the build fail if the API imports a Node built-in.
  platform: "browser",
  target: "es2025",
});
writeFileSync(`${api}/package.json`, '{ "type": "module" }\n');
const types = `${folder}/types`;
execFileSync(process.execPath, ["node_modules/typescript/bin/tsc", "-p", "scripts/types.json"]);
writeTypes(`${types}/src/index.d.ts`);
rmSync(types, { recursive: true });

/** The maps are a third of the package, and only a crash reads them. The highest level would slow the build. */
function compress(file) {
  const params = { [constants.ZSTD_c_compressionLevel]: 17 };
  writeFileSync(`${file}.zst`, zstdCompressSync(readFileSync(file), { params }));
  rmSync(file);
}

/** Copies a .d.ts file and its imports. The remaining .d.ts files need library types that users do not have. */
function writeTypes(file, written = new Set()) {
  if (written.has(file)) return;
  written.add(file);
  const text = readFileSync(file, "utf8");
  const copy = join(api, relative(`${types}/src`, file));
  mkdirSync(dirname(copy), { recursive: true });
  writeFileSync(copy, text.replace(/(?<=from "\..+)\.ts(?=")/g, ".js"));
  for (const [, name] of text.matchAll(/from "(\..+)\.ts"/g))
    writeTypes(join(dirname(file), `${name}.d.ts`), written);
}
