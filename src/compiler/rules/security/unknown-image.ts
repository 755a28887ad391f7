import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isSameFamily, productOf } from "../../catalog/products.ts";
import { isTooOldSeaweed } from "../../catalog/stores/store-releases.ts";
import { remove } from "../fixes.ts";
import { imageName } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { isStore } from "../versions/image-changes.ts";

export const unknownImage = defineRule({
  code: "unknown-image",
  severity: "warning",
  summary: "milvusc does not know how to configure an image",
  why: "Another image may use different variables and data folders, so settings and data could be lost.",
  help: "Use the image that milvusc selects, or a mirror with the same name.",
  source: "apache/kafka docker/README.md; bitnami/containers#83267",
  messages: {
    other: message`"${"image"}" may not support the settings that milvusc writes for ${"product"}`,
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
      "The author of a YAML file configures the image. `partly-checked` says what could not be read.",
  },
});
