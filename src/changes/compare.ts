/** Compares the old and new output files of a cluster, to predict the effect on the running cluster. */
import type { Emitted } from "../emit/emitted.ts";
import { compareViews } from "./comparison.ts";
import { viewCompose } from "./formats/compose.ts";
import { viewHelm, viewOperator } from "./formats/helm.ts";
import { viewKubernetes } from "./formats/kubernetes.ts";
import { type Change, type ChangeKind, type Rank, ranks } from "./kind.ts";
import { dataChanges } from "./kinds/data.ts";
import { outages } from "./kinds/outage.ts";
import { refusals } from "./kinds/refused.ts";
import { restarts } from "./kinds/restart.ts";
import { type Procedure, procedureFor, type Rebuild } from "./procedure.ts";
import type { View } from "./view.ts";

/** How to read the emitted files of each target. */
export const formats: Readonly<Record<string, (emitted: Emitted) => View>> = {
  compose: viewCompose,
  k8s: viewKubernetes,
  helm: viewHelm,
  operator: viewOperator,
};

/** All kinds of changes, the worst first. */
export const changeKinds: readonly ChangeKind[] = [
  ...dataChanges,
  ...refusals,
  ...outages,
  ...restarts,
];

export interface Compared {
  /** The worst change first. */
  readonly changes: readonly Change[];
  /** Commands that apply the change without losing data. Only set if data is at risk. */
  readonly procedure?: Procedure;
}

export function compareEmitted(
  before: Emitted,
  after: Emitted,
  rebuild: Rebuild = { files: [], options: {}, out: "." },
): Compared {
  const comparison = compareViews(viewOf(before), viewOf(after));
  const changes = changeKinds.flatMap(({ find, example, summary, ...kind }) =>
    find(comparison).map(({ note, ...found }) => {
      const change = { ...kind, ...found };
      return note === undefined ? change : { ...change, why: `${change.why} ${note}` };
    }),
  );
  const isMoved = changes.some(({ rank }) => rank === "data");
  return { changes, ...(isMoved ? { procedure: procedureFor(comparison, rebuild) } : {}) };
}

export function viewOf(emitted: Emitted): View {
  const view = formats[emitted.target];
  if (view === undefined) throw new RangeError(`no way to compare files for ${emitted.target}`);
  return view(emitted);
}

export function worstRank(changes: readonly Change[]): Rank {
  return ranks.findLast((rank) => changes.some((change) => change.rank === rank)) ?? "nothing";
}
