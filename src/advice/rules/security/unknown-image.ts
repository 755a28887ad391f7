import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isSameFamily, productOf } from "../../../catalog/products.ts";
import { isTooOldSeaweed } from "../../../catalog/stores/store-releases.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { imageName } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isStore } from "../versions/image-changes.ts";

export const unknownImage = defineRule({
  code: "unknown-image",
  severity: "warning",
  summary: "milvusc doesn't know how to configure an image",
  why: "This image may use different variables and data folders, so it could ignore your settings and lose data.",
  help: "Use milvusc's default image, or a mirror of it with the same name.",
  source: "apache/kafka docker/README.md; bitnami/containers#83267",
  messages: {
    other: message`milvusc doesn't recognize image "${"image"}", which may not support the settings generated for
      ${"product"}`,
  },
  examples: {
    wrong: 'storage kafka { image "confluentinc/cp-kafka:7.9.0" }',
    right: 'storage kafka { image "mirror.example.com/apache/kafka:3.9.1" }',
  },
  check({ deployment, report }) {
    for (const { name, product, image } of deployment.components) {
      const { otherImages = [] } = productOf(product) ?? {};
      const isKnown =
        isSameFamily(product, imageName(image)) || otherImages.includes(imageName(image));
      if (product === "milvus" || (isKnown && !isTooOldSeaweed(product, image))) continue;
      report("other", {
        at: ["components", name, "image"],
        params: { image, product },
        dataWarning: isStore(product) ? dataWarnings.otherImage : undefined,
        fixes: [remove("`image`")],
      });
    }
  },
  yaml: {
    via: "never",
    reason:
      "In your own YAML, you configure the image yourself. " +
      "`partly-checked` reports anything that milvusc couldn't read.",
  },
});
