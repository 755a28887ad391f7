/** `milvusc upgrade --rolling`: when there is a plan, what it says, and its commands in a shell. */

import { describe, expect, test } from "vitest";
import { shellWord } from "../../../src/base/text/shell.ts";
import { roles, upgradeOrder } from "../../../src/compiler/catalog/milvus/roles.ts";
import { lineOf } from "../../../src/compiler/catalog/version.ts";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf } from "../../support/printed.ts";
import { build, run } from "./machine.ts";
import { upgradeScript, withoutCluster } from "./upgrade-scripts.ts";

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

test("the groups of a role are replaced together", async () => {
  const text = cluster("2.6.22", "group hot { querynode x2 }; group cold { querynode { gpu 1 } }");
  const { notes } = await plan(text, "2.6.27", "k8s", "--rolling");
  expect(await scriptFor(text, "k8s")).toMatch(
    /in \(querynode-cold,querynode-hot\)'\n.*status deployment\/querynode-\w+\n.*status deployment\/querynode-/,
  );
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

describe.each(["k8s", "helm", "operator"])("the commands for %s", async (target) => {
  const text = cluster("2.6.22", `mixcoord x2; querynode x2..8 { cpu 1 }; ${backup}`);
  const options = { targets: [target] };
  const requests = [
    "check_drift",
    "check_over",
    "record_cluster_version",
    "step_roll",
    "step_finish",
  ];
  const script = withoutCluster(await scriptFor(text, target), requests);
  const files = {
    old: { ...(await build(text, options)).files, "upgrade.sh": script },
    now: (await build(text.replace("2.6.22", "2.6.27"), options)).files,
  };
  const { steps } = await plan(text, "2.6.27", target, "--rolling");
  const [, save, replace, clean] = steps.map(({ commands }) => commands[0]);
  const [cancel, restore] = [steps[2].cancel.commands[0], steps[2].back.commands[0]];
  const tools = (more = "") =>
    `export STAND_INS=${shellWord(`helm() { echo helm "$@"; }
      kubectl() { called kubectl || return; case "$*" in *failed*) echo 1;; *succeeded*) echo "\${SUCCEEDED-1}";;
        *containerID*) printf "\${PODS:-}";; *deletionTimestamp*) ;; *) echo "$@" >&2;; esac; }
      ${more}`)}`;
  const shell = (...lines) => run(files, [tools(), ...lines]).output;

  test("replace nothing after a backup that failed", () => {
    const lastLines = shell(`SUCCEEDED= ${save}`, replace).trimEnd().split("\n").slice(-2);
    expect(lastLines[1]).toMatch(/^error: /);
    expect(lastLines).toMatchSnapshot();
  });

  test("change nothing without the lock", () => {
    const output = shell("export REFUSED=take_lock", save, replace, cancel, clean, "echo .milvus*");
    expect(output).toBe(".milvus-2.6.22\n");
  });

  test("leave the upgrade unfinished if a role is not replaced", () => {
    const calls = (refused) =>
      shell(save, `REFUSED=${refused} ${replace}`, 'uniq "$VOLUMES/calls" | xargs');
    expect(calls("")).toMatch(
      / take_lock check_drift record_cluster_version step_roll kubectl step_finish\n$/,
    );
    expect(calls("kubectl")).toMatch(
      / take_lock check_drift record_cluster_version step_roll kubectl\n$/,
    );
  });

  test("keep the old files if a check fails", () => {
    const state = "cat .milvus-2.6.22/rolling";
    expect(shell(save, `REFUSED=check_drift ${replace}`, state)).toMatch(/\nsaved\n$/);
    expect(shell(save, replace, `REFUSED=check_over ${clean}`, state)).toMatch(/\nbegun\n$/);
  });

  test("apply nothing after a build that failed", () => {
    expect(shell(save, tools("milvusc() { false; }"), replace)).not.toMatch(/apply|image|upgrade/);
  });

  test("keep the old files, and never scale, also if they stop at any request and run again", () => {
    const kept = "grep -oh 'Milvus 2.6.2[27]' .milvus-2.6.22/*.yaml | uniq";
    const refusals = new Set();
    for (let request = 1, output = ""; !output.includes("ENDED"); request += 1) {
      output = shell(save, `KILL_AT=${request} ${replace} && echo ENDED`, replace, save, kept);
      expect(lastLineOf(output)).toBe("Milvus 2.6.22");
      expect(output).not.toContain("scale");
      refusals.add(output.trimEnd().split("\n").at(-2));
    }
    expect(refusals.size).toBe(1);
    expect([...refusals][0]).toMatchSnapshot();
  });

  const [old, now] = ["2.6.22", "2.6.27"].map((one) => `milvusdb/milvus:v${one}`);
  const running = "grep -oh 'Milvus 2.6.2[27]' *.yaml | uniq";

  test("bring the old files back only if no new pod has started", () => {
    const cancelled = (pods) =>
      shell(save, replace, "echo CANCEL", `PODS='${pods}' ${cancel}`, running).split("CANCEL\n")[1];
    expect(cancelled(`${old} containerd://1\\n${now} \\n`)).toMatch(/apply.*\nMilvus 2.6.22\n$/s);
    const refused = cancelled(`${old} containerd://1\\n${now} containerd://2\\n`);
    expect(refused).toMatch(/^.*\nMilvus 2.6.27\n$/);
    expect(refused).toMatchSnapshot();
  });

  test("restore the backup into a new cluster of the old version, and leave this one alone", async () => {
    const build = `milvusc() { echo "$*" >built; mkdir a-new; echo 'echo "restored $*"' >a-new/restore-backup.sh; }`;
    const [said, written] = shell(
      tools(build),
      `printf '\\nnightly-1\\n' | ${restore}`,
      "echo END; cat built a-new.mvs",
    ).split("END\n");
    expect(said).toMatch(/Secret d [^\n]*a-new.*restored a\/nightly-1\n/s);
    expect(said).not.toMatch(/namespace a\s/);
    const [words, ...program] = written.split("\n");
    const built = await milvusc(words.split(" "), {
      files: { "a.mvs": text.replace("2.6.22", "2.6.27"), "a-new.mvs": program.join("\n") },
    });
    expect(built.exit, built.errors).toBe(0);
    const emitted = Object.entries(built.files).filter(([name]) => name.startsWith("a-new/"));
    expect(emitted.join()).toContain("Milvus 2.6.22");
    expect(emitted.join()).not.toContain("2.6.27");
  });

  test.skipIf(target === "operator")("wait for each role before the next one", () => {
    const { output } = run(files, [tools(), save, replace]);
    const calls = output.matchAll(
      /(apply -k|set image|rollout).*(?:deployment\/(?:a-milvus-)?|component in \()(\w+)/g,
    );
    expect(
      [...calls].map(([, verb, role]) => `${verb === "rollout" ? "wait" : "new"} ${role}`),
    ).toEqual(
      ["mixcoord", "streamingnode", "querynode", "datanode", "proxy"].flatMap((role) => [
        `new ${role}`,
        `wait ${role}`,
      ]),
    );
  });
});
