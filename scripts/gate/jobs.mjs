/** The jobs of the gate: each live test, and each oracle or part of one that `.ci/run` leaves out. */

import { readdirSync } from "node:fs";
import { listOracles } from "../parts.mjs";

/** The README, and then the longest journeys, so that no lane is left alone with one of them at the end. */
const firstJourneys = [
  "readme",
  "helm",
  "k8s",
  "scripts",
  "data-check",
  "kubernetes-moves",
  "backups",
  "compose",
  "prod",
  "secure",
  "tutorial",
];

/** `.ci/run` starts these files, but lacks the chart or the operator's definition for the tests with such names. */
const partsOutsideCi = {
  // Vitest joins the parts of a name with " > " to select a test, and with a space in its report.
  "apply/guest": "^apply (?:> )?helm ",
  "apply/kubernetes": "^helm ",
  "check/refusals": "operator",
  "first-steps": "^helm ",
  "import/adoption": "^helm ",
  passes: "^helm ",
  "survival/scheduler": "^helm ",
};

/** The groups of `.ci/install-tools` that an oracle needs, besides those of CI. */
const toolsOfOracles = {
  alerts: ["prometheus"],
  "editors/neovim": ["editors"],
  "editors/vscode": ["editors"],
  faiss: ["faiss"],
  monitoring: ["prometheus"],
  "tree-sitter": ["tree-sitter"],
};

/** As in `.ci/run`. A random sequence gets four commands, each of which takes a minute or more on a node. */
const sample = { SAMPLE: "1", MILVUSC_COUNT: "20", MILVUSC_PAIRS: "1", LENGTHS: "4" };

function filesIn(mode) {
  return readdirSync(`test/${mode}`, { recursive: true })
    .filter((path) => path.endsWith(".test.ts"))
    .map((path) => path.replace(".test.ts", ""))
    .sort();
}

function jobOf(mode, file, more = {}) {
  return { name: `${mode}/${file}`, mode, file: `test/${mode}/${file}.test.ts`, ...more };
}

function liveJobs(series, defaultSeries) {
  // The client of 2.6 also serves 3.0. Some journeys need 2.6, and take it beside an older series.
  const clientOf = (name) => `pymilvus-${name.replace("3.0", "2.6")}`;
  const { MILVUSC_LAST_RELEASE = `${process.env.MILVUSC_TOOLS}/last-release/dist/milvusc.js` } =
    process.env;
  const others = filesIn("live").filter((file) => !["images", ...firstJourneys].includes(file));

  return [...firstJourneys, ...others].map((file) => {
    const tools = [clientOf(series)];
    if (file !== "readme") tools.push(clientOf(defaultSeries));
    if (file === "clients") tools.push("clients");
    if (file === "helm" || file === "gitops") tools.push("ci");
    if (["compose", "k8s", "helm", "prod"].includes(file) && !process.env.MILVUSC_LAST_RELEASE)
      tools.push("last-release");
    return jobOf("live", file, { tools, variables: { MILVUSC_LAST_RELEASE } });
  });
}

function oracleJobs() {
  const inCi = listOracles("all").map((path) => path.replace(/^test\/oracles\/|\.test\.ts$/g, ""));
  // Their MILVUSC_LAST_RELEASE would be release 0.10.
  const common = { ...sample, MILVUSC_LAST_RELEASE: undefined };

  function oracle(file, more) {
    const groups = toolsOfOracles[file] ?? [];
    // Their Python and their Node must come first.
    const folders = groups.map((group) => `${process.env.MILVUSC_TOOLS}/${group}/bin`);
    const variables = { ...common, PATH: [...folders, process.env.PATH].join(":") };
    return jobOf("oracles", file, { variables, tools: ["ci", ...groups], ...more });
  }

  const sequences = ["compose", "k8s", "helm"].map((target) =>
    oracle("lifetime/lifetime", {
      name: `oracles/lifetime/${target}`,
      only: `^lifetime-${target} `,
    }),
  );
  const whole = filesIn("oracles").filter((file) => ![...inCi, "lifetime/lifetime"].includes(file));
  const parts = Object.entries(partsOutsideCi).map(([file, only]) => oracle(file, { only }));
  // A sample leaves this test out.
  const plainHook = oracle("pre-commit", {
    only: "works without pre-commit",
    variables: { SAMPLE: undefined },
  });
  return [...whole.map((file) => oracle(file)), ...parts, plainHook, ...sequences];
}

export function listJobs(series, defaultSeries) {
  return [...liveJobs(series, defaultSeries), ...oracleJobs()];
}

/** The job that gets the images of these jobs. */
export function imageJob(jobs) {
  const journeys = jobs.filter(({ mode }) => mode === "live").map(({ name }) => name.slice(5));
  return jobOf("live", "images", { variables: { MILVUSC_JOURNEYS: journeys.join(",") } });
}
