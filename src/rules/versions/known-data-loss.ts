import { imageOf, releaseOf } from "../../catalog/images.ts";
import { seaweedLossOf, seaweedReleaseOf } from "../../catalog/stores/store-releases.ts";
import { currentText } from "../../read/value.ts";
import { uniqueBy } from "../../text/lists.ts";
import { write } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import type { YamlExample } from "../yaml-examples.ts";

/** Keeps the registry and the variant, because `large_disk` has another index format. Drops a digest. */
function updated(image: string): string {
  const release = releaseOf(imageOf("seaweedfs", ""));
  return image.replace(/@.*/, "").replace(/(?<=:v?)\d\.\d+(?=[^:/]*$)/, release);
}

interface Finding {
  readonly params: { readonly release: string; readonly loss: string };
  readonly help: string;
}

function findingFor(image: string): Finding | undefined {
  const [release, loss] = [seaweedReleaseOf(image), seaweedLossOf(image)];
  if (release === undefined || loss === undefined) return undefined;
  return { params: { release, loss }, help: `Make a backup, and change to ${updated(image)}.` };
}

const exampleWith = (release: string): YamlExample => ({
  minio: [
    `image: chrislusf/seaweedfs:${release}`,
    "command: server -s3 -s3.port=9000",
    "healthcheck: { test: curl -f localhost:9000/healthz }",
  ],
});

export const knownDataLoss = defineRule({
  code: "known-data-loss",
  severity: "warning",
  summary: "the release of a store has a bug that loses data",
  why: "The store stays healthy, so the loss shows only when Milvus cannot load a collection.",
  help: "Make a backup, and change to the release that milvusc selects.",
  source: "seaweedfs/seaweedfs#9382, #9944, #10783, #10799",
  messages: { seaweedfs: message`SeaweedFS ${"release"} ${"loss"}` },
  examples: {
    wrong: 'storage seaweedfs { image "chrislusf/seaweedfs:4.18" }',
    right: 'storage seaweedfs { image "chrislusf/seaweedfs:4.44" }',
  },
  check({ deployment, report }) {
    for (const { name, product, image } of deployment.components) {
      const finding = product === "seaweedfs" && findingFor(image);
      if (!finding) continue;
      const fixes = [write(`image "${updated(image)}"`)];
      report("seaweedfs", { ...finding, at: ["components", name, "image"], fixes });
    }
  },
  yaml: {
    // A program cannot describe a SeaweedFS whose servers run apart.
    via: "view",
    harm: "data",
    examples: { wrong: exampleWith("4.18"), right: exampleWith("4.44") },
    check({ view, report }) {
      const holders = view.stores.flatMap(({ disks }) => disks.map(({ workload }) => workload));
      const servers = [
        ...view.workloads,
        ...view.neighbours.filter(({ name }) => holders.includes(name)),
      ].filter(({ product }) => product === "seaweedfs");
      for (const { image, at, component } of uniqueBy(servers, (one) => one.image?.text)) {
        const finding = findingFor(currentText(image));
        if (finding) report("seaweedfs", { ...finding, at: image?.at ?? at, component });
      }
    },
  },
});
