import { currentText } from "../../../view/value.ts";
import { sharedBucket } from "../../rules/storage/shared-bucket.ts";
import { defineYamlCheck } from "../rule.ts";
import { hasSameNames, sharersOf, twoStandalones } from "./shared-place.ts";

export const sharedBucketInYaml = defineYamlCheck(sharedBucket, {
  via: "view",
  help: "Give each cluster its own `minio.rootPath` or bucket.",
  examples: {
    wrong: twoStandalones([]),
    right: twoStandalones([], "MINIO_ROOT_PATH: second"),
  },
  check(context) {
    for (const one of sharersOf(context, "objects").filter(hasSameNames)) {
      const { prefix, bucket } = one.store.names;
      context.report("same", {
        ...one,
        params: { ...one.params, prefix: currentText(prefix), bucket: currentText(bucket) },
      });
    }
  },
});
