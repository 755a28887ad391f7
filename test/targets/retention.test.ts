/** What `keep 2` deletes: one table for backups to a folder and to an object store. */
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { machine, write } from "../operate/scripts/backup/backup-machine.ts";
import { info, printed, runJob } from "./backup-job.ts";

/**
 * The backups, oldest first, with the new one last. Digits are the IDs of collections, `-` is a backup without any,
 * and `?` one that cannot be read. In what is left, `x` is a deleted backup.
 */
const table = [
  ["nothing happens", "1 1 1 1", "x x 1 1"],
  ["the cluster is emptied", "1 1 1 -", "1 1 1 -"],
  ["it stays empty", "1 - - -", "1 x - -"],
  ["the application creates its collection again", "1 2 2 2", "1 x 2 2"],
  ["it is emptied twice", "1 - 2 - -", "1 x 2 - -"],
  ["the data is restored", "1 - - 1", "1 x x 1"],
  ["collections come and go", "12 23 34 45", "x x 34 45"],
  ["a new cluster gets its first collection", "- - 1 1", "x x 1 1"],
  ["the only backup of an earlier history cannot be read", "? 2 2 2", "? x 2 2"],
  ["an unreadable backup takes no place", "1 1 ? 1", "x 1 ? 1"],
  ["an unreadable backup joins no histories", "1 ? 2 2", "1 ? 2 2"],
  ["an empty cluster has unreadable backups", "? ? ? -", "? ? ? -"],
  ["the new backup cannot be read", "1 - - 1 ?", "1 - - 1 ?"],
];

const idsOf = (word) => [...word.replace("-", "")].map(Number);

/** Runs the job, and returns what is left. `unreadable` is what `get` prints for `?`. */
function inBucket(row: string, unreadable, print = printed) {
  const words = row.split(" ");
  const names = words.map((_, at) => (at === words.length - 1 ? "new" : `backup_1${at}`));
  const texts = words.map((word) => (word === "?" ? unreadable : print(idsOf(word))));
  const backups = Object.fromEntries(names.map((name, at) => [name, texts[at]]));
  const { status, calls, stderr } = runJob("k8s", { backups });
  expect(status, stderr).toBe(0);
  const isDeleted = (at) => calls.includes(`a: delete --name ${names[at]}`);
  return { left: words.map((word, at) => (isDeleted(at) ? "x" : word)).join(" "), stderr };
}

/** Runs backup.sh, and returns what is left. `damage` makes the backup of `?` in a folder unreadable. */
async function inFolder(row: string, damage) {
  const one = await machine();
  const words = row.split(" ");
  const last = words.pop();
  const names = words.map((_, at) => `shop_2020011${at}_020000`);
  one.earlier(...names);
  for (const [at, word] of words.entries()) {
    const folder = join(one.backups, names[at]);
    if (word === "?") damage(folder);
    else
      write(
        join(folder, "collections"),
        idsOf(word)
          .map((id) => `${id}\n`)
          .join(""),
      );
  }
  if (last === "?") write(join(one.state, "collections"), "what?\n");
  else one.hold(idsOf(last));
  const { exit, errors } = one.run();
  expect(exit, errors).toBe(0);
  const kept = one.list();
  const left = [...words.map((word, at) => (kept.includes(names[at]) ? word : "x")), last];
  return { left: left.join(" "), stderr: errors };
}

const withoutList = (folder) => rmSync(join(folder, "collections"));

describe.each([
  ["an object store", (row) => inBucket(row, "name: NAME")],
  ["a folder", (row) => inFolder(row, withoutList)],
])("backups to %s", (_, rotate) => {
  test.each(table)("if %s", async (_, row, expected) => {
    const { left, stderr } = await rotate(row);
    expect(left).toBe(expected);
    expect(stderr.includes("cannot be read")).toBe(row.includes("?"));
  });
});

test.each([
  ["on one line", (ids) => JSON.stringify(info(ids))],
  ["with tabs and CRLF", (ids) => JSON.stringify(info(ids), null, "\t").replaceAll("\n", "\r\n")],
  ["with IDs as strings", (ids) => printed(ids).replace(/(?<=_id": )\d+/g, '"$&"')],
  ["after a line of the log", (ids) => `[INFO] [read] [dir=a]\n${printed(ids)}`],
  [
    "with an empty list",
    (ids) =>
      JSON.stringify({ ...info(ids), collection_backups: info(ids).collection_backups ?? [] }),
  ],
])("the job reads JSON %s", (_, print) => {
  expect(inBucket("1 - 2 2 2", undefined, print).left).toBe("1 x x 2 2");
});

test.each([
  ["fails", undefined],
  ["prints nothing", ""],
  ["prints an empty object", "{}"],
  ["breaks off", printed([1]).slice(0, 30)],
  ["has other names for its fields", printed([1]).replaceAll("collection_", "table_")],
  [
    "has such names, and no rows",
    printed([1])
      .replaceAll("_id", "Id")
      .replace(/(?<="size": )\d+/g, "0"),
  ],
  ["rounds IDs", printed([1]).replace('_id": 1', '_id": 2.5e17')],
])("a backup stays if `get` %s", (_, text) => {
  expect(inBucket("? 2 2 2", text).left).toBe("? x 2 2");
});

test.each([
  ["its list is damaged", (folder) => write(join(folder, "collections"), "2\n\0\0")],
  [
    "its list cannot be opened",
    (folder) => {
      withoutList(folder);
      mkdirSync(join(folder, "collections"));
    },
  ],
])("a backup in a folder stays if %s", async (_, damage) => {
  expect((await inFolder("? 2 2 2", damage)).left).toBe("? x 2 2");
});
