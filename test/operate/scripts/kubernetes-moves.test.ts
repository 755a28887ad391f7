/** Which changes get a script on Kubernetes, and what its plan says. The tests in kubernetes/ run the scripts. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { countDataDrives } from "../../../src/operate/jobs/kubernetes/move/buckets.ts";
import { milvusc } from "../../support/command-line.ts";
import { edited, kubernetesMoves, on, scriptedPlainly } from "./kubernetes-scripts.ts";

/** The name, and the new size and class, of each PVC that the script's plan lists. */
const plannedIn = ({ files }) =>
  [
    ...files["move.sh"].matchAll(/^# +PVC (\S+): from .* to (\S+) \((?:storage class (\w+))?/gm),
  ].map(([, name, size, storageClass = "''"]) => `${name} ${size} ${storageClass}`);

test.each([
  ["k8s", ["data-etcd 10Gi fast", "data-minio 100Gi fast", "data-standalone 50Gi fast"]],
  ["helm", ["a-milvus 50Gi fast", "a-minio 100Gi fast", "data-a-etcd 10Gi fast"]],
  ["operator", ["a-data 50Gi fast", "a-minio 100Gi fast", "data-a-etcd 10Gi fast"]],
])("%s: another class moves each PVC, before or after a build", async (target, calls) => {
  const stores = "storage rocksmq, etcd, minio";
  const [before, after] = [on(target, "", stores), on(target, "storage-class fast", stores)];
  const first = await scriptedPlainly(before, after);
  expect([first.exit, plannedIn(first).sort()]).toEqual([1, calls]);
  expect(first.files).toEqual({ ...first.old, "move.sh": expect.any(String) });

  // A build without --script still writes the files. A script must work afterwards.
  const built = await milvusc(["build"], { files: first.old });
  expect(built.exit).toBe(0);
  const second = await milvusc(["build", "--script", "move.sh"], { files: built.files });
  expect(second.exit).toBe(0);
  for (const call of calls) expect(second.files["move.sh"]).toContain(call.split(" ")[0]);
});

test("only the PVC that shrinks is moved, and keeps its class", async () => {
  const moved = await scriptedPlainly(on("k8s"), on("k8s", "", "storage minio { disk 20Gi }"));
  expect(plannedIn(moved)).toEqual(["data-minio 20Gi ''"]);
});

test.each([
  ["k8s", "etcd", "data-etcd 200Gi ''"],
  ["helm", "minio", "a-minio 200Gi ''"],
])("%s: a disk of %s that grows gets a script only on request", async (target, store, call) => {
  const moved = await scriptedPlainly(
    on(target),
    on(target, "", `storage ${store} { disk 200Gi }`),
  );
  expect([moved.exit, plannedIn(moved)]).toEqual([1, [call]]);
  expect(moved.files).toEqual({ ...moved.old, "move.sh": expect.any(String) });

  const built = await milvusc(["build"], { files: moved.old });
  expect([built.exit, built.errors]).toEqual([0, expect.not.stringContaining("move.sh")]);
});

test("the chart's MinIO changes between a Deployment and a StatefulSet", async () => {
  const programs = kubernetesMoves["more replicas with Helm"];
  const [more, fewer] = [
    await scriptedPlainly(...programs),
    await scriptedPlainly(...programs.toReversed()),
  ];
  expect(more.files["move.sh"]).toContain("deployment/a-minio, but not its PVCs");
  expect(fewer.files["move.sh"]).toContain("statefulset/a-minio, but not its PVCs");
});

test("from Compose, the drives of MinIO keep their order", async () => {
  const { files } = await scriptedPlainly(...kubernetesMoves["from Compose"]);
  expect(files["move.sh"]).toContain("minio-0, minio-1, minio-2 and minio-3: to PVC data-minio");
});

test("pipes get the way to the script, and `diff` writes the same one", async () => {
  const files = await edited(...kubernetesMoves["another class"]);
  const { output } = await milvusc(["diff", ".", "cluster.mvs", "--format", "json"], { files });
  const [build, run] = JSON.parse(output).differences[0].procedure.commands;
  const script = (await milvusc(build.split(" ").slice(1), { files })).files["move.sh"];
  expect(run).toBe("sh move.sh");
  const diffed = await milvusc(["diff", ".", "cluster.mvs", "--script", "move.sh"], { files });
  expect(diffed.files["move.sh"]).toBe(script);
});

test("from Compose, another folder is refused with the way on", async () => {
  const { exit, files, old, errors } = await scriptedPlainly(
    on("compose"),
    on("k8s").replace('"."', '"k8s"'),
  );
  expect([exit, files]).toEqual([1, old]);
  expect(errors).toContain('`target k8s { out "." }`');
});

const fast = "storage-class fast";

test.each([
  ["etcd of a chart", on("helm"), on("helm", "", "storage etcd(3)")],
  [
    "MinIO of the operator",
    on("operator"),
    on("operator", "", "storage woodpecker, minio(4) { sync on; heal on }"),
  ],
  ["no class any more with Helm", on("helm", fast), on("helm")],
  ["a class and a version", on("k8s"), on("k8s", fast).replace("2.6.27", "2.6.26")],
  ["replicas and the mode", on("k8s"), on("k8s", "", "storage etcd(3)", "distributed")],
  ["another namespace", on("k8s"), on("k8s", "namespace b")],
  ["from Compose to other stores", on("compose"), on("k8s", "", "storage etcd(3)")],
  ["from Compose to Helm", on("compose"), on("helm")],
  ...["pulsar", "kafka"].map((queue) => [
    `${queue} from Compose`,
    ...["compose", "k8s"].map((target) => on(target, "", `storage ${queue}`)),
  ]),
])("no script: %s", async (_, before, after) => {
  const { files, errors } = await scriptedPlainly(before, after);
  expect(files["move.sh"]).toBeUndefined();
  // The steps follow the diagnostics of a refused build. A warning has them in its help.
  const [, steps] =
    /^\d+ errors?\b.*?\n(.*)\n\n/ms.exec(errors) ?? /= help: (.* 1\. .*)/.exec(errors);
  expect(steps).toMatchSnapshot();
});

test("the opening plan names what is copied and deleted", async () => {
  const { files } = await scriptedPlainly(
    on("k8s"),
    on("k8s", "storage-class minio fast", "storage woodpecker, minio(4) { sync on; heal on }"),
  );
  const [plan] = files["move.sh"].split("set -e");
  expect(plan).toMatch(/DELETES.*\n# {3}statefulset\/minio .*PVCs/);
  expect(plan).not.toContain("PVC data-minio");
});

test("MinIO's parity is counted for each erasure set", () => {
  expect([1, 4, 6, 16, 18, 32].map(countDataDrives)).toEqual([1, 2, 3, 12, 10, 24]);
});

describe("the tasks of the pod", () => {
  /** Runs them with two folders in place of the volumes. */
  function runTasks(task, change = "") {
    const root = mkdtempSync(join(tmpdir(), "milvusc-tasks-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
    for (const folder of ["from/a b", "from/lost+found", "to/lost+found"])
      mkdirSync(join(root, folder), { recursive: true });
    for (const name of [".hidden", "-x", "a b/new\nline", "lost+found/junk"])
      writeFileSync(join(root, "from", name), name);
    const script = `${readFileSync("src/operate/jobs/file-tasks.sh", "utf8")}\n${change}\n${task}`;
    const inRoot = script.replace(/(?<= )\/(from|to)\b/g, `${root}/$1`);
    const { status, stdout } = spawnSync("bash", ["-c", inRoot], { encoding: "utf8" });
    return [status, stdout];
  }
  const isLinux = process.platform === "linux";

  test.runIf(isLinux)("a copy has all files but lost+found, by both ways", () => {
    const same = `[ "$(digest /from '*')" = "$(digest /to '*')" ]; cd /to; find . -type f | wc -l`;
    // The name with a line break counts twice.
    expect(runTasks(`copy >/dev/null; ${same}`)).toEqual([0, "4\n"]);
    expect(runTasks(`pack '*' | unpack; ${same}`)).toEqual([0, "4\n"]);
  });

  test.runIf(isLinux).each([
    [
      "a changed byte",
      "copy",
      "diff() { printf .hiddeN > /to/.hidden; command diff $@; }",
      "differs",
    ],
    ["a missing file", "copy", "diff() { rm /to/-x; command diff $@; }", "differs"],
    ["a target with files", "copy", "touch /to/own", "not empty"],
    ["too little room", "fits 'PVC p' $(measure p) 1", "", "PVC p needs 1 MiB"],
  ])("%s fails", (_, task, change, message) => {
    expect(runTasks(task, change)).toEqual([1, expect.stringContaining(message)]);
  });

  test.runIf(isLinux)("a checksum notices a stream that has lost a byte", () => {
    const compare = `[ "$(digest /from '*')" != "$(digest /to '*')" ]`;
    expect(runTasks(`pack '*' | unpack; truncate -s -1 /to/.hidden; ${compare}`)).toEqual([0, ""]);
  });
});
