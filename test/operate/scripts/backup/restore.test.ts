/** restore-backup.sh, run with a real shell and a stand-in for kubectl. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { build } from "../../../../src/index.ts";
import { program } from "../../../targets/backup-job.ts";

/** The file `job` has the variables of the Job, and `status` its successes and failures. `RESULT` is its next status. */
const kubectl = `#!/bin/sh
note() { { grep -o '[a-z]*: "[^"]*' | sed 's/^/s#{.data./; s/: "/}#/; s/$/#/'; cat lock 2>/dev/null; } >next; mv next lock; }
case "$*" in
  *"get configmap"*) [ -e lock ] || exit 0
    for last; do :; done
    # The newest value of each key comes first.
    printf %s "\${last#*=}" | sed "$(cat lock); s/{.metadata[^}]*}/1/g; s/{[^}]*}//g" ;;
  *"patch configmap"*) echo "$*" | note ;;
  *--raw*configmaps*) rm lock ;;
  *"create job"*) [ -z "$NO_CRONJOB" ] || exit 1; echo Job ;;
  "set env"*) cat >/dev/null; echo "\${8#*=} \${9#*=}" ;;
  patch*) echo "$*" >patch; cat ;;
  *"create -f -") cat >new; if grep -q ConfigMap new; then note <new; else mv new job; echo / >status; echo created >>log; fi ;;
  *--raw*jobs/restore*) [ ! -e job ] || echo deleted >>log; rm -f job status ;;
  *"get pods"*) echo "\${POD:-Running}" ;;
  *logs*) [ -z "$INTERRUPT" ] || exec kill $PPID; echo "\${RESULT:-1/}" >status; echo "the log" ;;
  *"get job"*) [ -e job ] || exit 0
    case "$*" in
      *RESTORE*) cat job ;;
      *metadata.uid*) echo 1 1 ;;
      *metadata.name*) echo "restore $(cat status)" ;;
      *) tr -d / <status ;;
    esac ;;
esac
`;

async function scriptOf(target: string, text = program) {
  const { files } = await build([{ name: "a.mvs", text }], { targets: [target] });
  return files.find(({ path }) => path === "restore-backup.sh")?.text;
}

async function restore(words: string[], env = {}, files = {}, edit = (text) => text) {
  const folder = mkdtempSync(join(tmpdir(), "restore-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const all = { kubectl, script: edit(await scriptOf("k8s")), ...files };
  for (const [name, text] of Object.entries(all))
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  const { status, stdout, stderr } = spawnSync("sh", ["script", ...words], {
    cwd: folder,
    env: { PATH: `${folder}:${process.env.PATH}`, ...env },
    encoding: "utf8",
  });
  const read = (name) =>
    existsSync(join(folder, name)) ? readFileSync(join(folder, name), "utf8").trim() : "";
  return {
    status,
    stdout,
    stderr,
    log: read("log"),
    job: read("job"),
    lock: read("lock"),
    patch: read("patch"),
  };
}

test.each(["k8s", "helm", "operator"])("%s has the script if it has backups", async (target) => {
  expect(await scriptOf(target)).toContain("\nnamespace=a\ninstance=a\ncronjob=backup\n");
  expect(await scriptOf(target, "cluster a standalone < milvus 2.6.27 >")).toBeUndefined();
});

test("restores a backup or one collection, and shows the log", async () => {
  const ended = await restore(["a/backup_1"]);
  expect(ended).toMatchObject({ status: 0, stderr: "", job: "a/backup_1", log: "created" });
  expect(ended.stdout).toMatch(/the log\nRestored a\/backup_1.\n$/);
  expect(await restore(["a/backup_1", "books"])).toMatchObject({
    status: 0,
    job: "a/backup_1 books",
  });
});

test("the lock has the name of Helm's release", async () => {
  expect(
    await scriptOf("helm", program.replace("<", "< target helm { release search };")),
  ).toContain("\ninstance=search\n");
});

test("releases the lock, and keeps Karpenter from evicting the pod", async () => {
  expect(await restore(["a/backup_1"])).toMatchObject({
    lock: "",
    patch: expect.stringContaining("karpenter.sh/do-not-disrupt"),
  });
});

test("starts no Job during a move", async () => {
  const lock = "s#{.data.job}#move#; s#{.data.unfinished}#yes#";
  expect(await restore(["a/backup_1"], {}, { lock })).toMatchObject({
    status: 1,
    log: "",
    lock,
    stderr: expect.stringContaining("unfinished move"),
  });
});

test("after an interruption, the next run reports the Job's end, and does not restore twice", async () => {
  const { lock, stderr } = await restore(["a/backup_1"], { INTERRUPT: "1" });
  expect(stderr).toContain("To follow it, run: sh script a/backup_1");
  expect(
    await restore(["a/backup_1"], {}, { lock, job: "a/backup_1 ", status: "1/" }),
  ).toMatchObject({ status: 0, log: "", lock: "" });
});

test("runs with CRLF", async () => {
  const ended = await restore(["a/backup_1"], {}, {}, (text) => text.replaceAll("\n", "\r\n"));
  expect(ended).toMatchObject({ status: 0, job: "a/backup_1" });
});

test.each([[[]], [[""]], [["--help"]], [["a", "b", "c"]]])(
  "%j starts no Job, which would make a backup",
  async (words) => {
    expect(await restore(words)).toMatchObject({ status: 2, log: "" });
  },
);

test.each([
  ["the Job fails", { RESULT: "/1" }, "The restore has failed.", "created"],
  ["there is no CronJob", { NO_CRONJOB: "1" }, "Check the context", ""],
  [
    "a Secret is missing",
    { POD: "Pending CreateContainerConfigError" },
    "did not start",
    "created\ndeleted",
  ],
])("fails if %s", async (_, env, message, log) => {
  expect(await restore(["a/backup_1"], env)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(message),
    log,
  });
});

test.each([
  ["joins the same restore", "a/backup_1 ", "/", { status: 0, log: "" }],
  ["leaves a foreign Job of its name alone, also an ended one", " ", "1/", { status: 1, log: "" }],
  ["leaves another alone", "a/backup_2 ", "/", { status: 1, log: "", job: "a/backup_2" }],
  ["replaces one that has failed", "a/backup_1 ", "/1", { status: 0, log: "deleted\ncreated" }],
])("%s", async (_, job, status, expected) => {
  expect(await restore(["a/backup_1"], {}, { job, status })).toMatchObject(expected);
});
