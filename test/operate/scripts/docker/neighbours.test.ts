/** With foreign containers that share our labels, no backup or restore on Compose stops, replaces or deletes one. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { machine as backupMachine, write } from "../backup/backup-machine.ts";
import { patience, runsOf } from "../neighbours.ts";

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
