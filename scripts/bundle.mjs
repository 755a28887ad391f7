/** Shared by all bundles: esbuild options and third-party licence notices. */
import { readdirSync, readFileSync } from "node:fs";
import ejs from "ejs";

export const shared = {
  bundle: true,
  minify: true,
  legalComments: "none",
  metafile: true,
  loader: { ".ejs": "text", ".sh": "text", ".md": "text" },
  // Use yaml's browser build: its Node build is CommonJS, which esbuild cannot tree-shake.
  alias: { yaml: "./node_modules/yaml/browser/index.js" },
};

/** Reduces package.json to `version`, the only field that the compiler reads. esbuild would bundle all of it. */
export const onlyVersion = {
  name: "only-version",
  setup({ onLoad }) {
    onLoad({ filter: /package\.json$/ }, ({ path }) => ({
      contents: JSON.stringify(JSON.parse(readFileSync(path, "utf8")), ["version"]),
      loader: "json",
    }));
  },
};

/** Precompiles the ejs templates. That saves time in each build, and a web page may forbid `eval`. */
export const compiledTemplates = {
  name: "compiled-templates",
  setup({ onLoad }) {
    // Same options as in targets/shared/template.ts.
    const options = { strict: true, _with: false, localsName: "it", compileDebug: false };
    onLoad({ filter: /\.ejs$/ }, ({ path }) => {
      const template = new ejs.Template(readFileSync(path, "utf8"), options);
      template.compile();
      return { contents: `export default (it, escapeFn) => {${template.source}}` };
    });
    onLoad({ filter: /node_modules[\\/]ejs[\\/]/ }, () => ({
      contents: "export default { compile: (fill, { escape }) => (view) => fill(view, escape) }",
    }));
  },
};

/** Returns a package's licence files. If it has none, returns the copyright comments of its bundled files. */
function readLicence(path, bundled) {
  const names = readdirSync(path).filter((file) => /^(?:licen[cs]e|notice)/i.test(file));
  if (names.length > 0)
    return names.map((file) => readFileSync(`${path}/${file}`, "utf8").trim()).join("\n\n");

  const comments = bundled
    .filter((file) => file.startsWith(`${path}/`))
    .flatMap((file) => readFileSync(file, "utf8").match(/^\/\/ Copyright .*\n(?:\/\/.*\n)*/) ?? []);
  return [...new Set(comments)]
    .join("\n")
    .replace(/^\/\/ ?/gm, "")
    .trim();
}

/** The licences of all bundled packages. Packages with the same text are listed together. */
export function notices(files) {
  const packages = files.flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []);
  const namesByText = new Map();
  for (const path of [...new Set(packages)].sort()) {
    const { name, version } = JSON.parse(readFileSync(`${path}/package.json`, "utf8"));
    const text = readLicence(path, files);
    if (text === "") throw new Error(`${name} has no licence to ship`);
    namesByText.set(text, [...(namesByText.get(text) ?? []), `${name} ${version}`]);
  }
  return [...namesByText]
    .map(([text, names]) => `milvusc contains ${names.join(", ")}:\n\n${text}\n`)
    .join(`\n${"-".repeat(80)}\n\n`);
}
