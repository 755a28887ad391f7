/** Names the Helm values that undo a switch of message queues. */

import type { Comparison, StoreChange } from "../pair.ts";

/** Returns the advice with the Helm values that keep a distributed cluster on its old queue, if they are known. */
export function valuesThatKeepQueue(
  { before: old, after: now }: Comparison,
  before: StoreChange["before"],
  after: StoreChange["after"],
): string | undefined {
  const [kept, dropped] = [before, after].map(({ product, placement, workloads }) =>
    product === "woodpecker" ? product : placement === "deployed" ? workloads[0] : undefined,
  );
  if (!now.chart || now.mode !== "distributed" || !kept || !dropped || kept === dropped)
    return undefined;
  const cause = old.mode === now.mode ? "" : "A distributed cluster has another default queue. ";
  return `${cause}Keep the old queue with \`${kept}.enabled: true\` and \`${dropped}.enabled: false\``;
}
