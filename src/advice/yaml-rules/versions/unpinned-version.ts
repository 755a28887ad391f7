import { unpinnedVersion } from "../../rules/versions/unpinned-version.ts";
import { resource } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

export const unpinnedVersionInYaml = defineYamlCheck(unpinnedVersion, {
  via: "view",
  examples: {
    wrong: resource("mode: standalone"),
    right: resource("components: { image: milvusdb/milvus:v2.6.27 }"),
  },
  check({ view, roles: [role], spell, report }) {
    if (view.milvus.kind !== "unknown" || !role?.isInstalled || role.image?.at !== undefined)
      return;
    // `helm --version` pins the images too, and the values do not show it.
    if (view.chart !== undefined) return;
    report("inFile", {
      at: role.at,
      why: "The Milvus Operator picks the version, and its default changes with each operator release.",
      help: `Set \`${spell("image", role)}\` to the version that you're running now.`,
    });
  },
});
