/** With foreign containers that share our labels, no script on Compose stops, replaces or deletes one. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { machine as backupMachine, write } from "../backup/backup-machine.ts";
import { on, scriptedPlainly } from "../kubernetes-scripts.ts";
import { patience, runsOf } from "../neighbours.ts";
import { moves } from "../scripts.ts";
import { moveOf, upgradeOf, whileCopying } from "./jobs.ts";
import { faults, machine, withFault } from "./machine.ts";

const ownService = fc.constantFrom("etcd", "minio", "standalone");
const nearService = fc
  .tuple(ownService, fc.constantFrom("shop-*", "*-shop", "*s", "*9"))
  .map(([name, form]) => form.replace("*", name));
const some = (names) => fc.uniqueArray(names, { minLength: 2, maxLength: 3 });

/** Services of the override file, of another file and of a project with a similar name, and containers of built images. */
const foreignContainers = fc.record({
  inOverride: some(nearService),
  inOtherFile: some(nearService.map((name) => `${name}-worker`)),
  inOtherProject: some(ownService),
  lookalikes: some(ownService),
});

/** The script of a move to Kubernetes, which calls only its functions for the Compose side. */
async function composeSideOfAdoption() {
  const { old, files } = await scriptedPlainly(on("compose"), on("k8s"));
  const [functions] = files["move.sh"].split('main "$@"');
  const calls = ["lock 'sh move.sh'", "stop", "start", "stop", "check_stopped", "retire", "unlock"];
  const main = ["work=$TMPDIR", "variables_of_a", ...calls.map((call) => `source_${call}`)];
  return { old: { ...old, "move.sh": functions + main.join("\n") }, now: {} };
}

const killedMove = withFault("sh move.sh", { ON: whileCopying, FAULT: faults.kill });
const plan = await upgradeOf();

const jobs = {
  "a move to more members, given up once": [
    await moveOf(...moves["more members"]),
    [`${killedMove}; sh move.sh back`, "sh move.sh"],
  ],
  "a move to another project": [await moveOf(...moves["another name"]), ["sh move.sh"]],
  "a move to Kubernetes": [await composeSideOfAdoption(), ["sh move.sh"]],
  "an upgrade and its rollback": [plan, [plan.copy, plan.upgrade, plan.back, plan.clean]],
};

test.each(Object.entries(jobs))("%s", patience, async (scenario, [files, commands]) => {
  const leavesThemAlone = fc.property(foreignContainers, (foreign) => {
    const host = machine(files);
    const ids = [
      ...[...foreign.inOverride, ...foreign.inOtherFile].map((name) => `a.${name}`),
      ...foreign.inOtherProject.map((name) => `a-shop.${name}`),
      ...foreign.lookalikes.map((name) => `a.${name}+built`),
    ];
    const container = "none running shop first";
    host.succeed(`echo ${foreign.inOverride.join(" ")} >compose.override.yaml
      for id in ${ids.join(" ")}; do echo ${container} >"$SERVICES/$id"; done`);

    for (const command of commands) {
      host.succeed(command);
      const changed = ids.filter((id) => host.read(`services/${id}`) !== `${container}\n`);
      expect(changed, host.log()).toEqual([]);
    }
  });
  await fc.assert(leavesThemAlone, runsOf(scenario));
});

test("a backup and a restore", patience, async () => {
  const leavesThemAlone = fc.property(foreignContainers, async (foreign) => {
    const host = await backupMachine();
    const names = [
      ...[...foreign.inOverride, ...foreign.inOtherFile].map((name) => `shop-${name}-1`),
      ...foreign.inOtherProject.map((name) => `shops-${name}-1`),
      ...foreign.lookalikes.map((name) => `shop-${name}+built`),
    ];
    for (const name of names) write(join(host.state, name, "running"), "");

    expect(host.run()).toMatchObject({ exit: 0 });
    expect(host.run(`restore --replace ${host.list()[0]}`)).toMatchObject({ exit: 0 });

    // A start adds a file.
    const changed = names.filter(
      (name) => readdirSync(join(host.state, name)).join() !== "running",
    );
    expect(changed).toEqual([]);
  });
  await fc.assert(leavesThemAlone, runsOf("backup"));
});
