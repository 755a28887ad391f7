import { lineName, lineNamed } from "../../../catalog/version.ts";
import { imageVersionMismatch } from "../../rules/versions/image-version-mismatch.ts";
import { resource } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

export const imageVersionMismatchInYaml = defineYamlCheck(imageVersionMismatch, {
  via: "program",
  needs: ["version"],
  isTolerated: true,
  // The program has another version than files whose own is not in the catalog.
  unless: (_, { milvus }) => lineNamed(lineName(milvus.text)) === undefined,
  help: "Use the same Milvus version for all roles.",
  examples: {
    wrong: resource(
      "mode: cluster",
      "components: { image: milvusdb/milvus:v2.6.27, queryNode: { image: milvusdb/milvus:v2.5.27 } }",
    ),
    right: resource("mode: cluster", "components: { image: milvusdb/milvus:v2.6.27 }"),
  },
});
