/**
 * Measures that hooks and fixes cost what the change warrants, however many other deployments there are:
 * `node bench/many-deployments.mjs`. A figure is the median CPU time, with that of Git.
 */
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { count, describeMachine, median, repeat, verdict } from "./lib.mjs";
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
  git(folder, "init", "--quiet");
  git(folder, "add", "--all");
  git(folder, "commit", "--quiet", "--message", "first");
  appendFileSync(join(root, folder, "team0/values.yaml"), "dataNode: { replicaCount: 2 }\n");
  git(folder, "add", "--all");
  return () =>
    cpuTime(folder, "check --against HEAD --tracked --related team0/values.yaml".split(" "));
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
  compare("fixing 30 releases in one file, against 30 files", fixOneFile, fixSeparateFiles, 1.5);
} finally {
  rmSync(root, { recursive: true });
}
