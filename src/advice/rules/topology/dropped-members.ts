import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { firstComponent } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Origins, ParentCount } from "../../../ir/origins.ts";
import type { Dependency } from "../../../ir/schema.ts";

const example = (store: string): string =>
  "cluster base < milvus 2.6.27; storage etcd(3) >\n" +
  `cluster a distributed extends base < storage ${store} { disk 20Gi } >`;

export const droppedMembers = defineRule({
  code: "dropped-members",
  severity: "warning",
  summary:
    "a cluster redeclares an inherited data store without its replica count, and so gets only one replica",
  why:
    "A data store without a number has one replica, and `extends` doesn't carry the " +
    "number over. If that replica fails, there's no other to take over.",
  help: "Repeat the number of replicas in this cluster.",
  dataWarning: dataWarnings.otherMembers,
  source: "`milvusc explain inheritance`",
  messages: {
    dropped: message`${"product"} has 1 replica here, but ${"count"} in the cluster that this one extends`,
  },
  examples: { wrong: example("etcd"), right: example("etcd(3)") },
  check({ deployment, origins, report }) {
    for (const dependency of deployment.dependencies) {
      const { kind, product, members } = dependency;
      const parent = findDroppedCount(origins, kind);
      // Without a number, Woodpecker runs inside Milvus. There is no other way to write that.
      if (parent === undefined || members !== 1) continue;

      const [single, inherited] = [`${product}(1)`, `${product}(${parent.count})`];
      report("dropped", {
        at: ["dependencies", kind],
        component: firstComponent(deployment, dependency),
        params: { product, count: parent.count },
        see: [{ at: parent.span, message: "the parent cluster's replica count" }],
        help:
          "If you want one replica, or the cluster already runs with one, use " +
          `\`${single}\`. Otherwise, use \`${inherited}\`.`,
        fixes: [write(inherited), write(single)],
      });
    }
  },
  yaml: { via: "never", reason: "It checks `extends`, which only cluster files have." },
});

/** Returns the parent's number of members, if the cluster names the store without a number. */
export function findDroppedCount(
  origins: Origins,
  kind: Dependency["kind"],
): ParentCount | undefined {
  const origin = origins.get(["dependencies", kind, "members"]);
  return origin?.kind === "default" ? origin.droppedCount : undefined;
}
