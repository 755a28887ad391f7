/** heal.sh in a real bash. A function stands in for mc, and `sleep` only moves the clock. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { holdsSecret } from "../../src/base/diagnostics/secrets/find.ts";

const script = readFileSync("src/catalog/stores/heal.sh", "utf8");

const store = String.raw`
folder=$PWD/heal end=200
put() { mkdir -p "data/$1" && echo part >"data/$1/xl.meta"; }
list() { printf 'own/%s\n' b/ b/old "b/new one"; }
mend() { put "$1"; }
reached() { echo 4; }
serves() { true; }
timeout() { local limit=$3; shift 3; "$@"; }
sleep() { SECONDS=$((SECONDS + $1)); ((SECONDS < end)) || { trap - EXIT; exit; }; }
touch() { [[ -e $1 ]] || echo ready; : >"$1"; }
mc() {
  case "$1 $2" in
    "admin info")
      [[ $(reached "$4") ]] || return
      printf '"onlineDisks":%s,' "$(reached "$4")"
      printf "\"endpoint\":\"http://minio-%s.minio:9000$PWD/data\"," 0 1 2 3 $replaced ;;
    "admin heal") mend "$(cut -c5- <<<"$4")" ;;
    "find own") list ;;
    "stat own/b/deleted") echo "Object does not exist." ;;
    "ready --cluster-read") serves "$MC_HOST_asked" ;;
  esac
}
put b/old
`;

/** Returns the lines of the log, with `ready` wherever the member became ready. */
function run(changes = "", call = "main") {
  const cwd = mkdtempSync(join(tmpdir(), "heal-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const input = [script.replace(/^main <.*\n/m, ""), store, changes, `${call}; true`].join("\n");
  return execFileSync("bash", { cwd, input, encoding: "utf8" }).replaceAll("heal: ", "");
}

test("a member is ready only after it has healed what it lacks, and then compares again", () => {
  expect(run().split("\n")).toEqual([
    "waiting: its server has not joined the others",
    "waiting: the members are reconnecting their disks",
    "healing: it compares its disk with the store",
    "healing: 1 of the first 2 objects had to be healed",
    "done: 1 of 2 objects had to be healed",
    "ready",
    "done: 0 of 2 objects had to be healed",
    "",
  ]);
});

const seemsAlone = "end=300; reached() { echo $((SECONDS > 100 && SECONDS < 200 ? 1 : 4)); }";

test("a member that only seems alone after the death of a node stays ready, and compares later", () => {
  const log = run(seemsAlone);
  expect(log.match(/^ready/gm)).toHaveLength(1);
  expect(log).toMatch(/\nready\n.*reconnecting.*\ndone/s);
});

test.each([
  [
    "an object cannot be healed",
    "mend() { false; }",
    /failed: 1 of 2 objects cannot be healed, such as b\/new one\nready/,
  ],
  ["the listing breaks off", "list() { echo own/b/old; false; }", /failed: .* list .*\nready/],
  [
    "an object is deleted meanwhile",
    "list() { echo own/b/deleted; }; mend() { false; }",
    /done: 0 of 1 .*\nready/,
  ],
  [
    "a power cut has left an empty file",
    ": >data/b/old/xl.meta",
    /done: 2 of 2 objects had to be healed\nready/,
  ],
  [
    "a peer has not learnt its address",
    "reached() { [[ $1 = peer ]] && ((SECONDS < 60)) && echo 3 || echo 4; }",
    /waiting: minio-0 does not reach all members\nwaiting: the members are reconnecting.*ready/s,
  ],
  [
    "a peer stays away, and returns later",
    "end=500; reached() { echo $((SECONDS < 400 ? 3 : 4)); }",
    /it reaches 3 of 4 members\n.*\nready\n.*reconnecting.*\ndone/s,
  ],
  ["its server does not start", "reached() { :; }", /has not joined the others\nready\n$/],
  [
    "its network was cut",
    `${seemsAlone}; serves() { false; }`,
    /\nready\n.*it reaches 1 of 4 members.*\ndone: [^\n]*\nready/s,
  ],
])("a member becomes ready if %s", (_, changes, expected) => {
  expect(run(changes)).toMatch(expected);
});

test("each call of mc has a time limit", () => {
  expect(script.match(/^[^#\n]*(?<![\w/])mc .*/gm)).toEqual([expect.stringMatching(/^ +timeout /)]);
});

test.each([
  ["all members are there", 4],
  ["it has waited for others in vain", 2],
])("a call that hangs keeps no member unready for six minutes if %s", (_, reached) => {
  const changes = `end=999; reached() { echo ${reached}; }
    put b/milvusc-mark; list() { echo own/b/milvusc-mark; echo own/b/new; }
    mend() { SECONDS=$((SECONDS + limit)); false; }
    touch() { echo "ready in minute $((SECONDS / 60))"; trap - EXIT; exit; }`;
  expect(run(changes)).toMatch(/store\nready in minute 5\n$/);
});

test("a disk that was replaced counts once, although the server names it again in `heal_info`", () => {
  expect(run("replaced='2 3'")).toBe(run());
});

test("a routine comparison heals what was missed without a restart, and the member stays ready", () => {
  const log = run("interval=60 end=1000; list() { ((SECONDS < 100)) || echo own/b/late; }");
  expect(log).toMatch(/\nready\n.*done: 1 of 1/s);
  expect(log.match(/^ready/gm)).toHaveLength(1);
});

test("the marker of the data check is healed although the disk has one", () => {
  const changes = "put b/milvusc-mark; list() { echo own/b/milvusc-mark; }";
  expect(run(`${changes}; exec 3>&1; mend() { echo "mend $1" >&3; }`)).toContain(
    "mend b/milvusc-mark",
  );
});

test.each([
  ["nobody else serves", "[[ $1 = *localhost* ]]", "ready\n"],
  ["another member serves", "true", ""],
  ["it cannot serve either", "false", ""],
])("without healing, while %s", (_, serves, expected) => {
  const changes = `HEAL_SERVICE=minio; mkdir heal; serves() { ${serves}; }`;
  expect(run(changes, "serve_if_alone")).toBe(expected);
});

test("nothing in the script looks like a password, which `import` would leave out", () => {
  for (const text of [script, script.replaceAll("$", "$$$$")])
    expect(holdsSecret("HEAL_SCRIPT", text)).toBe(false);
});

test("Silo's chart, which takes variables for templates, leaves the script alone", () => {
  expect(script).not.toContain("{{");
});
