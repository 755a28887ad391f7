import { isTrue } from "../../../catalog/keys/values.ts";
import { type FixMaker, write } from "../../../compiler/passes/fixes.ts";
import { counted, milvusComponents, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

const channelsKey = "rootCoord.dmlChannelNum";
const usualChannels = 16;
/** What `tuning small` gives. A few more are a usual way to save topics. */
const developmentChannels = 2;

const example = (channels: number): string =>
  `distributed < milvus 2.6.27; environment test; streamingnode x4; config { ${channelsKey} ${channels} } >`;

/** The reported words are the key in `config`, or the `tuning` statement that stands for it. */
function addChannels(count: number): FixMaker {
  return (words) => {
    const isTuning = words.source.text.startsWith("tuning", words.start);
    return write(isTuning ? "tuning off" : `${channelsKey} ${count}`)(words);
  };
}

export const fewChannels = defineRule({
  code: "few-channels",
  severity: { development: "off", test: "note", production: "warning" },
  summary: "Milvus has too few channels, which limits writes and shards",
  why:
    "Each channel is written by a single streaming node, and each shard of a collection needs its own " +
    "channel. You also can't restore a backup of a collection that has more shards than there are channels.",
  help:
    `Increase ${channelsKey}, or remove \`tuning small\`. Milvus's default is ${usualChannels}, and ` +
    "channels can't be removed later.",
  source:
    "milvus-io/milvus internal/rootcoord/create_collection_task.go, internal/streamingcoord/server/balancer @2.6.11",
  messages: {
    nodes: message`there are ${"nodes"} streaming nodes but only ${"channels"}, so some nodes won't get any writes`,
    shards: message`with only ${"channels"}, a collection can have at most ${"shards"}`,
  },
  examples: { wrong: example(2), right: example(usualChannels) },
  check({ deployment, environment, report }) {
    const count = Number(valueOfKey(deployment, channelsKey));
    const hasListedTopics = isTrue(
      valueOfKey(deployment, "common.preCreatedTopic.enabled") ?? "false",
    );
    if (!(count > 0) || hasListedTopics) return;

    const nodes = milvusComponents(deployment)
      .filter(({ role }) => role === "streamingnode")
      .reduce((sum, component) => sum + (component.maxCount ?? component.count), 0);
    const at = ["configuration", channelsKey] as const;
    const channels = counted(count, "channel");
    const fixes = [addChannels(Math.max(nodes, usualChannels))];

    if (nodes > count) report("nodes", { at, params: { nodes, channels }, fixes });
    else if (count <= developmentChannels && environment === "production")
      report("shards", { at, params: { channels, shards: counted(count, "shard") }, fixes });
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    examples: {
      wrong: { standalone: 'ROOTCOORD_DMLCHANNELNUM: "2"' },
      right: { standalone: 'ROOTCOORD_DMLCHANNELNUM: "16"' },
    },
  },
});
