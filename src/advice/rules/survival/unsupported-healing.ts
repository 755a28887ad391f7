import { findHealObstacle } from "../../../catalog/stores/heal-obstacles.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { placeOfKey } from "../../../ir/own-values.ts";

const byHand =
  "Remove `heal on`, and repair the object store manually after a replica has been down (see `milvusc explain drain`).";

const helps = {
  sets: `${byHand} In a new cluster, you can use 16 replicas or fewer instead.`,
  drives: byHand,
  tls: byHand,
  shell: "Use the same release without `-distroless`, or remove `heal on`.",
  old: "Use a release from November 2023 or later, or remove `heal on`.",
  unknown:
    "Remove `heal on`. If your image is based on MinIO's or Silo's, you can keep it and " +
    'add `allow unsupported-healing "REASON"` to the cluster file.',
};

export const unsupportedHealing = defineRule({
  code: "unsupported-healing",
  severity: "error",
  summary: "`heal on` can't work with this object store",
  why:
    "`heal on` adds a script that repairs a replica when it comes back. The script needs the official " +
    "image's tools and entrypoint, and expects every disk to have a part of every object.",
  help: byHand,
  source: "minio/minio Dockerfile.release and cmd/endpoint-ellipses.go",
  messages: {
    sets: message`\`heal on\` supports at most 16 ${"store"} replicas, because they must all be in one erasure set`,
    drives: message`\`heal on\` needs exactly one disk for each ${"store"} replica`,
    tls: message`\`heal on\` can't connect to ${"store"} over TLS`,
    shell: message`\`heal on\` needs bash, which isn't in the ${"store"} image`,
    old: message`\`heal on\` needs the \`mc\` client, which isn't in the ${"store"} image`,
    unknown: message`\`heal on\` needs bash, mc and docker-entrypoint.sh, which may not be in the ${"store"} image`,
  },
  examples: {
    wrong: "distributed < storage kafka(3), minio(18) { heal on } >",
    right: "distributed < storage kafka(3), minio(18) >",
  },
  check({ deployment, targets, origins, ownPlaces, report }) {
    // The default gives way to an obstacle.
    const store = deployment.components.find(
      ({ name, heals }) => heals && origins.get(["components", name, "heals"])?.kind !== "default",
    );
    const obstacle = store && findHealObstacle(store, deployment, targets);
    if (store === undefined || obstacle === undefined) return;

    const { reason, ownValue } = obstacle;
    const places = ownValue && ownPlaces?.get(ownValue.target);
    report(reason, {
      see: places
        ? [{ at: placeOfKey(places, ownValue.key), message: "because of this value" }]
        : [],
      at: ["components", store.name, "heals"],
      component: store.name,
      // A release that runs with such own values must still build.
      severity: reason === "unknown" || ownValue ? "warning" : "error",
      params: { store: store.name },
      help: helps[reason],
    });
  },
  yaml: { via: "never", reason: "It checks the `heal` setting, which only cluster files have." },
});
