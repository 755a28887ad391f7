import { resolvedOf } from "../../../view/value.ts";
import { storeOf } from "../../../view/view.ts";
import { findProblem, invalidBucketName } from "../../rules/storage/invalid-bucket-name.ts";
import { defineYamlCheck } from "../rule.ts";

/** A script or the reader replaces such a text, as in `<BUCKET>`, `{{ bucket }}` or `__BUCKET__`. */
const placeholder = /<.*>|\{.*\}|^\$|^__.*__$/;

export const invalidBucketNameInYaml = defineYamlCheck(invalidBucketName, {
  via: "view",
  harm: "start",
  examples: {
    wrong: { standalone: "MINIO_BUCKET_NAME: Shop_Vectors" },
    right: { standalone: "MINIO_BUCKET_NAME: shop-vectors" },
  },
  check({ view, report }) {
    const store = storeOf(view, "objects");
    const value = store?.names.bucket;
    const name = value && resolvedOf(value);
    if (!store || !name || !value.at || store.product === "local" || placeholder.test(name)) return;

    const problem = findProblem(name, store.placement !== "external");
    if (problem !== undefined) report("invalid", { at: value.at, params: { name, problem } });
  },
});
