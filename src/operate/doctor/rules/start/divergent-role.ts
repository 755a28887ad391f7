import { normalizeKey } from "../../../../catalog/configuration.ts";
import { divergenceOf } from "../../../cluster/settings.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { apply, applyProgram } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const divergentRole = defineSystemRule({
  code: "divergent-role",
  severity: "error",
  effect: "replaces",
  summary: "one Milvus role uses a different root path or bucket than the others",
  symptoms: ["a node never joins the cluster, or collections don't load"],
  why:
    "Milvus roles use these settings to find each other and their data. A role with a different value isn't " +
    "part of the cluster.",
  help:
    "Set the same `etcd.rootPath`, `minio.bucketName` and `minio.rootPath` on every role, using the values " +
    "under which your data is stored.",
  source: "milvus.io/docs/configure_etcd.md",
  messages: {
    divergent: message`\`${"key"}\` is different on ${"who"} than on the other Milvus roles`,
  },
  check(system, report) {
    // Two releases in a namespace should differ.
    if ((system.objects?.releases?.length ?? 0) > 1) return;
    const divergence = divergenceOf(system.members, system.running ?? system.file);
    if (divergence === undefined) return;
    const { key, usual, value, odd } = divergence;
    const who = namesOf(odd);
    const member = system.members.find((one) => one === odd[0]);
    const written = system.file?.roleSettings?.get(member?.workload?.name ?? "");
    // `apply` cannot know that the role's own place has no rows, and would refuse to leave it.
    const allow = `allow data-left-behind "${odd[0]?.service} had a wrong ${key}"`;
    const change = applyProgram(system)
      ? `add \`${allow}\` to the cluster, and apply the change`
      : "and apply the change";
    report("divergent", {
      at: written?.get(normalizeKey(key))?.at ?? serviceSpanOf(member),
      seen: [`the value is "${value}" on ${who}, but "${usual}" on the others`],
      help: `If your data is under "${usual}", set \`${key}\` to that value on ${who} too, ${change}.`,
      commands: apply(system),
      params: { who, key },
    });
  },
});
