import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { using } from "../../../base/diagnostics/define.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { findHealObstacle, healsOn } from "../../../catalog/stores/heal-obstacles.ts";
import { edit, fixAt, withSettings } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { counterexamples } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { isUnchosen } from "./missing-store-choice.ts";
import { judgedTargets } from "./wording.ts";

const byHand =
  "`heal on` may not work with this object store's image or layout. Heal the object store manually after " +
  "each node is back, as shown in `milvusc explain drain`, or use a cloud object store.";

const example = (setting: string): string =>
  "distributed < survive host; workload { vectors 1M; dim 768 }; roles { spread host }; mixcoord x2; proxy x2; " +
  "streamingnode x2; querynode x2; storage etcd(3) { spread host }, kafka(3) { spread host }, " +
  `minio(6) { spread host${setting} }; target k8s { tainted-nodes skip } >`;

export const manualHealing = defineRule({
  code: "manual-healing",
  severity: "warning",
  summary: "the object store must be healed manually whenever a replica has been down",
  why:
    "Without healing, a MinIO or Silo replica doesn't catch up on the writes that it missed. After a node " +
    "upgrade, many files are missing parts, and losing one node's disks would destroy them.",
  ...advising`Set ${toWrite("heal on")} in the braces after the object store's name in \`storage\`, so that replicas
    catch up automatically.`,
  source: "minio/minio cmd/mrf.go and cmd/data-scanner.go; measured: milvusc explain verification",
  messages: {
    production: message`after a ${"store"} replica has been down, it won't catch up until you heal it manually`,
    goal: message`the \`survive\` goal is only met if you heal ${"store"} manually after each node outage`,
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
    const turnOn = edit(using("heal on"), (cluster) => withSettings(cluster, [setting]));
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
    reason:
      "It checks the `survive` and `heal` statements. For a running " +
      "cluster, `milvusc doctor` compares the disks.",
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
