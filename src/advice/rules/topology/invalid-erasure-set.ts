import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { safeMembers } from "../../../catalog/catalog.ts";
import { productOf } from "../../../catalog/products.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

const whySmall = {
  two: "Writes need more than half of the replicas, and reads need at least half.",
  three: "Each object is split across the 3 disks, and it takes 2 of them to rebuild it.",
};

export const invalidErasureSet = defineRule({
  code: "invalid-erasure-set",
  severity: "error",
  summary: "the object store has an invalid or unsafe number of replicas",
  why: "The object store won't start with this number of replicas.",
  help: `Use ${safeMembers.objects} replicas. 1, 4, 8, 12 and 16 are also valid.`,
  dataWarning: dataWarnings.otherMembers,
  source:
    "minio/minio cmd/endpoint-ellipses.go, docs/distributed/README.md; measured with " +
    "RELEASE.2025-01-20",
  messages: {
    uneven: message`${"count"} ${"product"} replicas can't be split into equal erasure sets of 2 to 16`,
    few: message`${"product"} needs either 1 replica or at least 4, not ${"count"}`,
    single: message`${"product"} can only run as a single server, not as ${"count"} replicas`,
    two: message`with 2 replicas, ${"product"} can't accept writes while either one is down`,
    three: message`with 3 replicas, ${"product"} will lose all data if 2 disks fail`,
  },
  examples: {
    wrong: "distributed < storage pulsar, minio(17) >",
    right: "distributed < storage pulsar, minio(6) >",
  },
  check({ deployment, report }) {
    const objects = dependencyOf(deployment, "objects");
    if (objects.members < 2) return;
    const { product: name, members: count } = objects;
    const { milvusVersion: version, mode } = deployment;
    const product = productOf(name);
    if (product?.members.most === 1) {
      report("single", {
        at: ["dependencies", "objects"],
        component: name,
        params: { count, product: name },
        why: "Each server would have its own separate set of objects.",
        ...advising`Run a single server. If you need to survive its loss, use ${toWrite("external s3")}, or
          \`minio(${safeMembers.objects})\` together with Kafka or Pulsar.`,
        fixes: [write(name)],
      });
      return;
    }
    const supports = (number: number) =>
      product?.supports({ version, mode, count: number }) !== false;
    const isUneven = !supports(count);
    const isFew = count < 4;
    if (!isUneven && !isFew) return;
    const better = isFew ? [safeMembers.objects] : [count - 1, count + 1];
    const orOne = isFew
      ? ", which keep working if any two of them fail. If you don't need that, use only 1"
      : "";
    const small = count === 2 ? "two" : "three";
    report(!isUneven ? small : isFew ? "few" : "uneven", {
      at: ["dependencies", "objects"],
      component: name,
      params: { count, product: name },
      help: `Use ${better.join(" or ")} replicas${orOne}.`,
      ...(!isUneven && { severity: "warning", why: whySmall[small] }),
      // The suggested member counts are even, so they divide into erasure sets of equal size.
      fixes: better.map((number) => write(`${name}(${number})`)),
    });
  },
  yaml: {
    via: "program",
    harm: "start",
    isTolerated: true,
    examples: {
      wrong: values("minio: { mode: distributed, replicas: 17 }"),
      right: values("minio: { mode: distributed, replicas: 6 }"),
    },
  },
});
