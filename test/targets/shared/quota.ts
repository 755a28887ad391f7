/** Sums up pods as a ResourceQuota does, to judge the header's line `Quota:`. */
import { parseBytes, parseCpu } from "../../../src/ir/quantity.ts";

export const quotaPrograms = ["pulsar(3)", "pulsar", "kafka(3)"].map(
  (
    queue,
  ) => `cluster m distributed < milvus 2.6.27; workload { vectors 5M; dim 768 }; storage ${queue}
    querynode x4..8 { cpu 1500m..4; memory 8Gi..16Gi }; proxy x2 { cpu 1..; memory ..2Gi }
    backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret dumps } } >`,
);

const amount = (name, text) => (name.endsWith("cpu") ? parseCpu : parseBytes)(String(text)) ?? 0;

export function statedQuota(header) {
  const pairs = /^# Quota: +(\S+),/m
    .exec(header)[1]
    .split(",")
    .map((pair) => pair.split("="));
  return Object.fromEntries(pairs.map(([name, text]) => [name, amount(name, text)]));
}

export function neededQuota(objects) {
  const sums = { "requests.cpu": 0, "requests.memory": 0, "limits.cpu": 0, "limits.memory": 0 };
  for (const { spec, metadata } of objects) {
    const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
    if (pod === undefined) continue;
    const scaler = objects.find((one) => one.spec?.scaleTargetRef?.name === metadata.name);
    for (const name of Object.keys(sums)) {
      const [kind, what] = name.split(".");
      const of = ({ resources }) =>
        amount(name, resources?.[kind]?.[what] ?? resources?.limits?.[what]);
      const running = pod.containers.reduce((sum, one) => sum + of(one), 0);
      sums[name] +=
        (scaler?.spec.maxReplicas ?? spec.replicas ?? 1) *
        Math.max(running, ...(pod.initContainers ?? []).map(of));
    }
  }
  return sums;
}
