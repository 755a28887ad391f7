import { type ImageName, imageOf, isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { productOf, products } from "../../../catalog/products.ts";
import { lineName } from "../../../catalog/version.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { imageName } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { adviceForImage } from "./image-changes.ts";

export const oldDependency = defineRule({
  code: "old-dependency",
  severity: "warning",
  summary: "a data store's image is older than any that your Milvus version was published with",
  why: "The official Compose files and Helm charts for your Milvus version have a newer one.",
  help: "Use a newer version, or remove the setting so that milvusc picks one that suits your Milvus version.",
  source: products.flatMap(({ oldest }) => oldest?.source ?? []).join("; "),
  messages: {
    old: message`${"product"} ${"release"} is older than ${"least"}, the oldest that
      this Milvus version is known to work with`,
  },
  examples: {
    wrong: 'milvus 2.5.27; storage etcd { image "quay.io/coreos/etcd:v3.4.27" }',
    right: 'milvus 2.5.27; storage etcd { image "quay.io/coreos/etcd:v3.5.5" }',
  },
  check({ deployment, report }) {
    const line = lineName(deployment.milvusVersion);
    for (const component of deployment.components) {
      const { name, product, image } = component;
      const oldest = productOf(product)?.oldest;
      const release = releaseOf(image);
      // An image that is not named after its product is a custom build, so skip it.
      if (oldest === undefined || imageName(image) !== product) continue;
      const least = oldest.byLine?.[line] ?? oldest.release;
      if (isReleaseAtLeast(release, least)) continue;
      report("old", {
        at: ["components", name, "image"],
        params: { product, release, least },
        ...adviceForImage(component, imageOf(product as ImageName, line), remove("the setting")),
      });
    }
  },
  yaml: {
    via: "program",
    needs: ["version"],
    help: "Use a newer version.",
    examples: {
      wrong: { etcd: "image: quay.io/coreos/etcd:v3.3.8" },
      right: {},
    },
  },
});
