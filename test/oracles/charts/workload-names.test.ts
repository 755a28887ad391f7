/** Scripts and `Wait` steps name the workloads of a release without rendering it. Here the chart has to agree. */
import { expect, test } from "vitest";
import { ownNames } from "../../../src/operate/scripts/kubernetes/own-workloads.ts";
import { reader } from "../../../src/view/readers/helm/reader.ts";
import { loadYaml } from "../../../src/view/yaml.ts";
import { milvusc } from "../../support/command-line.ts";
import { withOracle } from "../support.ts";
import { findHelms, placeOf, template } from "./render.ts";

const programs = [
  ["standalone", "storage etcd, minio", ""],
  ["distributed", "storage pulsar(3), minio(4), etcd(3); attu; cdc", "release milvus-etcd"],
  ["distributed", "storage kafka; group hot { querynode x2 }", "name-override search"],
  ["distributed", "storage pulsar", "fullname-override vectors"],
];

withOracle("helm", findHelms, ([helm]) => {
  test.each(programs)("%s: %s; %s", async (mode, statements, settings) => {
    const program = `cluster a ${mode} < milvus 2.6.27; ${statements}; target helm { out "."; ${settings} } >`;
    const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
    const text = files["values.yaml"];
    const { release, namespace, chart } = placeOf(text, helm);

    const rendered = template(helm, release, namespace, chart, text)
      .objects.filter(({ kind }) => kind === "Deployment" || kind === "StatefulSet")
      .map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`);
    const view = reader.read([loadYaml({ name: "values.yaml", text }).value], {}).value;
    const awaited = files["install-milvus.txt"].match(/(?<=rollout status )\S+/g) ?? [];

    expect(ownNames(view).toSorted()).toEqual(rendered.sort());
    expect(awaited).not.toEqual([]);
    expect(rendered).toEqual(expect.arrayContaining(awaited));
  });
});
