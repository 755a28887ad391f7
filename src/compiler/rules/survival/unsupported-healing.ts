import { findHealObstacle } from "../../catalog/stores/healing.ts";
import { defineRule, message } from "../rule.ts";

const helps = {
  sets: "Remove `heal on`, and heal the store by hand: see `milvusc explain drain`.",
  old: "Use a release from November 2023 or later, or remove `heal on`.",
  unknown:
    "If the image is built on that of MinIO or Silo, `allow` this. If not, remove `heal on`.",
};

export const unsupportedHealing = defineRule({
  code: "unsupported-healing",
  severity: "error",
  summary: "`heal on` cannot work in this object store",
  why:
    "Its script uses the tools and the entry point of the official image, " +
    "and expects a part of every object on every disk.",
  help: helps.sets,
  source: "minio/minio Dockerfile.release and cmd/endpoint-ellipses.go",
  messages: {
    sets: message`"heal on" needs all members of ${"store"} in one erasure set, which has at most 16`,
    old: message`"heal on" needs mc, which the image of ${"store"} lacks`,
    unknown: message`"heal on" needs bash, mc and docker-entrypoint.sh, which the image of ${"store"} may lack`,
  },
  examples: {
    wrong: "distributed < storage kafka(3), minio(18) { heal on } >",
    right: "distributed < storage kafka(3), minio(18) >",
  },
  check({ deployment, report }) {
    const store = deployment.components.find(({ heals }) => heals);
    const obstacle = store && findHealObstacle(store);
    if (store === undefined || obstacle === undefined) return;

    report(obstacle, {
      at: ["components", store.name, "heals"],
      component: store.name,
      severity: obstacle === "unknown" ? "warning" : "error",
      params: { store: store.name },
      help: helps[obstacle],
    });
  },
  yaml: { via: "never", reason: "It is about the setting `heal`." },
});
