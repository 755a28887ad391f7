/** Milvus does not flush when it stops, so its last rows wait in a queue that deletes by age. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { outlastsStops } from "../../../catalog/stores/long-stop.ts";
import { describeLongStop, findBroker, hasRetention } from "../../../catalog/stores/retention.ts";
import { dependencyOf } from "../../../ir/queries.ts";
import type { Built } from "../../cluster/built.ts";

const notice = defineNotices({
  "unflushed-rows": {
    effect: "none",
    text: message`rows written in the last ten minutes may exist only in ${"product"}, which may delete them when
      its retention period ends. Before a long stop, flush each collection (see \`milvusc explain stopping\`).`,
  },
});

/** Returns a warning unless the queue is known to keep unflushed rows during a stop of any length. */
export function warnBeforeStop({ resolved: { deployment }, snapshot }: Built): readonly Notice[] {
  const { product } = dependencyOf(deployment, "queue");
  const broker = findBroker(deployment);
  if (!hasRetention(product) || (broker && outlastsStops(broker, deployment, snapshot.target)))
    return [];

  return [notice("unflushed-rows", { product })];
}

/** Returns the advice for a start on old data. Nothing tells how long ago `docker compose down` ran. */
export function warnAfterStop({ resolved: { deployment }, snapshot }: Built): readonly string[] {
  const broker = findBroker(deployment);
  return broker && !outlastsStops(broker, deployment, snapshot.target)
    ? [describeLongStop(broker.product)]
    : [];
}
