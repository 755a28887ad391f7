import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import { channelPrefix, haveSameRootPath, placeOfSharing, sharedServices } from "./sharing.ts";

export const one = 'cluster one distributed < milvus 2.5.27; external kafka "kafka.lan:9092" >\n';

export const sharedChannels = defineWorkspaceRule({
  code: "shared-channels",
  severity: "error",
  summary: "two clusters use the same topics in a message queue",
  why: "Data inserted into one cluster can end up in the other, or be dropped.",
  help: 'Give each cluster a different `root-path "…"`, which becomes part of its topic names.',
  dataWarning: dataWarnings.otherName,
  source: "milvus-io/milvus#6363; configs/milvus.yaml (msgChannel.chanNamePrefix.cluster)",
  messages: {
    same: message`clusters ${"names"} use the same topics in ${"kind"} at ${"address"}`,
  },
  examples: {
    wrong: `cluster one distributed < milvus 2.5.27; external kafka "kafka.lan:9092" >
cluster two distributed < milvus 2.5.27; expose client 127.0.0.1:19531; external kafka "kafka.lan:9092" >`,
    right:
      `${one}cluster two distributed < milvus 2.5.27; expose client 127.0.0.1:19531; external kafka ` +
      `"kafka.lan:9092" { root-path "two" } >`,
  },
  check({ resolved, report }) {
    const sharing = sharedServices(resolved, "metadata", haveSameRootPath);
    const clashes = sharedServices(
      resolved,
      "queue",
      (a, b) => channelPrefix(a) === channelPrefix(b),
    );
    // Skip clusters that also share an etcd root path, because `shared-root-path` already reports them.
    const reported = new Set(sharing.map(({ later }) => later));
    for (const shared of clashes) {
      const { names, later, address, kind } = shared;
      if (reported.has(later)) continue;
      report("same", {
        ...placeOfSharing(shared, "root-path"),
        params: { names, kind, address },
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
