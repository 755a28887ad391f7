/** How the offline tests run: `npm test` in the default mode, and `npm run test:all` in the mode `all`. */
import { fileURLToPath } from "node:url";

/** Sweeps over all words, edits or releases, and tests that start shells or Git. Only `npm run test:all` has them. */
const slow = [
  "api",
  "catalog/upstream",
  "changes/{agreement,alarms,edits,files,hand-written,manual-steps,migration,one-way-in,ranks,sharing}",
  "cli/{action,explain-examples,folder-backup*,interrupted,start}",
  "compat/rebuild",
  "diagnostics/{planted-secrets,shown}",
  "docs/recipe*",
  "doctor/{collect,remedies}",
  "emit/drill",
  "equivalence/broken",
  "faults/faults",
  "guard/{application,lost-output,plain-diff}",
  "import/{accounts,adoption,compose,kubernetes,limits,refusals}",
  "lint/{names,program,refused,values}",
  "package",
  "operations/**/*",
  "properties/{fixes,upgrades}",
  "read/{emitted,layout}",
  "repository/*",
  "rules/{advice,alone,installers,output}",
  "syntax/limits",
  "targets/{backup,charts,data-check,groups,retention,standby*}",
  "targets/compose/{check-file,machine}",
  "targets/effects/law",
  "targets/k8s/{access,neighbours}",
  "targets/own-values/{commands,effects,imported}",
  "targets/vocabulary/walk",
].map((name) => `${name}.test.ts`);

const needOtherPrograms = ["**/oracles/**", "**/live/**"];

// These tests are offline. With this variable, each Node that they start would first read all certificates.
delete process.env.NODE_EXTRA_CA_CERTS;

function tierOf(mode) {
  const { ONLY_SLOW } = process.env;
  if (mode !== "all") return { exclude: [...needOtherPrograms, ...slow], env: { SAMPLE: "1" } };
  // CI has run all other files with `RUNS=1 npm test`.
  if (ONLY_SLOW) return { include: slow };
  return { exclude: needOtherPrograms };
}

// biome-ignore lint/style/noDefaultExport: the test runner needs one
export default ({ mode }) => ({
  resolve: {
    // The build of yaml that the bundles contain. Its build for Node reads the environment for each token.
    alias: {
      yaml: fileURLToPath(new URL("../node_modules/yaml/browser/index.js", import.meta.url)),
    },
  },
  test: {
    dir: "test",
    ...tierOf(mode),
    // With UPDATE=1, some tests only write their golden.
    expect: { requireAssertions: process.env.UPDATE !== "1" },
    // Each worker loads the compiler once.
    isolate: false,
    maxWorkers: 2,
    // Most objects of a compilation die young. With V8's default of 16 MB, a tenth of the time goes to copying them.
    execArgv: ["--max-semi-space-size=64"],
    testTimeout: 60_000,
    // Keeps the transformed source in node_modules/, so that a second run starts at once.
    experimental: { fsModuleCache: true },
  },
});
