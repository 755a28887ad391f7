/** The order of the steps in the script of `milvusc upgrade`. kubernetes/ runs the whole script. */
import { describe, expect, test } from "vitest";
import { shellWord } from "../../../src/base/text/shell.ts";
import { patience } from "../../generator/runs.ts";
import { build, program, run } from "./machine.ts";
import { upgradeScript, withoutCluster } from "./upgrade-scripts.ts";

const requests = [
  ...["kubectl", "helm", "try_objects", "stop_milvus", "await_operator"],
  ...["step_keep", "step_verify", "step_finish", "step_delete"],
];

/** The data is one word. It is "broken" from the first deletion until the script has restored it. */
const standIns = `
  step_mark() { called step_mark; echo "$1" >"$folder/state"; }
  step_copy() { called step_copy; cp "$VOLUMES/rows" "$VOLUMES/copy"; }
  step_remove() { called step_remove; echo broken >"$VOLUMES/rows"; }
  step_restore() { called step_restore; cp "$VOLUMES/copy" "$VOLUMES/rows"; }`;

async function prepare(target, text = program('storage minio { credentials secret "a-minio" }')) {
  const { files } = await build(text, { targets: [target] });
  const { files: now } = await build(text.replace("2.5.27", "2.6.27"), { targets: [target] });
  const script = await upgradeScript(files, "a.mvs", "--to", "2.6.27", "--target", target);
  const old = { ...files, "upgrade.sh": withoutCluster(script, requests) };

  const start = `export STAND_INS=${shellWord(standIns)}; echo old >"$VOLUMES/rows"`;
  return { script, shell: (...lines) => run({ old, now }, [start, ...lines]).output };
}

const step = (name) => `sh upgrade.sh ${name}`;
const forgetCalls = ': >"$VOLUMES/calls"';
const calls = 'xargs <"$VOLUMES/calls"';

describe.each(["k8s", "helm", "operator"])("the script for %s", async (target) => {
  const { shell } = await prepare(target);
  const main = { k8s: "kustomization.yaml", helm: "values.yaml", operator: "milvus.yaml" }[target];
  const version = `grep -oh -m1 "Milvus 2.[56]" ${main}`;

  test("upgrades nothing before the copy", () => {
    const output = shell(step("upgrade"), calls);
    expect(output).toMatch(/^error: .*\ntake_lock\n$/);
    expect(output).toMatchSnapshot();
  });

  test.each(["", "cpoy", "copy cpoy"])("runs nothing for the arguments `%s`", (words) => {
    expect(shell(forgetCalls, step(words), "echo $?", calls)).toMatch(/^Usage: .*\n2\n\n$/);
  });

  test("starts nothing after a build that failed, or without the edit", () => {
    const callsAfter = (setup) => shell(step("copy"), forgetCalls, setup, step("upgrade"), calls);
    expect(callsAfter(":")).toContain("kubectl");
    expect(callsAfter('rm -r "$BUILT"')).not.toMatch(/kubectl|helm/);
    const [refusal, call] = callsAfter('cp ./*.yaml "$BUILT"').trimEnd().split("\n").slice(-2);
    expect(call).toMatch(/step_mark$/);
    expect(refusal).toMatchSnapshot();
  });

  test("deletes nothing in a rollback if the copy is missing", () => {
    const callsAfter = (refused) =>
      shell(step("copy"), `REFUSED=${refused} ${step("rollback")}`, calls);
    expect(callsAfter("")).toContain("remove");
    expect(callsAfter("step_verify")).not.toMatch(/delete|remove|restore|stop/);
  });

  test.each(["copy", "upgrade", "rollback"])(
    "can be stopped at any request of `%s`, and run again",
    patience,
    (stopped) => {
      let [request, output] = [0, ""];
      do {
        request += 1;
        const [copy, upgrade, back] = ["copy", "upgrade", "rollback"].map((name) =>
          name === stopped
            ? `KILL_AT=${request} ${step(name)} && end=end; ${step(name)}`
            : step(name),
        );
        const [write, rows] = ['echo new >"$VOLUMES/rows"', 'cat "$VOLUMES/rows"'];
        output = shell(copy, upgrade, write, version, back, version, rows, "echo $end");
        expect(output).toMatch(/^Milvus 2.6\nMilvus 2.5\nold\n/);
      } while (!output.endsWith("end\n"));
      expect(request).toBeGreaterThan(4);
    },
  );

  test.each(["take_lock", "try_objects", "step_keep"])("goes no further if %s fails", (refused) => {
    const output = shell(`REFUSED=${refused} ${step("copy upgrade")}`, calls, version);
    expect(output).toMatch(new RegExp(`${refused}\nMilvus 2.5\n$`));
    expect(output.includes("step_copy")).toBe(refused === "step_keep");
  });

  test("keeps the old files if it refuses to delete the copy", () => {
    const refused = `REFUSED=step_delete ${step("delete-copy")}`;
    expect(shell(step("copy"), refused, "cat .milvus-2.5.27/state")).toBe("copied\n");
  });
});

test("the script's variables stay text, and CONTEXT overrides the program's context", async () => {
  const image = "my.registry:5000/milvus:v2.5.27";
  const text = program(`standalone { image "${image}" }; target k8s { context "me@prod" }`);
  const { shell, script } = await prepare("k8s", text);
  const show = `STAND_INS='run_steps() { echo "$image|$images|$claims|$CONTEXT"; }' ${step("copy")}`;

  expect(shell(show)).toBe(
    `${image}|${image.replace("2.5", "2.6")}|data-etcd data-minio data-standalone|me@prod\n`,
  );
  expect(shell(`CONTEXT=other ${show}`)).toMatch(/\|other\n$/);
  expect(script.match(/me@prod/g)).toHaveLength(1);
});

test.each(["k8s", "helm"])("%s starts a role again that scales by itself", async (target) => {
  const { script } = await prepare(
    target,
    "cluster a distributed < milvus 2.5.27; storage kafka; querynode x2..8 { cpu 1 } >",
  );
  expect(script).toMatch(/scale deployment\/\S*querynode --replicas=2/);
});
