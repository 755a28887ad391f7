/** The commands with which a user waits until a new cluster serves. */

import { type Installation, slotsOf, subchartName } from "../charts/installation.ts";
import { pulsarLabels } from "../charts/slots.ts";

/** Since Milvus 2.6, a proxy is ready before the queue is, and a client's first requests would fail. */
export function releaseWaits(layout: Installation): readonly string[] {
  const client = `deployment/${layout.fullName}-${layout.client.component.role}`;
  const queue = queueStatefulSets(layout).map((name) => `statefulset/${name}`);
  return [...queue, client].map((workload) => `rollout status ${workload}`);
}

function queueStatefulSets(layout: Installation): readonly string[] {
  if (slotsOf(layout, "messages").length > 0) {
    const pulsar = subchartName(layout.pulsar, layout);
    return [`${pulsar}-${pulsarLabels.broker}`, `${pulsar}-${pulsarLabels.proxy}`];
  }

  return [
    ...slotsOf(layout, "brokers").map(({ slot }) => subchartName(slot.section, layout)),
    ...slotsOf(layout, "log").map(({ slot }) => `${layout.fullName}-${slot.section}`),
  ];
}
