import { imageOf, isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { cloudOf, conditionalWrites } from "../../../catalog/stores/clouds.ts";
import { conditionWriteKey, garageRegion } from "../../../catalog/stores/other-stores.ts";
import {
  hasFeature,
  isAtLeast,
  isNewerSeries,
  lineName,
  lineOf,
} from "../../../catalog/version.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import {
  dependencyOf,
  externalOf,
  findPrerelease,
  imageName,
  valueOfKey,
} from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { redirected } from "../../../ir/registry.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { adviceForImage, imageSetting } from "./image-changes.ts";

const least = "RELEASE.2024-12-18T13-15-44Z";

const withLocks = {
  severity: "warning",
  why: "Milvus will work, but it relies only on etcd to stop two processes from writing to the same log.",
} as const;

const disabling = `\`config { ${conditionWriteKey} disable }\``;

const withoutSetting = {
  why:
    "Milvus 2.6.24 and later won't start. If the cluster used a different object store before, nothing stops " +
    "a second process from writing to the same log.",
  help: `Add ${disabling}, so that Woodpecker uses locks in etcd instead.`,
} as const;

/** Garage has a region of its own name. */
function isGarage(deployment: Deployment): boolean {
  const [address] = externalOf(deployment, "objects")?.addresses ?? [];
  if (address === undefined) return false;
  const isNamed = address.port === 3900 && /\bgarage\b/i.test(address.host);
  return isNamed || valueOfKey(deployment, "minio.region") === garageRegion;
}

export const missingConditionalWrites = defineRule({
  code: "missing-conditional-writes",
  severity: "error",
  summary: "Woodpecker uses an object store that doesn't support conditional writes",
  why: "Without conditional writes, this Milvus version panics at startup.",
  background:
    "Milvus 2.6.0 to 2.6.7 exit on every start with `CheckIfConditionWriteSupport failed`. Milvus 2.6.8 to 2.6.23 " +
    "try for about a minute, and then use locks in etcd. Later versions don't start until you set " +
    "`woodpecker.logstore.fencePolicy.conditionWrite` to `disable`.",
  help: `Use MinIO ${least} or later.`,
  source: "zilliztech/woodpecker#54; milvus-io/web-content v3.0.x/site/en/adminGuide/woodpecker.md",
  messages: {
    missing: message`MinIO ${"release"} doesn't support conditional writes, which the Woodpecker message queue needs`,
    replaced: message`MinIO ${"release"} doesn't support conditional writes, so the Woodpecker message queue will
      use locks in etcd instead`,
    ignored: message`Garage ignores conditional writes, which the Woodpecker message queue in Milvus ${"version"}
      ${"need"}`,
    refused: message`MinIO ${"release"} doesn't support conditional writes, and Milvus ${"version"} doesn't fall
      back to locks automatically`,
    cloud: message`the Woodpecker message queue in Milvus ${"version"} can't make conditional writes to ${"store"}`,
  },
  examples: {
    wrong:
      'milvus 2.6.6; allow known-vulnerability "old"; storage minio { image ' +
      '"milvusdb/minio:RELEASE.2024-05-28T17-19-04Z" }',
    right: `cluster a standalone < milvus 2.6.27; storage minio { image "milvusdb/minio:${least}" } >`,
  },
  check({ deployment, report }) {
    const { milvusVersion } = deployment;
    if (dependencyOf(deployment, "queue").product !== "woodpecker") return;
    // Before Milvus 2.6, `unsupported-queue` already rejects woodpecker.
    if (!hasFeature(milvusVersion, "woodpecker")) return;
    // Woodpecker got its test of the store only after 2.6.0-rc1.
    if (findPrerelease(deployment)) return;
    const hasLocks = hasFeature(milvusVersion, "etcdLocks");
    const { product: kind, login } = dependencyOf(deployment, "objects");
    const endpoints = externalOf(deployment, "objects")?.addresses;
    const cloud = endpoints && conditionalWrites[cloudOf({ kind, endpoints })];
    const since = login === undefined ? cloud?.identity : cloud?.keys;
    if (cloud !== undefined && since !== undefined && !isAtLeast(milvusVersion, since))
      report("cloud", {
        at: ["dependencies", "objects"],
        params: { version: milvusVersion, store: cloud.title },
        help: `Use Milvus ${since} or later. For a new cluster, you can also choose another message queue.`,
        ...(hasLocks && withLocks),
      });
    const isDisabled = valueOfKey(deployment, conditionWriteKey)?.toLowerCase() === "disable";
    if (isGarage(deployment) && !(hasLocks && isDisabled))
      report("ignored", {
        at: ["dependencies", "objects"],
        params: { version: milvusVersion, need: hasLocks ? "uses by default" : "needs" },
        // Only a name says that it is Garage.
        severity: "warning",
        ...(hasLocks ? withoutSetting : { help: `Use Milvus 2.6.8 or later, with ${disabling}.` }),
      });
    for (const component of deployment.components) {
      const { name, image } = component;
      const release = releaseOf(image);
      if (imageName(image) !== "minio" || isReleaseAtLeast(release, least)) continue;
      const known = redirected(imageOf("minio", lineName(milvusVersion)), deployment);
      const place = {
        at: ["components", name, "image"],
        params: { release },
        ...adviceForImage(
          component,
          known,
          write(imageSetting(component.product, known, deployment)),
        ),
      } as const;
      if (hasFeature(milvusVersion, "noAutomaticLocks") && !isDisabled)
        report("refused", {
          ...place,
          params: {
            release,
            version: isNewerSeries(milvusVersion) ? lineOf(milvusVersion).name : milvusVersion,
          },
          // A cluster that comes from 2.6 has the choice of locks in its etcd, and starts.
          severity: "warning",
          why: "A new cluster won't start.",
          help: `Use MinIO ${least} or later, or add ${disabling}.`,
        });
      else if (hasLocks) report("replaced", { ...place, ...withLocks });
      else report("missing", place);
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["version", "settings"],
    isTolerated: true,
    examples: {
      wrong: {
        minio: "image: minio/minio:RELEASE.2023-03-20T20-16-18Z",
        standalone: "MQ_TYPE: woodpecker",
      },
      right: { standalone: "MQ_TYPE: woodpecker" },
    },
  },
});
