/** The scenarios of other tests, each reduced to its inputs and to a verdict: codes, ranks and exit codes. */

import { readFileSync } from "node:fs";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { fileRules, rulesWithYaml as rules } from "../../../src/advice/yaml-rules/index.ts";
import { starter } from "../../../src/cli/starters.ts";
import { changeKinds } from "../../../src/review/changes/compare.ts";
import { casesOf } from "../../advice/rules/cases.ts";
import { down } from "../../operate/apply/refusals/example.ts";
import { program, World } from "../../operate/apply/world.ts";
import { examine, listing, summary } from "../../operate/doctor/cluster.ts";
import { savedNames, savedText } from "../../operate/doctor/support.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { rankedEdits } from "../changes/ranked-edits.ts";
import { type Input, isProgram } from "./table.ts";

export interface Scenario {
  readonly title: string;
  readonly inputs: readonly Input[];
  run(...inputs: Input[]): Promise<readonly string[]>;
}

const nameOf = ({ text }) => (isProgram(text) ? "cluster.mvs" : "compose.yaml");
const targetWords = ({ target }) => (target ? ["--target", target] : []);
const hostWith = (input) =>
  createMemoryHost({ files: { ...input.files, [nameOf(input)]: input.text } });

function verdictOf({ exit, output, errors }) {
  const marks =
    /^\w+\[[\w-]+\]|^ *code: .*|(?<=\(Compose\): .*)(?:new cluster|start on existing data)$/gm;
  return [`exit ${exit}`, ...((output + errors).match(marks) ?? []).map((mark) => mark.trim())];
}

function command(name, ...options) {
  return async (input) =>
    verdictOf(
      await milvuscOn(hostWith(input), [name, nameOf(input), ...targetWords(input), ...options]),
    );
}

async function diff(before, after) {
  const files = Object.entries({ old: before, new: after }).flatMap(([side, input]) =>
    Object.entries(hostWith(input).files()).map(([name, text]) => [`${side}/shop/${name}`, text]),
  );
  const { exit, output } = await milvuscOn(createMemoryHost({ files: Object.fromEntries(files) }), [
    ...["diff", `old/shop/${nameOf(before)}`, `new/shop/${nameOf(after)}`],
    ...["--fail-on=data", "--format=json", ...targetWords(after)],
  ]);
  const changes =
    JSON.parse(output || "{}").differences?.flatMap((difference) => difference.changes) ?? [];
  return [`exit ${exit}`, ...changes.map(({ rank, code }) => `${rank} ${code}`)];
}

/** Builds twice, and deletes these files in between. */
function rebuild(...deleted) {
  return async (before, after = before) => {
    const words = ["build", "cluster.mvs", "--out=out", ...targetWords(after)];
    const { files } = await milvuscOn(hostWith(before), words);
    const kept = Object.entries(files).filter(([name]) => !deleted.includes(name));

    const ran = await milvuscOn(hostWith({ ...after, files: Object.fromEntries(kept) }), words);
    const offersMove = /milvusc apply [^`\n]*--move/.test(ran.errors);
    return [...verdictOf(ran), ...(offersMove ? ["offers a move"] : [])];
  };
}

const ofRules = rules.flatMap((rule) =>
  casesOf(rule).wrong.map((text, index) => ({
    title: `check ${index === 0 ? "example" : "case"} ${rule.code}: ${text.replace(/etcd, minio|minio\./g, "")}`,
    inputs: [{ text }],
    run: command("check"),
  })),
);

const yamlCases = Object.values(import.meta.glob("../../advice/rules/yaml-*.ts", { eager: true }));
const ofYamlRules = [...rules, ...fileRules]
  .filter(({ yaml }) => yaml.via !== "never")
  .flatMap(({ code, yaml }) =>
    [yaml.examples.wrong, ...yamlCases.flatMap(({ wrong }) => wrong[code] ?? [])]
      .filter((example) => typeof example !== "string")
      .map((example) => ({
        title: `check yaml ${code}: ${JSON.stringify(example)}`,
        inputs: [{ text: yamlOf(example) }],
        run: command("check"),
      })),
  );

const ofChanges = changeKinds.flatMap(({ code, example: { before, after, target } }) => {
  const title = `${code}: ${before} ${after}`;
  if (!before.includes(" < "))
    return { title: `diff ${title}`, inputs: [{ text: before }, { text: after }], run: diff };

  const inputs = [before, after].map((text) => ({
    text: text.replace(/^(?!cluster)/, "cluster a "),
    target,
  }));
  return [
    { title: `diff ${title}`, inputs, run: diff },
    { title: `build ${title}`, inputs, run: rebuild() },
  ];
});

const ofEdits = rankedEdits
  .filter(({ before, after }) => /minio|disk/.test(before + after))
  .map(({ before, after }) => ({
    title: `diff edit ${before} ${after}`,
    inputs: [{ text: before }, { text: after }],
    run: diff,
  }));

const ofFiles = [
  "careful",
  "getting-started",
  "lost-metadata",
  "version-3-in-folders",
  "with-application",
].flatMap((name) => {
  const text = readFileSync(`fixtures/hand-written/${name}/compose.yaml`, "utf8");
  const moved = text.replace("/minio:/", "/other:/");
  return [
    { title: `check file ${name}`, inputs: [{ text }], run: command("check") },
    { title: `import file ${name}`, inputs: [{ text }], run: command("import", "--in-place") },
    { title: `diff file ${name}`, inputs: [{ text }, { text: moved }], run: diff },
  ];
});

const ofStarters = ["development", "production"].flatMap((environment) =>
  ["compose.yaml", "data-check.yaml"].map((file) => ({
    title: `build starter for ${environment} without ${file}`,
    inputs: [
      {
        text: starter("standalone", "compose", "shop", environment).replace(
          /^ *(?:\/\/|out ).*\n/gm,
          "",
        ),
        target: "compose",
      },
    ],
    run: rebuild(`out/${file}`),
  })),
);

const ofDoctor = savedNames.map((name) => ({
  title: `doctor ${name}`,
  inputs: [{ text: savedText(name) }],
  run: async ({ text }) =>
    verdictOf(
      await milvuscOn(createMemoryHost({ files: { "seen.json": text } }), [
        "doctor",
        "--from=seen.json",
      ]),
    ),
}));

/** Saved observations do not show what the doctor would have looked at. */
const ofLostObjects = {
  title: "doctor missing-objects, collected anew",
  inputs: [{ text: "milvusdb/minio:latest" }],
  run: async ({ text }) => {
    const change = ([, store]) => {
      store.Config.Image = text;
      store.Config.Labels["com.docker.compose.service"] = "objects";
    };
    return [summary(await examine({ change, answers: { "/insert_log": listing() } }))];
  },
};

const installed = new Map();

/** Applies a program, lets something happen, and plans the next program in a checkout without earlier output. */
function life(title, happen, next, first = program("compose")) {
  const run = async (before, after) => {
    if (!installed.has(before.text)) {
      const world = new World(before.text);
      installed.set(before.text, { world, verdict: verdictOf(await world.apply()) });
    }
    const { world: original, verdict } = installed.get(before.text);
    const world = original.copy();
    const between = (await happen(world)) ?? [];

    world.clone(after.text);
    const last = verdictOf(await world.apply(["--dry-run"]));
    return [...verdict.map((mark) => `first ${mark}`), ...between, ...last];
  };
  return { title: `life: ${title}`, inputs: [{ text: first }, { text: next }], run };
}

function downWithVolumes(world) {
  down(world);
  for (const name of world.docker.volumes.keys())
    if (name.startsWith("shop_")) world.docker.volumes.delete(name);
}

async function destroy(world) {
  const ended = await world.destroy(["--yes", "--cluster=shop"]);
  const folders = ended.said.match(/(?<=rm -rf ).*/) ?? [];
  return [...verdictOf(ended), ...folders].map((mark) => `destroy ${mark}`);
}

const older = program("compose", "", { version: "2.5.27" });
const elsewhere = program("compose", "", { block: 'data all "/srv"' });
const withoutDisk = program("compose", "storage etcd { disk off }");

const lives = [
  life("nothing changes", () => {}, program("compose")),
  life("other folders", () => {}, elsewhere),
  life("other folders after down -v", downWithVolumes, elsewhere),
  life("an older Milvus after down -v", downWithVolumes, older),
  life("an older Milvus after destroy", destroy, older),
  life(
    "another project",
    down,
    program("compose", "", { block: "project other", version: "2.5.27" }),
  ),
  life("destroy with disk off", destroy, withoutDisk, withoutDisk),
];

export const scenarios: readonly Scenario[] = [
  ofRules,
  ofYamlRules,
  ofChanges,
  ofEdits,
  ofFiles,
  ofStarters,
  ofDoctor,
  ofLostObjects,
  lives,
].flat();
