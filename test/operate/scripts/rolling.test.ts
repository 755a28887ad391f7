/** `milvusc upgrade --rolling`: when there is a plan, what it says, and its `restore`. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { roles, upgradeOrder } from "../../../src/catalog/milvus/roles.ts";
import { lineOf } from "../../../src/catalog/version.ts";
import { milvusc } from "../../support/command-line.ts";
import { upgradeScript } from "./upgrade-scripts.ts";

const cluster = (version, body = "", mode = "distributed") =>
  `cluster a ${mode} < milvus ${version}; ${body} >\n`;
const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';

const upgrade = (text, to, target, ...options) =>
  milvusc(["upgrade", "a.mvs", "--to", to, "--target", target, "--format", "json", ...options], {
    files: { "a.mvs": text },
  });
const scriptFor = (text, target) =>
  upgradeScript({ "a.mvs": text }, "a.mvs", "--to", "2.6.27", "--target", target, "--rolling");
const plan = async (...given) => JSON.parse((await upgrade(...given)).output);

test("each role of a distributed cluster has a place in the order", () => {
  const missing = roles.filter(({ name }) => !upgradeOrder.includes(name));
  expect(missing.map(({ name }) => name)).toEqual(["standalone"]);
});

test.each([
  ["compose", cluster("2.6.22"), "2.6.27"],
  ["k8s", cluster("2.6.22", "", "standalone"), "2.6.27"],
  ["k8s", cluster("2.2.2"), "2.2.16"],
  ["k8s", cluster("2.5.27"), "2.6.27"],
  ["k8s", cluster("2.6.22"), "3.0.6"],
  ["k8s", cluster("2.4.24"), "2.5.27"],
  ["k8s", cluster("2.6.7"), "2.6.8"],
  ["helm", cluster("2.4.24", "mixcoord x2"), "2.5.27"],
  ["operator", cluster("2.6.22"), "2.6.27"],
  ["operator", cluster("2.4.20", "mixcoord x2; querynode { gpu 1 }"), "2.4.24"],
])("%s refuses %s to %s", async (target, text, to) => {
  const { exit, output, errors } = await upgrade(text, to, target, "--rolling");
  expect({ exit, output }).toEqual({ exit: 1, output: "" });
  // The newest patch changes with the catalog.
  expect(errors.replaceAll(`--to ${lineOf("2.6.22").newest}`, "--to NEWEST-2.6")).toMatchSnapshot();
  expect((await plan(text, to, target)).notes.join()).not.toContain("--rolling");
});

test.each([
  ["k8s", cluster("2.6.22"), "2.6.27"],
  ["k8s", cluster("2.6.7", "target k8s { network-policies off }"), "2.6.8"],
  ["k8s", cluster("2.5.20"), "2.5.27"],
  ["k8s", cluster("2.5.20", "mixcoord x2"), "2.5.27"],
  ["k8s", cluster("2.4.20"), "2.4.24"],
  ["k8s", cluster("3.0.1", "storage woodpecker(4)"), "3.0.6"],
  ["k8s", cluster("2.6.22", "querynode { gpu 1 }"), "2.6.27"],
  ["k8s", cluster("2.6.22", "cdc"), "2.6.27"],
  ["operator", cluster("2.6.22", "mixcoord x2; querynode x2 { gpu 1 }"), "2.6.27"],
  ["helm", cluster("2.6.22"), "2.6.27"],
  ["helm", cluster("2.6.22", "mixcoord x2; storage kafka"), "2.6.27"],
  ["operator", cluster("2.6.22", "mixcoord x2; storage pulsar(3)"), "2.6.27"],
])("%s has a plan for %s to %s", async (target, text, to) => {
  expect((await plan(text, to, target, "--rolling")).notes[0]).toMatchSnapshot();
  const usual = await plan(text, to, target);
  expect(usual).toMatchObject({
    rolling: false,
    notes: [
      expect.stringContaining("--rolling"),
      expect.stringContaining("milvusc explain gitops"),
    ],
  });
});

test("a role pauses if one of its groups does", async () => {
  const text = cluster("2.6.22", "group hot { querynode x2 }; group cold { querynode { gpu 1 } }");
  const { notes } = await plan(text, "2.6.27", "k8s", "--rolling");
  expect(notes[0]).toContain("`querynode x2`");
});

test("the plan says if a backup cannot lead back to the old version", async () => {
  const notesFrom = async (version) =>
    (await plan(cluster(version), "2.6.27", "k8s", "--rolling")).steps[1].notes.join();
  expect(await notesFrom("2.6.11")).toMatch(/milvus-backup.* 2\.6\.12 /);
  expect(await notesFrom("2.6.12")).not.toMatch(/milvus-backup.* 2\.6\.12 /);
});

test.each(["", "log-files { claim logs }"])(
  "the operator's plan for Milvus 3.0 with `%s` says in which order pods are replaced",
  async (more) => {
    const { steps } = await plan(
      cluster("3.0.4", `mixcoord x2; ${more}`),
      "3.0.6",
      "operator",
      "--rolling",
    );
    expect(steps[2].notes[0]).toMatchSnapshot();
  },
);

test("both plans name the doctor in the step that needs the new image", async () => {
  for (const options of [[], ["--rolling"]]) {
    const { steps } = await plan(cluster("2.6.22"), "2.6.99", "k8s", ...options);
    expect(steps[2].check.commands).toEqual(["milvusc doctor"]);
  }
});

test.each(["k8s", "helm", "operator"])(
  "%s: `restore` installs a new cluster of the old version, and restores the backup there",
  async (target) => {
    const text = cluster("2.6.22", `mixcoord x2; ${backup}`);
    const folder = mkdtempSync(join(tmpdir(), "milvusc-restore-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const standIn = `#!/bin/sh
      echo "$*" >called; mkdir a-new; echo 'echo "restored $*"' >a-new/restore-backup.sh`;
    writeFileSync(join(folder, "milvusc"), standIn, { mode: 0o755 });
    writeFileSync(join(folder, "upgrade.sh"), await scriptFor(text, target));

    const env = { PATH: `${folder}:${process.env.PATH}` };
    const options = { cwd: folder, env, input: "nightly-1\n", encoding: "utf8" } as const;
    expect(execFileSync("sh", ["upgrade.sh", "restore"], options)).toMatch(
      /\nrestored a\/nightly-1\n$/,
    );

    const read = (name) => readFileSync(join(folder, name), "utf8");
    const words = read("called")
      .trim()
      .replace(/^apply(.*) --yes$/, "build$1")
      .split(" ");
    const built = await milvusc(words, {
      files: { "a.mvs": text.replace("2.6.22", "2.6.27"), "a-new.mvs": read("a-new.mvs") },
    });
    expect(built.exit, built.errors).toBe(0);
    const emitted = Object.entries(built.files).filter(([name]) => name.startsWith("a-new/"));
    expect(emitted.join()).toContain("Milvus 2.6.22");
    expect(emitted.join()).not.toContain("2.6.27");
  },
);
