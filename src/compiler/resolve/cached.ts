/** An editor compiles after each keystroke. A cluster whose statements are the same objects is not deployed again. */
import { createCache } from "../../base/text/once.ts";
import { deploy } from "./deploy.ts";

const deployments = createCache<ReturnType<typeof deploy>>();

export const deployOnce: typeof deploy = (cluster, plan) => {
  if (plan.withoutRegistry) return deploy(cluster, plan);

  const pairing = cluster.pair ? [cluster.pair.statement] : [];
  const inputs = [plan.knownCodes, plan.fileKeys, ...pairing, cluster.body];
  return deployments(inputs, () => deploy(cluster, plan));
};
