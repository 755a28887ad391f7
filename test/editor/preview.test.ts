/** What is shown beside a program: summaries, pictures whose components lead to their statements, and files. */
import { expect, test } from "vitest";
import { textOfSpan } from "../../src/base/text/source.ts";
import { clusterSummaries, filesFor, pictureFor, statementOf } from "../../src/editor/preview.ts";
import { type Analysis, Program } from "../../src/editor/program.ts";
import { milvusc } from "../support/command-line.ts";

const text = `cluster small standalone < milvus 2.6.27; expose client 127.0.0.1:19530 >

cluster large distributed <
  milvus 2.5.27
  querynode x2
  authorization off; expose client 19530
  storage etcd(3), minio(4), pulsar(3)
>
`;

function ask<T>(program: string, answer: (analysis: Analysis) => T | Promise<T>): Promise<T> {
  const load = () => ({ problem: "missing", text: "no such file" }) as const;
  return new Program(load).ask({ name: "main.mvs", text: program }, answer);
}

test("each cluster has a summary at its name", async () => {
  const summaries = await ask(text, clusterSummaries);
  expect(summaries.map((one) => [one.cluster, textOfSpan(one.span), one.text])).toEqual([
    ["small", "small", "3 components, 0 ports open"],
    ["large", "large", "10 components, 1 port open"],
  ]);
});

test("each component in the picture leads to its statement, or to its cluster", async () => {
  const program = text.replace("storage", 'external s3 "s3:443" { bucket "b" }\n  storage');
  const found = await ask(program.replace(" minio(4),", ""), async (analysis) => {
    const svg = await pictureFor(analysis, "large", "k8s");
    const names = [...svg.matchAll(/data-component="([^"]+)"/g)].map(([, name]) => name as string);
    return names.map((name) => [name, textOfSpan(statementOf(analysis, "large", name) as never)]);
  });
  expect(Object.fromEntries(found)).toEqual({
    proxy: "large",
    mixcoord: "large",
    querynode: "querynode x2",
    datanode: "large",
    indexnode: "large",
    etcd: "etcd(3)",
    "pulsar-zookeeper": "pulsar(3)",
    "pulsar-bookie": "pulsar(3)",
    "pulsar-broker": "pulsar(3)",
    "pulsar-init": "pulsar(3)",
    s3: 'external s3 "s3:443"',
  });
});

test("a problem is a mark in the picture", async () => {
  const svg = await ask(text.replace("minio(4)", "minio(3)"), (one) =>
    pictureFor(one, "large", "compose"),
  );
  expect(svg?.includes("<title>warning: with 3 replicas, minio")).toBe(true);
  expect(await ask(text, (one) => pictureFor(one, "other", "compose"))).toBeUndefined();
});

test("the picture is that of `graph` for the selected target", async () => {
  const program =
    "cluster a distributed < milvus 2.6.27; proxy x2; authorization off; expose client 19530 >";
  const pictures = new Map<string, string>();
  for (const target of ["compose", "k8s", "helm", "operator"]) {
    const words = ["graph", "--format", "svg", "--target", target];
    const { output } = await milvusc(words, { files: { "main.mvs": program } });
    expect(await ask(program, (analysis) => pictureFor(analysis, "a", target))).toBe(output);
    pictures.set(target, output);
  }
  const labels = /(?<=>)(?:balancer|1st|reachable [a-zK ]+)(?=<)/g;
  expect(
    [...pictures.values()].map((svg) => [...new Set(svg.match(labels))].sort()),
  ).toMatchSnapshot();
});

test.each(["k8s", "helm", "operator"])(
  "the picture for %s shows a way in from outside",
  async (target) => {
    const program = "cluster a standalone < milvus 2.6.27; target k8s { service load-balancer } >";
    const svg = await ask(program, (analysis) => pictureFor(analysis, "a", target));
    expect(svg.match(/(?<=>)[^<>]*Kubernetes[^<>]*(?=<)/g)).toMatchSnapshot();
  },
);

test("a cluster that the target cannot deploy still has a picture", async () => {
  const program = "cluster a standalone < milvus 2.6.27; attu; storage embedded-etcd, rustfs >";
  for (const target of ["helm", "operator"])
    expect(await ask(program, (analysis) => pictureFor(analysis, "a", target))).toContain("<svg");
});

test("files are those of one cluster and target", async () => {
  const { files } = await ask(text, (one) => filesFor(one, "large", "helm"));
  expect(files.map(({ path }) => path)).toEqual([
    "values.yaml",
    "network-policies.yaml",
    "start-script.yaml",
    "install-milvus.txt",
  ]);
  const wrong = await ask(text.replace("minio(4)", "rustfs"), (one) =>
    filesFor(one, "large", "helm"),
  );
  expect(wrong.files).toEqual([]);
  expect(wrong.diagnostics.map(({ code }) => code)).toContain("unsupported-by-helm");
});
