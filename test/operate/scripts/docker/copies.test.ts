/** The life of a copy on Compose, in a saved script and as `milvusc apply` runs that script. */

import { describe, expect, test } from "vitest";
import { linesWith, messagesOf } from "../../../support/printed.ts";
import { up } from "../machine.ts";
import { inFolder, moveOf, plain, upgradeOf } from "./jobs.ts";
import { machine } from "./machine.ts";

const plan = await upgradeOf();
const move = await moveOf(plain, inFolder);
const rows = "volumes/a_etcd/rows";

/** Runs the command with MILVUSC_APPLY, and does the tasks that it hands over. */
function asApply(command) {
  const files = /rollback|cancel/.test(command) ? "$OTHER" : "$BUILT";
  return `pipes=$(mktemp -d); mkfifo $pipes/in $pipes/out
    export IN_HELPER=ESTIMATES= # Measuring the disk's speed takes seconds.
    MILVUSC_APPLY='milvusc apply' MILVUSC_PROJECT=a MILVUSC_FOLDER=. ${command} <$pipes/in >$pipes/out &
    while read -r line; do
      case $line in *:task\\ write) cp "${files}/compose.yaml" . ;; *:task\\ install) ${up} ;; esac
      case $line in milvusc:task*) echo ok >&3 ;; *) echo "$line" ;; esac
    done 3>$pipes/in <$pipes/out
    wait $!`;
}

test("`apply` counts the steps of an upgrade once", () => {
  const { output } = machine(plan).run(asApply("sh upgrade.sh copy upgrade"));
  const steps = new Set(output.match(/(?<=Step )\d of \d/g));
  expect([...steps]).toEqual([1, 2, 3, 4, 5, 6].map((step) => `${step} of 6`));
});

describe.each([
  ["a saved script", (steps) => `sh upgrade.sh ${steps}`],
  ["apply", (steps) => asApply(`sh upgrade.sh ${steps}`)],
])("%s", (_, run) => {
  test("a copy serves one rollback", () => {
    const host = machine(plan);
    for (const steps of ["copy upgrade", "rollback", "rollback"]) host.succeed(run(steps));
    expect(host.read(rows)).toBe("555\n");

    host.succeed(`milvusc build; ${up}`);
    const { status, output } = host.run(run("rollback"));
    expect(status).toBe(1);
    expect(messagesOf(output)).toMatchSnapshot();
    expect([host.read(rows), host.isRunning()]).toEqual(["5556\n", true]);
  });

  test("the copy of a cancelled upgrade serves none", () => {
    const host = machine(plan);
    for (const steps of ["copy", "cancel"]) host.succeed(run(steps));
    const { status, output } = host.run(run("rollback"));
    expect(status).toBe(1);
    expect(messagesOf(output)).toMatchSnapshot();
    expect(host.read(rows)).toBe("55\n");
  });
});

test("a ready copy keeps a move out, and its rollback uses up later copies only", () => {
  const host = machine({ ...move, old: { ...move.old, "upgrade.sh": plan.old["upgrade.sh"] } });
  const states = ["2.5.9", "2.5.100"].map((version) => `volumes/a-${version}/state`);
  for (const state of states)
    host.succeed(`mkdir -p $(dirname ../${state})/complete; echo changed >../${state}`);
  const { status, output } = host.run("sh move.sh");
  expect(status).toBe(1);
  expect(messagesOf(output)).toMatchSnapshot();

  const rollback = messagesOf(host.succeed("sh upgrade.sh copy rollback"));
  expect(linesWith(rollback, "TIME")).toMatchSnapshot();
  expect(states.map(host.read)).toEqual(["changed\n", "restored\n"]);
});

test.each([
  ["deletes the old data of a move", ":", ""],
  ["keeps old data that has changed", `echo later >../${rows}`, "later\n"],
  ["keeps old data that a container mounts", 'echo a_etcd exited >"$SERVICES/b.web"', "5\n"],
  ["keeps old data while Milvus is down", "docker compose stop", "5\n"],
])("--delete-copy %s", (_, between, left) => {
  const deletion = plan.old["upgrade.sh"].replace("run_delete_copy ;;", "delete_moved_data ;;");
  const host = machine({ ...move, old: { ...move.old, "upgrade.sh": deletion } });
  host.succeed(asApply("sh move.sh"));
  host.succeed(between);
  const { status } = host.run(asApply("sh upgrade.sh delete-copy"));
  expect([status, host.read(rows)], host.log()).toEqual([left === "" ? 0 : 1, left]);
  const markers = host.run('cat "$VOLUMES"/a-milvusc-moved-*/labels').output;
  expect(markers.includes("milvusc.location=a_etcd")).toBe(left !== "");
});

test("nothing is erased beside a writer that has started after the first check", () => {
  const erasure = plan.old["upgrade.sh"].replace("run_delete_copy ;;", "erase_location a_etcd ;;");
  const host = machine({ ...plan, old: { ...plan.old, "upgrade.sh": erasure } });
  const { output } = host.run("sh upgrade.sh delete-copy");
  expect(host.read(rows)).toBe("5\n");
  expect(linesWith(output, "a_etcd")).toMatchSnapshot();
});

test("a saved move outdates the record of `apply`, under the highest number of the engine", () => {
  const host = machine(move);
  host.succeed(`docker volume create b-milvusc-record-10
    docker volume create --label milvusc.record=a --label 'milvusc.content={"allows":[]}' a-milvusc-record-9
    sh move.sh`);
  expect(host.read("volumes/a-milvusc-record-11/labels")).toContain(
    '{"isOutdated":true,"allows":[]}',
  );
});

test("a rollback restores a folder that is inside another", () => {
  const nest = `sed -i 's, a_etcd$, /data/etcd,; s, a_standalone$, /data,' compose.yaml "$BUILT/compose.yaml" "$OTHER/compose.yaml"`;
  const host = machine(plan, `${nest}; mkdir "$VOLUMES/data"; ${up}`);
  for (const steps of ["copy upgrade", "rollback"]) host.succeed(asApply(`sh upgrade.sh ${steps}`));
  expect(["volumes/data/rows", "volumes/data/etcd/rows"].map(host.read)).toEqual(["55\n", "55\n"]);
});

test("a copy is deleted only while a query node runs", () => {
  const script = plan.old["upgrade.sh"].replace("own_services='", "$&querynode ");
  const host = machine({ ...plan, old: { ...plan.old, "upgrade.sh": script } });
  host.succeed('mkdir -p "$VOLUMES/a-2.5.27/complete"');
  const statuses = ["exited", "running"].map(
    (state) =>
      host.run(`echo none ${state} >"$SERVICES/a.querynode"; sh upgrade.sh delete-copy`).status,
  );
  expect(statuses, host.log()).toEqual([1, 0]);
});
