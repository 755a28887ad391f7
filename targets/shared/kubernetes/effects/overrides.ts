/** Reports a statement that loses against a wider one, as `place querynode` against a later `place all`. */

import { advising, toWrite } from "../../../../src/base/diagnostics/advice.ts";
import type { IrPath } from "../../../../src/ir/origins.ts";
import type { Limits } from "../../support.ts";
import type { Layout } from "../layout.ts";
import { anyKind, statementOf } from "../metadata.ts";
import type { partialEffectCodes } from "./codes.ts";

/** One key that a statement gives to some components. */
interface Assignment {
  /** Without the key and the value, such as `place all`. */
  readonly statement: string;
  readonly field: string;
  readonly kind: string;
  readonly components: readonly string[];
  readonly key: string;
  readonly value: string;
  readonly at: IrPath;
}

type Reporter = Limits<typeof partialEffectCodes>;

export function checkOverrides(layout: Layout, limits: Reporter): void {
  const byKey = Map.groupBy(assignments(layout, limits), ({ field, key }) => `${field} ${key}`);
  for (const same of byKey.values())
    for (const loser of same) {
      const winner = same.findLast((one) => covers(one, loser)) ?? loser;
      if (winner.value === loser.value || winner.components.length === loser.components.length)
        continue;
      const params = {
        loser: loser.statement,
        winner: winner.statement,
        key: loser.key,
        value: winner.value,
      };
      limits.dropped("overridden", [loser.at, winner.at], params, helpFor(loser, winner));
    }
  checkStorageClass(layout, limits);
}

/** In the order in which they are applied: the last one wins. */
function assignments({ options }: Layout, { isWritten }: Reporter): readonly Assignment[] {
  const nodeLabels = options.placements.flatMap(({ components, nodeLabels, at }) =>
    nodeLabels.map(([key, value]): Assignment => {
      const paths = at.map((path) => [...path, `node-label:${key}`] as const);
      const path = paths.find(isWritten) ?? paths[0] ?? (["targets"] as const);
      const statement = String(path[2]).replace(":", " ");
      return { statement, field: "nodeSelector", kind: "pod", components, key, value, at: path };
    }),
  );
  const metadata = options.metadata.map((added): Assignment => {
    const { keyword, subject, at } = statementOf(added, isWritten);
    const statement = at[2] === "identity" ? "identity" : `${keyword} ${added.kind} ${subject}`;
    return { ...added, statement, at };
  });
  return [...nodeLabels, ...metadata].filter(({ components }) => components.length > 0);
}

function covers(wide: Assignment, narrow: Assignment): boolean {
  const hasKind = wide.kind === narrow.kind || narrow.kind === anyKind;
  return hasKind && narrow.components.every((name) => wide.components.includes(name));
}

function helpFor(loser: Assignment, winner: Assignment): string {
  if (loser.statement === "identity") return "Remove one of the two settings.";
  if (loser.kind !== winner.kind) {
    const statement = loser.statement.replace(anyKind, winner.kind);
    return (
      `A statement for a specific kind overrides one for \`object\`. Repeat the value with \`${statement}\`, below ` +
      `\`${winner.statement}\`.`
    );
  }
  const order = `\`${loser.statement}\` below \`${winner.statement}\``;
  const move = `The later statement wins. Move ${order}, into the same block.`;
  return loser.field === "nodeSelector" && loser.at[1] === winner.at[1]
    ? `${move} If \`${loser.statement}\` is in a parent cluster, you can instead put an empty ` +
        `\`${winner.statement} { }\` above it in that parent, which sets the order for all its children.`
    : move;
}

/** The two forms read alike, but a child or `target helm` cannot override `storage-class all` with the short one. */
function checkStorageClass({ options, deployment, target }: Layout, limits: Reporter): void {
  const [plain, all] = ["", "all"].map((word) =>
    [target, "k8s"]
      .map((block): IrPath => ["targets", block, `storage-class:${word}`])
      .find(limits.isWritten),
  );
  const { storageClass, storageClasses } = options;
  if (plain === undefined || all === undefined) return;
  if (deployment.components.some(({ name }) => storageClasses.get(name) === storageClass)) return;
  const help = advising`Remove this setting, or use ${toWrite(`storage-class all ${storageClass}`)}. Existing PVCs
    keep their storage class (see \`milvusc explain disks\`).`;
  limits.dropped("storageClass", [plain, all], {}, help);
}
