import { uniqueBy } from "../../../base/text/lists.ts";
import { firstSiloOperator } from "../../../catalog/charts/silo.ts";
import { imageOf } from "../../../catalog/images.ts";
import { adviseSuccessor } from "../../../catalog/stores/withdrawn-images.ts";
import {
  findSuccessor,
  listPulledImages,
  listWithdrawnImages,
  type WithdrawnImage,
} from "../../../view/images.ts";
import type { View } from "../../../view/view.ts";
import { unavailableImage } from "../../rules/versions/unavailable-image.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";
import { membersOf } from "../view-queries.ts";

/** Names that people guess: the mistake, what replaces it, and why. */
const misspelled: readonly (readonly [RegExp, string, string])[] = [
  [
    /(milvusdb\/milvus|coreos\/etcd|zilliz\/attu):(?=[2-9]\.\d+\.\d+(?:-gpu)?$)/,
    "$1:v",
    'its version tags start with "v"',
  ],
  [
    /^(?:(?:milvus(?:-?io)?|zilliz)\/)?milvus(?=:)|^milvusdb\/(?:milvus-standalone|standalone)(?=:)/,
    "milvusdb/milvus",
    "the Milvus image has a different name",
  ],
  [
    /(?<=^milvusdb\/milvus:v2\.\d+\.\d+)-(?:standalone|cluster|cpu)$/,
    "",
    "all Milvus roles use the same image",
  ],
  [
    /^(milvusdb\/milvus:v[23]\.\d+)(?:\.x+)?$/i,
    "$1.PATCH",
    "the tag must be a full version number",
  ],
  [
    /^milvusdb\/minio:RELEASE\.2023-03-20.*/,
    imageOf("minio", "2.4"),
    "milvusc doesn't know of any copy of this version",
  ],
];

function helpFor(view: View, withdrawn: WithdrawnImage): string {
  const { image, workload, valuesPath, possibleTags } = withdrawn;
  const members = membersOf(view, workload);
  const hint = view.isChartAssumed ? " (to check another chart, add `--chart VERSION`)" : "";
  const assumption = view.chart
    ? `This image is the default of Helm chart ${view.nearestChart ?? view.chart.text}${hint}.`
    : `This image is the default of the Milvus Operator before version ${firstSiloOperator}.`;

  return [
    possibleTags && assumption,
    adviseSuccessor(image, members, findSuccessor(view, withdrawn, members)),
    valuesPath &&
      `To change the image, set \`repository\` and \`tag\` in \`${valuesPath.join(".")}\`.`,
  ]
    .filter(Boolean)
    .join(" ");
}

/** Returns the withdrawn images of this cluster, once for all members of a store, and those of no cluster. */
function listReported({ view, earlier }: LintContext): readonly WithdrawnImage[] {
  // Each cluster has the others as neighbours, so only the last one knows what belongs to none.
  const isLast = earlier.length + 1 >= (view.clusters ?? 1);
  const inClusters = earlier.flatMap(({ workloads }) => workloads.map(({ name }) => name));
  const own = listWithdrawnImages(view).filter(
    ({ workload }) =>
      view.workloads.includes(workload) || (isLast && !inClusters.includes(workload.name)),
  );

  return uniqueBy(own, (withdrawn) => {
    const store = view.stores.find(({ workloads }) => workloads.includes(withdrawn.workload.name));
    return store ? `${store.kind} ${withdrawn.image}` : withdrawn;
  });
}

export const unavailableImageInYaml = defineYamlCheck(unavailableImage, {
  via: "view",
  harm: "start",
  examples: {
    wrong: { minio: "image: minio/minio:RELEASE.2024-12-18T13-15-44Z" },
    right: {},
  },
  check(context) {
    const { view, servers, report } = context;
    for (const withdrawn of listReported(context))
      report("moved", {
        at: withdrawn.at,
        component: withdrawn.workload.component,
        params: { image: withdrawn.image, because: withdrawn.withdrawal.because },
        severity: "warning",
        help: helpFor(view, withdrawn),
      });

    const ofServers = listPulledImages(view).filter(
      ({ workload, isMain }) => isMain && servers.includes(workload),
    );
    for (const written of uniqueBy(ofServers, ({ image }) => image)) {
      const image = written.image.replace(/^docker\.io\//, "");
      const [pattern, replacement = "", because] =
        misspelled.find(([one]) => one.test(image)) ?? [];
      if (!pattern || !because) continue;
      report("moved", {
        at: written.at,
        params: { image, because },
        severity: "warning",
        help: `Use the image ${image.replace(pattern, replacement)}.`,
      });
    }
  },
});
