import { imageOf, releaseOf } from "../../../catalog/images.ts";
import { lineName } from "../../../catalog/version.ts";
import { guarded, write } from "../../../compiler/passes/fixes.ts";
import { imageName, imageVersion } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const attuVersionMismatch = defineRule({
  code: "attu-version-mismatch",
  severity: "warning",
  summary: "the Attu version is made for a different Milvus version",
  why:
    "Each Attu 2 release is made for one minor version of Milvus. With any other, it may show " +
    "wrong data or no data.",
  help: "Remove `image`, or use the Attu version that matches your Milvus version.",
  source: "zilliztech/attu README.md, compatibility table",
  messages: {
    other: message`Attu ${"release"} is made for Milvus ${"its"}, but this cluster runs Milvus ${"line"}`,
  },
  examples: {
    wrong: 'attu { image "zilliz/attu:v2.4.12" }; expose attu 127.0.0.1:3000',
    right: 'attu { image "zilliz/attu:v2.6.5" }; expose attu 127.0.0.1:3000',
  },
  check({ deployment, report }) {
    const line = lineName(deployment.milvusVersion);
    for (const { name, image } of deployment.components) {
      if (imageName(image) !== "attu") continue;
      const its = lineName(imageVersion(image) ?? "");
      // Check only Attu 2.x. Later releases support several Milvus minor versions, and custom tags reveal no version.
      if (!its.startsWith("2.") || its === line) continue;

      // The repository stays, because it may be a mirror.
      const release = releaseOf(imageOf("attu", line));
      const known = image.replace(/@.*/, "").replace(/[^:]*$/, `v${release}`);
      const obstacle = findObstacle(image, release);
      report("other", {
        at: ["components", name, "image"],
        params: { release: releaseOf(image), its, line },
        fixes: [guarded(write(`image "${known}"`), { obstacle })],
      });
    }
  },
  yaml: {
    via: "program",
    needs: ["version"],
    help: ({ version }) => `Use the image ${imageOf("attu", lineName(version))}.`,
    examples: {
      wrong: { attu: ["image: zilliz/attu:v2.3.10", "MILVUS_URL: standalone:19530"] },
      right: { attu: ["image: zilliz/attu:v2.6.3", "MILVUS_URL: standalone:19530"] },
    },
  },
});

function findObstacle(image: string, release: string): string | undefined {
  if (image.includes("@")) return "the image is pinned by a digest";
  return release.startsWith("2.")
    ? undefined
    : `Attu ${release} needs different settings from this version`;
}
