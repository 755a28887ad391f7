/** Builds the playground in the given folder, for scripts/site.mjs. Targets are loaded on demand. */
import { copyFileSync, writeFileSync } from "node:fs";
import { build } from "esbuild";
import { compiledTemplates, notices, onlyVersion, shared } from "./bundle.mjs";

/** Loads some scripts, the table of charts and the dictionary when a program first needs them: see worker.ts. */
const lateModules = {
  name: "late-modules",
  setup({ onLoad }) {
    const defer = (filter, ...names) =>
      onLoad({ filter }, ({ path, suffix }) => {
        if (suffix === "?late") return undefined;
        const stubs = names.map(
          (name) => `const late_${name} = (...words) => load().${name}(...words);
            export { late_${name} as ${name} };`,
        );
        const contents = `let loaded;
          function load() {
            if (loaded) return loaded;
            throw import(${JSON.stringify(`${path}?late`)}).then((module) => { loaded = module; });
          }
          ${stubs.join("\n")}`;
        return { contents };
      });
    defer(/\/standby\.py\.ejs$/, "default");
    defer(/\/charts\/texts\.ts$/, "getReleasesText", "getSectionTexts");
    defer(/\/catalog\/board\.ts$/, "boardFor");
    defer(/\/scripts\/backup\/folder\.ts$/, "folderBackupScript");
    defer(
      /\/bind\/unknown-names\.ts$/,
      "reportUnknown",
      "reportBlock",
      "reportUnknownTarget",
      "intendedName",
      "reportSection",
    );
    defer(/\/bind\/reports\.ts$/, "reportWrongValue", "reportUpperCase", "reportWrongArguments");
    defer(/\/advice\/adviser\.ts$/, "translate", "nearestWord", "adviseOnArguments", "review");
  },
};

/**
 * Leaves out the parts of the API that compare, import, lint or print. The worker never calls them, but they would
 * split its first load into more files, and keep unused code in those.
 */
const onlyCompiler = {
  name: "only-compiler",
  setup({ onResolve }) {
    // The readers of Helm and the operator stay, because they check own values.
    const filter =
      /\/(?:changes|import|importers|doctor|lint|render|readers\/(?:compose|k8s))\/|\/(?:platform|k8s|operator)\.ts$/;
    const registry = /(?:index|targets)\.ts$/;
    onResolve({ filter }, ({ kind, importer }) =>
      kind === "dynamic-import" && registry.test(importer) ? { external: true } : undefined,
    );
  },
};

/** Pasted YAML has a bundle of its own. Sharing code with it would split the first load into many small files. */
const separateYaml = {
  name: "separate-yaml",
  setup({ onResolve }) {
    onResolve({ filter: /\/editor\/pasted\.ts$/ }, () => ({
      path: "./pasted.js",
      external: true,
    }));
  },
};

const [folder] = process.argv.slice(2);
const page = {
  ...shared,
  outdir: folder,
  format: "esm",
  platform: "browser",
  target: "es2025",
  charset: "utf8",
};
const plugins = [compiledTemplates, onlyVersion];
const { metafile } = await build({
  ...page,
  entryPoints: ["playground/main.ts", "playground/worker.ts", "playground/style.css"],
  splitting: true,
  plugins: [separateYaml, onlyCompiler, lateModules, ...plugins],
});
const pasted = await build({
  ...page,
  entryPoints: ["src/editor/pasted.ts"],
  plugins: plugins,
});
copyFileSync("playground/index.html", `${folder}/index.html`);
writeFileSync(
  `${folder}/THIRD-PARTY-NOTICES.txt`,
  notices(Object.keys({ ...metafile.inputs, ...pasted.metafile.inputs })),
);
