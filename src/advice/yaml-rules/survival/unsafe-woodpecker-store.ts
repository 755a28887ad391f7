import { findUnsafeLogStore } from "../../../catalog/stores/woodpecker-log.ts";
import type { View } from "../../../view/view.ts";
import {
  maintenance,
  unsafeWoodpeckerStore,
} from "../../rules/survival/unsafe-woodpecker-store.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

const woodpeckerValues = ["pulsarv3: { enabled: false }", "woodpecker: { enabled: true }"] as const;

export const unsafeWoodpeckerStoreInYaml = defineYamlCheck(unsafeWoodpeckerStore, {
  via: "view",
  harm: "data",
  examples: {
    wrong: values(...woodpeckerValues, "minio: { mode: distributed, replicas: 4 }"),
    right: values(...woodpeckerValues, "minio: { mode: standalone }"),
  },
  check({ view, stores, report }) {
    const store = findUnsafeLogStore(stores);
    if (store === undefined) return;

    const { product, members } = store;
    const queue = stores.find(({ kind }) => kind === "queue");
    report("members", {
      at: queue?.at ?? store.at ?? view.root.at,
      component: product,
      params: { product, members },
      ...(view.chart && { help: `${adviseChart(view)} ${maintenance}` }),
    });
  },
});

function adviseChart({ mode }: View): string {
  return mode === "standalone"
    ? "Use another message queue by setting `standalone.messageQueue: rocksmq`, or run one replica with " +
        "`minio.mode: standalone`."
    : "Use Pulsar as the message queue by setting `woodpecker.enabled: false` and `pulsarv3.enabled: true`.";
}
