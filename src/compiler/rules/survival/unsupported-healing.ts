import { findHealObstacle } from "../../catalog/stores/heal-obstacles.ts";
import { placeOfKey } from "../../model/own-values.ts";
import { defineRule, message } from "../rule.ts";

const byHand = "Remove `heal on`, and heal the store by hand: see `milvusc explain drain`.";

const helps = {
  sets: byHand,
  drives: byHand,
  tls: byHand,
  shell: "Use the same release without `-distroless`, or remove `heal on`.",
  old: "Use a release from November 2023 or later, or remove `heal on`.",
  unknown:
    "If the image is built on that of MinIO or Silo, `allow` this. If not, remove `heal on`.",
};

export const unsupportedHealing = defineRule({
  code: "unsupported-healing",
  severity: "error",
  summary: "`heal on` cannot work in this object store",
  why:
    "`heal on` adds a script that repairs a returning member. " +
    "It uses the tools and the entry point of the official image, " +
    "and expects a part of every object on every disk.",
  help: byHand,
  source: "minio/minio Dockerfile.release and cmd/endpoint-ellipses.go",
  messages: {
    sets: message`"heal on" needs all members of ${"store"} in one erasure set, which has at most 16`,
    drives: message`"heal on" needs exactly one disk for each member of ${"store"}`,
    tls: message`"heal on" cannot connect to ${"store"} with TLS`,
    shell: message`"heal on" needs bash, which the image of ${"store"} lacks`,
    old: message`"heal on" needs mc, which the image of ${"store"} lacks`,
    unknown: message`"heal on" needs bash, mc and docker-entrypoint.sh, which the image of ${"store"} may lack`,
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
  yaml: { via: "never", reason: "It is about the setting `heal`." },
});
