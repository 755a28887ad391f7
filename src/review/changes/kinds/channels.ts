/** Finds changes of the number of channels, the topics of the message queue through which Milvus writes. */

import { isAtLeast } from "../../../catalog/version.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";
import { defineChange } from "../kind.ts";
import { partsNamed } from "../subject.ts";
import { findVersionChange, versionOf } from "./versions.ts";

const channelsKey = "rootCoord.dmlChannelNum";

function countChannels(view: View): number {
  return Number(resolvedOf(settingOf(view, channelsKey)) ?? 16);
}

export const fewerChannels = defineChange({
  code: "fewer-channels",
  rank: "outage",
  needsManualStep: true,
  summary: "the number of channels shrinks in the upgrade to Milvus 2.6",
  why:
    "Milvus 2.6 releases from before July 2026 forget the higher-numbered channels, " +
    "and collections that use them stop working.",
  help: "Keep the old number of channels until the upgrade is done.",
  source: "milvus-io/milvus#50905",
  example: {
    target: "compose",
    before: "standalone < milvus 2.5.27; storage rocksmq >",
    after: "standalone < milvus 2.6.18; storage rocksmq; config { rootCoord.dmlChannelNum 4 } >",
  },
  find(comparison) {
    const [from, to] = [countChannels(comparison.before), countChannels(comparison.after)];
    return findVersionChange(comparison, (old, now) => {
      if (!(to < from) || isAtLeast(old, "2.6.0") || !isAtLeast(now, "2.6.0")) return false;
      return {
        subjects: partsNamed(channelsKey),
        message: `the number of message channels (${channelsKey}) will change from ${from} to ${to}`,
        causes: [["configuration", channelsKey]],
      };
    });
  },
});

export const permanentChannels = defineChange({
  code: "permanent-channels",
  rank: "restart",
  summary: "the number of channels changes, and Milvus never removes one",
  why:
    "Milvus 2.6 and later never remove a channel. A lower number only limits how many " +
    "shards new collections can have.",
  help: "You won't be able to undo this, because Milvus never removes a channel.",
  source: "milvus-io/milvus internal/streamingcoord/server/balancer/channel/manager.go @2.6.11",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; mixcoord x2; config { rootCoord.dmlChannelNum 2 } >",
    after: "distributed < milvus 2.6.27; mixcoord x2; config { rootCoord.dmlChannelNum 4 } >",
  },
  find({ before, after }) {
    const version = versionOf(before);
    const settings = [before, after].map((view) => settingOf(view, channelsKey));
    const isUnknown = settings.some((setting) => setting && !Number(resolvedOf(setting)));
    if (version === undefined || !isAtLeast(version, "2.6.0") || isUnknown) return [];

    const [from, to] = [countChannels(before), countChannels(after)];
    if (from === to) return [];

    const loweringHelp =
      `Keep it at ${from}. Milvus will continue to use all existing channels, so this saves ` +
      "nothing, and milvusc's startup data check would miss writes to the higher-numbered ones.";
    return [
      {
        subjects: partsNamed(channelsKey),
        message: `the number of message channels (${channelsKey}) will change from ${from} to ${to}`,
        causes: [["configuration", channelsKey]],
        at: settings[1]?.at,
        ...(to < from && { help: loweringHelp }),
      },
    ];
  },
});
