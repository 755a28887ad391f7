import { uniqueBy } from "../../../base/text/lists.ts";
import type { YamlExample } from "../../../compiler/passes/yaml.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import {
  etcdAdvisory,
  knownDataLoss,
  milvusFinding,
  seaweedAdvisory,
} from "../../rules/versions/known-data-loss.ts";
import { defineYamlCheck } from "../rule.ts";

function serversOf(view: View, product: string): readonly Workload[] {
  const holders = view.stores.flatMap(({ disks }) => disks.map(({ workload }) => workload));
  const neighbours = view.neighbours.filter(({ name }) => holders.includes(name));
  return [...view.workloads, ...neighbours].filter((workload) => workload.product === product);
}

const membersIn = (servers: readonly Workload[]): number =>
  servers.reduce((sum, { count }) => sum + count, 0);

const exampleWith = (release: string): YamlExample => ({
  minio: [
    `image: chrislusf/seaweedfs:${release}`,
    "command: server -s3 -s3.port=9000",
    "healthcheck: { test: curl -f localhost:9000/healthz }",
  ],
});

export const knownDataLossInYaml = defineYamlCheck(knownDataLoss, {
  // A program cannot describe a SeaweedFS whose servers run apart.
  via: "view",
  harm: "data",
  examples: { wrong: exampleWith("4.18"), right: exampleWith("4.44") },
  check({ view, version, roles, environment, report }) {
    const finding = version && milvusFinding(version, environment);
    // The version may come from the chart.
    const versionAt = view.milvus.at ?? roles[0]?.at;
    if (finding && versionAt) report("milvus", { ...finding, at: versionAt });

    for (const product of ["seaweedfs", "etcd"] as const) {
      const servers = serversOf(view, product);
      const members = membersIn(servers);

      for (const { image, at, component } of uniqueBy(servers, (server) => server.image?.text)) {
        const text = currentText(image);
        const known =
          product === "etcd"
            ? etcdAdvisory(text, members, environment)
            : seaweedAdvisory(text, members > 1);
        if (known) report(product, { ...known.finding, at: image?.at ?? at, component });
      }
    }
  },
});
