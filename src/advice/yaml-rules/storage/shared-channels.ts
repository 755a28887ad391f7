import { sharedChannels } from "../../rules/storage/shared-channels.ts";
import { defineYamlCheck } from "../rule.ts";
import { hasSameNames, sharersOf, twoStandalones } from "./shared-place.ts";

export const sharedChannelsInYaml = defineYamlCheck(sharedChannels, {
  via: "view",
  help: "Give each cluster its own `msgChannel.chanNamePrefix.cluster`.",
  examples: {
    wrong: twoStandalones(["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka.internal:9092"]),
    right: twoStandalones(
      ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka.internal:9092"],
      "MSG_CHANNEL_CHAN_NAME_PREFIX_CLUSTER: second",
    ),
  },
  check(context) {
    for (const one of sharersOf(context, "queue").filter(hasSameNames))
      context.report("same", { ...one, params: { ...one.params, kind: one.store.product } });
  },
});
