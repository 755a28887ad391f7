/**
 * Measures that hooks and fixes cost what the change warrants, however many other deployments there are:
 * `node bench/many-deployments.mjs [OTHER/dist/milvusc.js]`. A figure is the median CPU time, with that of Git.
 */
import { appendFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { composeOf, count, describeMachine, median, repeat, verdict } from "./lib.mjs";
import { cpuTime, git, root, write } from "./repositories.mjs";

const values = (team) => `image: { all: { tag: v2.6.27 } }
pulsarv3: { enabled: false }
woodpecker: { enabled: true }
minio: { bucketName: team${team} }
queryNode: { replicas: 2 }
`;

const fluxRelease = (team) => `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus, namespace: team${team} }
spec:
  interval: 10m
  chart: { spec: { chart: milvus, version: 5.0.19, sourceRef: { kind: HelmRepository, name: zilliztech } } }
  values:
    image: { all: { tag: v2.6.27 } }
    cluster: { enabled: false }
    pulsarv3: { enabled: false }
    etcd: { replicaCount: 1 }
    minio: { mode: standalone, bucketName: team${team} }
`;

/** Returns a function that times the YAML hook for one changed file in a repository with this many releases. */
function hookAmong(releases) {
  const folder = `hook-${releases}`;
  for (let team = 0; team < releases; team += 1)
    write(`${folder}/team${team}/values.yaml`, values(team));
  const words = stageEdits(folder, ["team0/values.yaml"], "dataNode: { replicaCount: 2 }\n");
  return () => cpuTime(folder, words);
}

const hook = "check --against HEAD --tracked --related".split(" ");

/** Commits the files of a folder, and stages a further line in each of `edited`. Returns the hook's command line. */
function stageEdits(folder, edited, line) {
  git(folder, "init", "--quiet");
  git(folder, "add", "--all");
  git(folder, "commit", "--quiet", "--message", "first");
  for (const name of edited) appendFileSync(join(root, folder, name), line);
  git(folder, "add", "--all");
  return [...hook, ...edited];
}

/** Returns a function that times the YAML hook for a Compose file beside this many of the operator's resources. */
function hookBeside(resources) {
  const folder = `resources-${resources}`;
  write(`${folder}/compose.yaml`, composeOf(100));
  for (let team = 0; team < resources; team += 1)
    write(
      `${folder}/team${team}/milvus.yaml`,
      `apiVersion: milvus.io/v1beta1\nkind: Milvus\nmetadata: { name: team${team} }\nspec: { mode: cluster }\n`,
    );
  const words = stageEdits(folder, ["compose.yaml"], "\n");
  return () => cpuTime(folder, words);
}

/** Returns functions that time the YAML hook of this release and of another one, for 60 edited releases. */
function hooksForManyEdits(other) {
  const names = Array.from({ length: 60 }, (_, team) => `team${team}/release.yaml`);
  for (const [team, name] of names.entries()) write(`edits/${name}`, fluxRelease(team));
  const words = stageEdits("edits", names, "    log: { level: warn }\n");
  return [() => cpuTime("edits", words), () => cpuTime("edits", words, resolve(other))];
}

/** Returns a function that times `diff` for Helm values in which this many keys change. */
function diffOfKeys(keys) {
  for (const side of ["old", "new"])
    write(
      `keys-${keys}/${side}.yaml`,
      `${values(0)}annotations:\n${repeat(keys, (key) => `  example.com/k${key}: ${side}\n`)}`,
    );
  return () => cpuTime(`keys-${keys}`, ["diff", "old.yaml", "new.yaml", "--chart", "5.0.19"]);
}

const fix = (folder) => cpuTime(folder, ["check", ".", "--fix-yaml", "--unsafe-fixes"]);

function fixOneFile() {
  write("one/all.yaml", repeat(30, fluxRelease));
  return fix("one");
}

function fixSeparateFiles() {
  for (let team = 0; team < 30; team += 1) write(`many/${team}/release.yaml`, fluxRelease(team));
  return fix("many");
}

function compare(title, measure, measureYardstick, limit) {
  // The first round fills the code cache.
  const rounds = Array.from({ length: count("runs", 5) + 1 }, () => [
    measure(),
    measureYardstick(),
  ]).slice(1);
  const time = Math.round(median(rounds.map(([own]) => own)));
  const ratio = median(rounds.map(([own, yardstick]) => own / yardstick));
  process.stdout.write(
    `${title}: CPU ${time} ms, ${ratio.toFixed(2)} times, ${verdict(ratio, limit)}\n`,
  );
}

try {
  process.stdout.write(`${describeMachine()}\n`);
  compare("the YAML hook beside 39 other releases, against alone", hookAmong(40), hookAmong(1), 2);
  compare("the YAML hook beside 80 of the operator's resources", hookBeside(80), hookBeside(0), 2);
  const [other] = process.argv.slice(2).filter((word) => word.endsWith(".js"));
  if (other)
    compare(
      "the YAML hook for 60 edits, against the other release",
      ...hooksForManyEdits(other),
      1,
    );
  compare("diff of 2,000 changed keys, against 200", diffOfKeys(2000), diffOfKeys(200), 12);
  compare("fixing 30 releases in one file, against 30 files", fixOneFile, fixSeparateFiles, 1.5);
} finally {
  rmSync(root, { recursive: true });
}
