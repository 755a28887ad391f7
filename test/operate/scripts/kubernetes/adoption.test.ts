/** The move from Compose. Functions stand in for the Compose project, whose state is in the file ../compose. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lastLineOf } from "../../../support/printed.ts";
import { Neighbours } from "./neighbours.ts";
import { at, long, program, Team } from "./team.ts";

const compose = `
source_lock() { :; }
source_unlock() { :; }
source_run() { case $3 in *"measure 'the"*) echo 1024 3 ;; *) printf '%s rows' "$1" ;; esac; }
source_stop() { echo is stopped >../../compose; }
source_start() { echo runs >../../compose; }
source_state() { cat ../../compose; }
source_check_stopped() { grep -q stopped ../../compose; }
source_retire() { mv compose.yaml compose.old.yaml; }`;

test("check, a broken stream, back, and a kill after the copy", long, async () => {
  const team = await Team.with(program(), true);
  const { cluster, root } = team;
  for (const key of cluster.objects.keys()) if (key !== "namespace/a") cluster.objects.delete(key);
  team.neighbours = new Neighbours(cluster);
  cluster.settle();
  const before = [...cluster.objects.keys()].sort();
  team.rows = "";
  writeFileSync(join(root, "compose"), "runs");
  writeFileSync(join(root, "bin/docker"), "", { mode: 0o755 });
  async function checkout() {
    const folder = await team.move(program(), program().replace("k8s", "compose"));
    const script = join(folder, "move.sh");
    writeFileSync(
      script,
      readFileSync(script, "utf8").replace('\nmain "$@"', (line) => compose + line),
    );
    return folder;
  }

  const folder = await checkout();
  expect((await team.succeed(folder, "sh move.sh check")).output).toMatch(/downtime: \d/);
  expect([...cluster.objects.keys()].sort()).toEqual(before);
  cluster.podFault = () => ({ rows: "short" });
  expect((await team.fail(folder, "sh move.sh")).output).toContain("sh move.sh back");
  const { output } = await team.succeed(await checkout(), "sh move.sh back");
  expect(lastLineOf(output)).toMatchSnapshot();

  cluster.podFault = () => undefined;
  await team.run(folder, "sh move.sh", at(/^apply -k \. /, "killed"));
  team.rows = "rows";
  await team.succeed(await checkout(), `TAKE_OVER=${team.lock.run} sh move.sh`);
  team.expectRunning();
});
