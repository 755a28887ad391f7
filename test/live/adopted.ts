/** A cluster that was installed by hand, and that `import` takes over while a client inserts rows. */
import { expect } from "vitest";
import { commandsIn } from "./cluster.ts";
import { forward } from "./forward.ts";
import { countInserts, startInserts } from "./inserts.ts";
import { milvusVersion } from "./smoke.ts";

/** The UID and the restarts of each pod, by its name. */
async function podsOf(cluster) {
  const { items } = JSON.parse(await cluster.shell("k get pods -o json"));
  return items
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .map(
      ({ metadata, status }) =>
        `${metadata.name} ${metadata.uid} ${status.containerStatuses[0].restartCount}`,
    );
}

/** No pod may be replaced or restarted during `work`, and no request may fail. */
export async function undisturbed(cluster, work) {
  const place = await forward(await cluster.shell("k get service shop-milvus -o json"));
  const before = await podsOf(cluster);
  const client = await startInserts(place);
  await work();
  // A controller needs a moment to act on a change.
  await cluster.shell("sleep 20");
  const { acknowledged, failed } = await client.stop();
  expect(await podsOf(cluster)).toEqual(before);
  expect([failed, await countInserts(place)]).toEqual([0, acknowledged]);
}

/** Runs an import and its comparison, which it returns. */
export async function importAndCompare(cluster, command) {
  const [compare] = commandsIn(await cluster.shell(`${command} --out cluster.mvs 2>&1`));
  expect(await cluster.shell(compare)).toContain("No changes.");
  return compare;
}

/** The command at the top of an emitted file. */
export const start = (folder, file) => `(cd ${folder}; sed -n 's/^# Start: *//p' ${file} | sh -e)`;

/** Raises Milvus' memory limit from 3Gi to 4Gi. Only that field and that pod may change. */
export async function expectOneEdit(cluster, compare, apply) {
  const before = await podsOf(cluster);
  await cluster.shell("sed -i 's/[.][.]3Gi/..4Gi/' cluster.mvs");
  const { isGood, output } = await cluster.attempt(compare);
  const changes = output.match(/^[-+] .*/gm).filter((line) => !line.includes("generation"));
  expect([isGood, ...changes.map((line) => line.replace(/ +/, ""))]).toEqual([
    false,
    "-memory: 3Gi",
    "+memory: 4Gi",
  ]);
  await cluster.shell(apply);
  const after = await podsOf(cluster);
  expect(before.filter((pod) => !after.includes(pod))).toEqual([
    expect.stringContaining("-standalone-"),
  ]);
  expect(await cluster.shell(compare)).toContain("No changes.");
  await cluster.expectAfterInsert(milvusVersion, 501);
}
