import { unsafeFix } from "../../../base/diagnostics/define.ts";
import { isLikeMinio } from "../../catalog/products.ts";
import { findHealObstacle } from "../../catalog/stores/healing.ts";
import { counterexamples } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { type FixMaker, fixAt, withSettings } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { judgedTargets } from "./wording.ts";

const byHand =
  "`heal on` may not work with this image or number of members. Heal the store after each node, " +
  "as `milvusc explain drain` shows, or use a cloud's object store.";

const example = (setting: string): string =>
  "distributed < survive host; workload { vectors 1M; dim 768 }; roles { spread host }; mixcoord x2; proxy x2; " +
  "streamingnode x2; querynode x2; storage etcd(3) { spread host }, kafka(3) { spread host }, " +
  `minio(6) { spread host${setting} }; target k8s { tainted-nodes skip } >`;

export const manualHealing = defineRule({
  code: "manual-healing",
  severity: "warning",
  summary: "`survive` holds only if somebody heals the object store after each absence of a node",
  why:
    "A member of MinIO or Silo that returns does not catch up. After a node upgrade, many files lack parts, " +
    "and the loss of one node's disks destroys them.",
  help: "Write `heal on` in the block of the store.",
  source: "minio/minio cmd/mrf.go and cmd/data-scanner.go; measured: milvusc explain verification",
  messages: {
    manual: message`the goal holds only if you heal ${"store"} by hand whenever a node was away`,
  },
  examples: { wrong: example(""), right: example("; heal on") },
  check({ deployment, targets, written, report }) {
    const loss = deployment.survival;
    const store = deployment.components.find(({ product }) => isLikeMinio(product));
    // A lost process comes back with its disk.
    if (loss === undefined || loss.unit === "process" || store === undefined || store.heals) return;

    // While the goal is unmet, its errors come first.
    const isMet = judgedTargets(targets).some(
      (target) => counterexamples(topologyOf(deployment, target), loss).length === 0,
    );
    if (!isMet) return;

    const { name, product, count } = store;
    const turnedOff = written(["components", name, "heals"]);
    const setting = {
      statement: `storage ${product}(${count})`,
      words: written(["components", name]),
      setting: "heal on",
    };
    const turnOn: FixMaker = (cluster) => [
      {
        ...unsafeFix("write `heal on`", ...withSettings(cluster, [setting])),
        warning: `The members of ${name} restart once, in turn.`,
      },
    ];
    report("manual", {
      at: turnedOff ?? ["dependencies", "objects"],
      component: name,
      harm: "data",
      params: { store: name },
      ...(findHealObstacle(store) ? { help: byHand } : { fixes: fixAt(written([]), turnOn) }),
    });
  },
  yaml: { via: "never", reason: "It is about the statement `survive`." },
});
