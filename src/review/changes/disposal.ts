/** `allow unmounted-data` accepts each new container of a store without a volume. It is never used up. */
import { type Allow, findDisposal } from "../../view/allow.ts";
import type { Difference } from "./difference.ts";
import { sideOf } from "./files/snapshot.ts";
import type { Change } from "./kind.ts";
import { recreatedStore } from "./kinds/data.ts";

/** Marks the changes that `allow unmounted-data` covers. `ofProject` are the entries of the project file. */
export async function acceptUnmountedDataLoss(
  difference: Difference,
  ofProject: readonly Allow[],
): Promise<Difference> {
  const { before, after, changes } = difference;
  const isOpenLoss = ({ code, allowed }: Change): boolean =>
    code === recreatedStore.code && allowed === undefined;
  if (!before || !after || after.resolved || !changes.some(isOpenLoss)) return difference;

  const [old, now] = [(await sideOf(before)).value, (await sideOf(after)).value];
  if (old === undefined || now === undefined) return difference;

  const acceptIfAllowed = (change: Change): Change => {
    const kind = now.stores.find(({ product }) => product === change.store)?.kind;
    const disks = old.stores.find((store) => store.kind === kind)?.disks ?? [];
    const allows = [...old.workloads, ...old.neighbours]
      .filter(({ name }) => disks.some((disk) => disk.workload === name && disk.kind === "none"))
      .map((workload) => findDisposal(now, workload, ofProject));
    return allows.includes(undefined) ? change : { ...change, allowed: allows[0]?.reason };
  };
  return {
    ...difference,
    changes: changes.map((change) => (isOpenLoss(change) ? acceptIfAllowed(change) : change)),
  };
}
