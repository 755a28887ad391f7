/**
 * A bare `npx vitest` runs all offline tests. `--mode` chooses another set: `quick` and `slow` are its two halves, and
 * `oracles` and `live` need other programs. `goldens` is the part of `slow` that writes goldens.
 */
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { BaseSequencer } from "vitest/node";

/** Sweeps over all words, edits or releases, and tests that start shells or Git. `npm test` leaves them out. */
const slow = [
  "advice/faults/faults",
  "advice/guesses/values",
  "advice/properties/{advice-laws,fixes,verdicts}",
  "advice/rules/{advice,alone,installers,output,pasted,production-patch}",
  "advice/survival/goal",
  "cli/secrets/*",
  "catalog/{corrections,upstream}",
  "cli/shown",
  "cli/{action,explain-examples,folder-backup,init-engine,interrupted,line-breaks,links}",
  "cli/{selection,start,unknown-releases}",
  "cli/guards/commands",
  "cli/wording/*",
  "compat/{moved-data,rebuild,update-diff}",
  "compiler/bind/{inherited-fixes,repeated-fixes}",
  "compiler/passes/conditions/*",
  "compiler/passes/networks/reach",
  "compiler/properties/{sizes,templates}",
  "compiler/syntax/limits",
  "docs/{recipe-messages,recipes}",
  "editor/api",
  "operate/apply/{apply,destroy,planted-secrets,procedures,properties,record,revert,summary}",
  "operate/apply/decisions/store-restarts",
  "operate/apply/lifetime/{on-compose,on-helm,passwords}",
  "operate/apply/refusals/refusals",
  "operate/apply/secrets/{secrets,upkeep}",
  "operate/cluster/agreement",
  "operate/doctor/{collect,remedies,timeouts}",
  "operate/procedures/**/*",
  "operate/scripts/**/*",
  "project/{checkout,gate,package,workflows}",
  "review/changes/{agreement,alarms,canonical,edits,files,hand-written,manual-steps,migration}",
  "review/changes/{one-way-in,ranks,searches,sharing}",
  "review/fix/{command,kubernetes,programs}",
  "review/guard/{application,lost-output,merge-conflict,merged-project,plain-diff}",
  "review/import/{accounts,adoption,checkouts,compose,in-place,kubernetes,left-behind,limits}",
  "review/import/refusals",
  "review/lint/{names,program,refused,values}",
  "review/merged/sweep",
  "review/properties/{changes,growth,names-and-order,own-values}",
  "review/repository/*",
  "review/twins/*",
  "targets/{backup,charts,data-check,groups,retention,standby,standby-script}",
  "targets/compose/{check-file,machine}",
  "targets/effects/property",
  "targets/equivalence/broken",
  "targets/k8s/{access,neighbours}",
  "targets/own-values/{commands,effects,imported,passwords}",
  "targets/passes/property",
  "targets/shared/drill",
  "targets/vocabulary/walk",
  "view/{emitted,layout}",
].map((name) => `${name}.test.ts`);

/** The slow tests that write goldens with `UPDATE=1`. `npm run goldens` runs them after the quick ones. */
const slowGoldens = [
  "advice/guesses/values",
  "advice/rules/{alone,installers}",
  "advice/survival/goal",
  "compiler/passes/conditions/*",
  "operate/apply/{destroy,procedures}",
  "operate/apply/refusals/refusals",
  "operate/apply/secrets/{secrets,upkeep}",
  "operate/procedures/docker/{moves,upgrades}",
  "operate/scripts/{rolling,script}",
  "operate/scripts/docker/switch",
  "review/changes/{edits,hand-written,migration,sharing}",
  "review/fix/{command,kubernetes,programs}",
  "review/guard/lost-output",
  "review/import/{checkouts,compose,in-place,kubernetes,limits,refusals}",
  "review/lint/refused",
  "review/repository/{git,hook-ranges,indirect,render,repository}",
  "targets/standby",
  "targets/own-values/passwords",
].map((name) => `${name}.test.ts`);

const needOtherPrograms = ["oracles/**", "live/**"];

// With UPDATE=1, some tests only write their golden.
const expect = { requireAssertions: process.env.UPDATE !== "1" };

const longest = /\/lifetime\/on-|\/oracles\/(?:pre-commit|action|site|apply\/kubernetes)\./;

/** Without a cache, Vitest starts small files last. The longest tests are in such files, and would leave a worker idle. */
class LongestFirst extends BaseSequencer {
  async sort(files) {
    const isLongest = ({ moduleId }) => longest.test(moduleId);
    return (await super.sort(files)).sort((one, other) => isLongest(other) - isLongest(one));
  }
}

function offline(selection, nodeOptions = []) {
  // With this variable, each Node that a test starts would first read all certificates.
  delete process.env.NODE_EXTRA_CA_CERTS;

  // Each worker loads the compiler once.
  return configure({ dir: "test", isolate: false, ...selection }, nodeOptions);
}

function configure({ reporters = ["default"], ...selection }, nodeOptions = []) {
  return {
    resolve: {
      // The build of yaml that the bundles contain. Its build for Node reads the environment for each token.
      alias: {
        yaml: fileURLToPath(new URL("node_modules/yaml/browser/index.js", import.meta.url)),
      },
    },
    test: {
      testTimeout: 60_000,
      ...selection,
      reporters: process.env.MILVUSC_TIMES ? [...reporters, "./test/support/times.ts"] : reporters,
      expect,
      update: process.env.UPDATE === "1",
      coverage: {
        include: ["{src,grammar,targets}/**/*.ts"],
        exclude: ["**/generated/**"],
        reporter: ["html", "json", "json-summary"],
        reportOnFailure: true,
      },
      // By default, Vitest leaves one core free.
      maxWorkers: availableParallelism(),
      sequence: { sequencer: LongestFirst },
      // Most objects of a compilation die young. With V8's default of 16 MB, a tenth of the time goes to copying them.
      execArgv: ["--max-semi-space-size=128", ...nodeOptions],
      // Otherwise, each use of a library goes through a proxy.
      deps: { interopDefault: false },
      // Keeps the transformed source in node_modules/, so that a second run starts at once.
      fsModuleCache: true,
    },
  };
}

// biome-ignore lint/style/noDefaultExport: the test runner needs one
export default ({ mode }) => {
  switch (mode) {
    case "quick":
      // These tests run much code a few times each, so V8's optimizer costs more than it saves.
      return offline({ exclude: [...needOtherPrograms, ...slow], env: { SAMPLE: "1" } }, [
        "--no-opt",
      ]);
    case "slow":
      return offline({ include: slow });
    case "goldens":
      return offline({ include: slowGoldens });
    case "oracles":
      return configure({ dir: "test/oracles", reporters: ["default", "./test/oracles/table.ts"] });
    case "live":
      return configure({
        dir: "test/live",
        fileParallelism: false,
        testTimeout: 20 * 60_000,
        hookTimeout: 10 * 60_000,
      });
    default:
      return offline({ exclude: needOtherPrograms });
  }
};
