/** The emitted job of backups, run with a real shell and a program that stands in for milvus-backup. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { targets } from "../../targets/all.ts";
import { emittedFor } from "../../targets/shared/emitted.ts";
import { compileText } from "../support/compile.ts";

export const program =
  'cluster a standalone < milvus 2.6.27; authorization on; allow default-root-password "a test"; ' +
  'backup "0 2 * * *" { keep 2; to s3 "s3.example.com:443" { bucket "dumps"; credentials identity } } >';

/** Logs its arguments except settings. `get` prints the file of the backup's name, or `new` for the one that is made. */
const standIn = `#!/bin/sh
while [ "$1" = --set ] || [ "$1" = --config= ]; do
  [ "$1" = --set ] && shift
  case $1 in backup.storage.rootPath=*) root=\${1#*=} ;; esac
  shift
done
[ "$1" = get ] || echo "$root: $*" >>log
[ "$1" = "$FAIL" ] && exit 1
case $1 in
  create) [ ! -e new ] || sed "s/NAME/$3/" new >"$3" ;;
  list) printf '[INFO] list\\n>> Backups:\\nmine\\n'; [ "$root" != a ] || { ls | grep backup_; cat listed; } ;;
  get) [ "$root" != typo ] && sed "s/NAME/$3/" "$3" || exit 1 ;;
esac
exit 0
`;

/** What `milvus-backup get` knows of a backup with these collections. Go leaves an empty list out. */
export function info(ids: number[]) {
  const collections = ids.map((id) => ({
    collection_id: id,
    db_name: "default",
    collection_name: `c${id}`,
    size: 7,
  }));
  return {
    name: "NAME",
    collection_backups: ids.length === 0 ? undefined : collections,
    size: ids.length === 0 ? 0 : 3145728,
    database_backups: [{ db_name: "default", properties: { "database.max.collections": "9" } }],
    meta_size: 900,
  };
}

export const printed = (ids: number[]) => JSON.stringify(info(ids), null, 4);

export function jobOf(name: string, text = program) {
  const target = targets.find((one) => one.name === name);
  const { documents } = emittedFor(compileText(text).resolved[0], target);
  const job = documents.find(({ kind }) => kind === "CronJob");
  const container = job?.spec.jobTemplate.spec.template.spec.containers[0];
  const service = documents[0].services?.backup;
  const entrypoint = container?.command ?? service.entrypoint;
  expect(entrypoint[0]).toBe("sh");
  const key = "COMMAND_TO_DELETE";
  const command = service?.environment[key] ?? container.env.find((one) => one.name === key).value;
  const [script, value] = [entrypoint[2], command].map((text) => text.replaceAll("$$", "$"));
  return { script, variables: { [key]: value } };
}

const usual = {
  backup_10: printed([1]),
  backup_11: printed([1]),
  backup_12: printed([1]),
  new: printed([1]),
};

/** Runs the job. `backups` has what `get` prints of each. It fails for those that are undefined. */
export function runJob(
  target: string,
  { env = {}, words = [], backups = usual, text = program } = {},
) {
  const folder = mkdtempSync(join(tmpdir(), "backup-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name, text) => writeFileSync(join(folder, name), text, { mode: 0o755 });
  write("milvus-backup", standIn);
  // Not every system has `timeout`. With HANG, this one acts as if the time were up.
  write("timeout", '#!/bin/sh\n[ -n "$HANG" ] && exit 124\nshift\nexec "$@"\n');
  const names = Object.keys(backups);
  for (const name of names) if (backups[name] !== undefined) write(name, backups[name]);
  write(
    "listed",
    names.flatMap((name) => (backups[name] === undefined ? `${name}\n` : [])).join(""),
  );
  const job = jobOf(target, text);
  const script = job.script.replace(/\/(?:tmp|app)\//g, `${folder}/`);
  const { status, stdout, stderr } = spawnSync("sh", ["-c", script, "backup", ...words], {
    cwd: folder,
    env: { PATH: `${folder}:${process.env.PATH}`, ...job.variables, ...env },
    encoding: "utf8",
  });
  const log = join(folder, "log");
  const calls = existsSync(log) ? readFileSync(log, "utf8").trim().split("\n") : [];
  return { status, stdout, stderr, calls };
}
