import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { using } from "../../../base/diagnostics/define.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { safeMembers } from "../../../catalog/catalog.ts";
import { productOf } from "../../../catalog/products.ts";
import { hasLogInObjects, replicatedQueueFor } from "../../../catalog/stores/woodpecker-log.ts";
import { addStatements, edit, replaced } from "../../../compiler/passes/fixes.ts";
import { mayHaveReplicas } from "../../../compiler/passes/ports/shared-host-port.ts";
import { firstComponent, listed } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Dependency } from "../../../ir/schema.ts";
import { distributed, safeMinio } from "../examples.ts";
import { fixStores, leaveWoodpecker } from "../survival/store-patch.ts";
import { values } from "../yaml-examples.ts";
import { findDroppedCount } from "./dropped-members.ts";

export const singleMember = defineRule({
  code: "single-member",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "a data store has only one replica in production",
  why: "There's no other replica to take over during a restart or disk failure.",
  help:
    "Run several replicas by putting a count after the name in `storage`, as in `etcd(3)`, or use " +
    "an `external` service.",
  dataWarning: dataWarnings.otherMembers,
  source: "milvus-io/milvus.io src/utils/sizingTool.ts",
  messages: {
    metadata: message`${"product"} has only one member, so if it fails, all Milvus processes will lose their sessions
      and exit`,
    objects: message`${"product"} has only one replica, so if it fails, flushing, loading and index builds will stop`,
    several: message`${"products"} each have only one replica, so if any of them fails, the cluster will stop`,
    queue: message`${"product"} has only one replica, so if it fails, inserts, deletes and new searches will stop`,
  },
  examples: {
    wrong: `${distributed}; storage kafka(3) { disk 96Gi }, etcd(1), minio(6) { ${safeMinio} } >`,
    right: `${distributed}; storage kafka(3) { disk 96Gi }, etcd(3), minio(6) { ${safeMinio} } >`,
  },
  check({ deployment, origins, targets, place, report }) {
    // With a goal, `unmet-survival` decides.
    if (deployment.survival) return;
    const unwritten: Dependency[] = [];
    for (const dependency of deployment.dependencies) {
      const { kind, product, members } = dependency;
      if (members !== 1) continue;
      // A standalone is a single point of failure anyway, so a single etcd or MinIO is fine. A separate queue is still
      // checked, because by default the queue runs inside Milvus.
      if (deployment.mode === "standalone" && kind !== "queue") continue;
      const at = ["dependencies", kind] as const;
      const count = findDroppedCount(origins, kind)?.count ?? safeMembers[kind];
      const canGrow = productOf(product)?.members.most !== 1;
      const grown = {
        replaces: product,
        product: canGrow ? product : "minio",
        count,
        spread: undefined,
      };
      // Several members would put Woodpecker's log at risk.
      if (kind === "objects" && hasLogInObjects(deployment.dependencies)) {
        const stores = `${replicatedQueueFor(targets)}, ${grown.product}(${count})`;
        report(kind, {
          at,
          component: firstComponent(deployment, dependency),
          params: { product },
          help: `Use a cloud object store, or replace Woodpecker and ${product} with \`${stores}\`.`,
          fixes: fixStores(place([]), deployment, [leaveWoodpecker(targets), grown]),
        });
        continue;
      }
      if (origins.get(at)?.kind === "default") {
        unwritten.push(dependency);
        continue;
      }
      if (!canGrow) {
        const help = "Use a product that supports several replicas, or an `external` service.";
        report(kind, {
          at,
          component: firstComponent(deployment, dependency),
          params: { product },
          help,
          fixes: kind === "objects" ? fixStores(place([]), deployment, [grown]) : [],
        });
        continue;
      }
      const more = `${product}(${count})`;
      // If the statement has an error, `words` may be the whole statement, which must not be replaced.
      const replace = edit(using(more), (words) =>
        textOfSpan(words).startsWith(product) ? replaced(words, more) : [],
      );
      report(kind, {
        at,
        component: firstComponent(deployment, dependency),
        params: { product },
        fixes: mayHaveReplicas(deployment, product) ? [replace] : [],
      });
    }
    const [first, other] = unwritten;
    if (first === undefined) return;
    const items = unwritten.map(({ kind, product }) => `${product}(${safeMembers[kind]})`);
    const statement = `storage ${items.join(", ")}`;
    const isFree = unwritten.every(({ product }) => mayHaveReplicas(deployment, product));
    report(other === undefined ? first.kind : "several", {
      at: [],
      params: { product: first.product, products: listed(unwritten.map(({ product }) => product)) },
      ...advising`Use ${toWrite(statement)}.`,
      fixes: isFree ? [addStatements(statement)] : [],
    });
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    help:
      "Use a managed service, or run several replicas. A replicated object " +
      "store needs Kafka or Pulsar as the message queue.",
    examples: {
      wrong: values("etcd: { replicaCount: 1 }"),
      right: values("etcd: { replicaCount: 3 }"),
    },
  },
});
