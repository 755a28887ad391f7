import { isLikeMinio } from "../../catalog/products.ts";
import { findHealObstacle, healsOn } from "../../catalog/stores/heal-obstacles.ts";
import type { Deployment } from "../../model/schema.ts";
import { counterexamples } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { edit, fixAt, withSettings } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { isUnchosen } from "./missing-store-choice.ts";
import { judgedTargets } from "./wording.ts";

const byHand =
  "`heal on` may not work with this image or layout of the store. Heal the store after each node, " +
  "as `milvusc explain drain` shows, or use a cloud's object store.";

const example = (setting: string): string =>
  "distributed < survive host; workload { vectors 1M; dim 768 }; roles { spread host }; mixcoord x2; proxy x2; " +
  "streamingnode x2; querynode x2; storage etcd(3) { spread host }, kafka(3) { spread host }, " +
  `minio(6) { spread host${setting} }; target k8s { tainted-nodes skip } >`;

export const manualHealing = defineRule({
  code: "manual-healing",
  severity: "warning",
  summary: "somebody must heal the object store whenever a member was away",
  why:
    "A member of MinIO or Silo that returns does not catch up. After a node upgrade, many files lack parts, " +
    "and the loss of one node's disks destroys them.",
  help: "Set `heal on` in the store's block.",
  source: "minio/minio cmd/mrf.go and cmd/data-scanner.go; measured: milvusc explain verification",
  messages: {
    production: message`a member of ${"store"} that was away does not catch up until you heal it by hand`,
    goal: message`"survive" holds only if you heal ${"store"} by hand whenever a node was away`,
  },
  examples: { wrong: example("; heal off"), right: example("") },
  check(context) {
    const { deployment, targets, environment, written, report } = context;
    const store = deployment.components.find(({ product }) => isLikeMinio(product));
    if (store === undefined || store.count === 1 || isUnchosen("heal", context, targets)) return;
    if (judgedTargets(targets).every((target) => healsOn(store, deployment, target))) return;

    const { name, product, count } = store;
    const turnedOff = written(["components", name, "heals"]);
    const obstacle = findHealObstacle(store, deployment, targets);
    const isForGoal = restsOnHealing(deployment, targets);
    const isWorthNote = environment === "production" && !turnedOff && !obstacle;
    if (!isForGoal && !isWorthNote) return;

    const setting = {
      statement: `storage ${product}(${count})`,
      words: written(["components", name]),
      setting: "heal on",
    };
    const turnOn = edit("write `heal on`", (cluster) => withSettings(cluster, [setting]));
    report(isForGoal ? "goal" : "production", {
      severity: isForGoal ? "warning" : "note",
      at: turnedOff ?? ["dependencies", "objects"],
      component: name,
      harm: "data",
      params: { store: name },
      ...(obstacle ? { help: byHand } : { fixes: fixAt(written([]), turnOn) }),
    });
  },
  yaml: {
    via: "never",
    reason: "It is about the statements `survive` and `heal`. The doctor compares the disks.",
  },
});

/** Returns whether a goal includes lost disks, and is otherwise met. While it is not, its errors come first. */
function restsOnHealing(deployment: Deployment, targets: readonly string[]): boolean {
  const loss = deployment.survival;
  if (loss === undefined || loss.unit === "process") return false;

  return judgedTargets(targets).some(
    (target) => counterexamples(topologyOf(deployment, target), loss).length === 0,
  );
}
