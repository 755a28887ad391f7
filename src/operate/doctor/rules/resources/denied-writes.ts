import { normalizeKey } from "../../../../catalog/configuration.ts";
import { settingIn } from "../../../cluster/settings.ts";
import { milvusOf } from "../../../cluster/system.ts";
import { quotaStatesOf } from "../../evidence/requests.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const diskQuota = "quotaAndLimits.limitWriting.diskProtection.diskQuota";

/** By quota state. `exhausted-memory` reports the third. */
const helps: Readonly<Record<string, string>> = {
  DiskQuotaExhausted:
    `Raise \`${diskQuota}\`, or the disk quota of the database or collection. This quota is a Milvus setting, ` +
    "so a larger disk won't change it.",
  TimeTickLongDelay:
    "The Milvus nodes have fallen behind in processing writes. Give them more CPU, or write less until they catch up.",
};

const switches = [
  { key: "quotaAndLimits.limitWriting.forceDeny", what: "writes" },
  { key: "quotaAndLimits.limitReading.forceDeny", what: "searches and queries" },
] as const;

export const deniedWrites = defineSystemRule({
  code: "denied-writes",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "Milvus rejects writes because of a quota or a setting",
  symptoms: ["`disk quota exceeded`", "`time tick long delay`", "`deny to write`"],
  why: "Milvus rejects these requests from every client, but still reports itself as healthy.",
  help: "Raise the `quotaAndLimits` setting that the error message refers to.",
  source: "milvus-io/milvus internal/rootcoord/quota_center.go",
  messages: { denied: message`Milvus is rejecting ${"what"}` },
  check(system, report) {
    const milvus = milvusOf(system);
    const spanOfKey = (key: string) =>
      system.file?.settings.get(normalizeKey(key))?.at ?? serviceSpanOf(milvus[0]);
    const failure = system.write?.steps.find(({ outcome }) => outcome === "failed");
    const refusal = failure
      ? [`the write test failed at the "${failure.name}" step: ${failure.text}`]
      : [];
    const [state] = quotaStatesOf(system);
    if (state !== undefined) {
      report("denied", {
        at: spanOfKey(diskQuota),
        seen: [`the Milvus coordinator reports the quota state ${state}`, ...refusal],
        help: helps[state],
        params: { what: "writes" },
      });
      return;
    }
    // No metric shows these, and the REST API of 2.3 lets requests pass that other clients are denied.
    const view = system.running ?? system.file;
    for (const { key, what } of switches) {
      const isSet = milvus.some(
        (member) =>
          member.quotaStates && /^(?:t|true|1)$/i.test(settingIn(member, view, key) ?? ""),
      );
      if (!isSet) continue;
      report("denied", {
        at: spanOfKey(key),
        seen: [`${key} is set to true`, ...refusal],
        // Somebody may want a cluster that only reads.
        severity: system.write === undefined ? "warning" : "error",
        help: `If this isn't intentional, remove the \`${key}\` setting.`,
        params: { what },
      });
    }
  },
});
