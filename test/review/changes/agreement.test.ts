/** `diff` gives the same advice as `upgrade` and `import`. */
import { expect, test } from "vitest";
import { milvusc, milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { lastLineOf, linesWith } from "../lines.ts";
import { built, diffOn, handWritten, standalone } from "./support.ts";

const compared = (old, now, ...flags) =>
  diffOn(
    createMemoryHost({ files: { "a.yaml": old, "b.yaml": now } }),
    "a.yaml",
    "b.yaml",
    ...flags,
  );

test("a new version with another default queue leads to the edit that keeps the queue", async () => {
  const old = standalone("milvus 2.5.16");
  const { host, build } = await built(old);
  host.writeFile("c.mvs", standalone("milvus 2.6.27"));
  const { exit, errors } = await build();
  expect(exit).toBe(1);
  expect(linesWith(/= help:|^\d\. |cluster\b.*--/, errors)).toMatchSnapshot();
  expect(errors).toContain("`milvusc apply --upgrade copy`");

  const [, statement] = /= help: .*?`(storage .*?)`/.exec(errors);
  host.writeFile("c.mvs", standalone(`milvus 2.6.27; ${statement}`));
  expect((await build()).exit).toBe(0);
});

test("separate coordinators must be merged before the upgrade", async () => {
  const resource = (version, roles) =>
    `{ apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a }, spec: { mode: cluster,
      dependencies: { msgStreamType: pulsar }, components: { image: "milvusdb/milvus:v${version}", ${roles} } } }`;
  const [apart, merged] = [
    "rootCoord: {}, dataCoord: {}, queryCoord: {}",
    "mixCoord: { replicas: 1 }",
  ];
  const skips = async (...sides) =>
    (await compared(...sides)).codes.includes("refused skipped-merge");
  expect(await skips(resource("2.5.27", apart), resource("2.6.27", merged))).toBe(true);
  expect(await skips(resource("2.5.27", apart), resource("2.5.27", merged))).toBe(false);
  expect(await skips(resource("2.5.27", merged), resource("2.6.27", merged))).toBe(false);
});

test("etcd must run each minor release", async () => {
  const withEtcd = async (tag) =>
    (await compared(handWritten, handWritten.replace("v3.5.18", tag))).data;
  expect(await withEtcd("v3.6.5")).toEqual([]);
  expect(await withEtcd("v3.7.0")).toEqual(["unreadable-store"]);
});

test("a file has the same login as its import", async () => {
  const host = createMemoryHost({ files: { "docker-compose.yml": handWritten } });
  expect((await milvuscOn(host, ["import", "docker-compose.yml", "--out", "c.mvs"])).exit).toBe(0);
  const { codes } = await diffOn(host, "docker-compose.yml", "c.mvs");
  expect(codes).toContain("outage replaced-together");
  expect(codes).not.toContain("outage changed-store-login");
});

test("import says that a chart is newer than the catalog, with or without the tags", async () => {
  const values = (tag) =>
    "image: { all: { tag: v2.6.27 } }\ncluster: { enabled: false }\npulsarv3: { enabled: false }\n" +
    `etcd: { replicaCount: 1, ${tag("3.5.25-r1")} }\nminio: { mode: standalone, ${tag("RELEASE.2024-12-18T13-15-44Z")} }\n`;
  const imported = (text) =>
    milvusc(["import", "v.yaml", "--release", "a", "--namespace", "b", "--chart", "5.0.25"], {
      files: { "v.yaml": text },
    });
  const { errors } = await imported(values(() => ""));
  expect(linesWith(/chart 5\.0\.25|\bdefaults\b/, errors)).toMatchSnapshot();
  expect((await imported(values((tag) => `image: { tag: ${tag} }`))).exit).toBe(0);
});

test("values in a subfolder of a parent chart are one deployment with its values.yaml", async () => {
  const files = {
    "Chart.yaml":
      "apiVersion: v2\ndependencies: [{ name: milvus, version: 5.0.19, repository: https://z.io }]",
    "values.yaml":
      "milvus:\n  image: { all: { tag: v2.6.27 } }\n  cluster: { enabled: false }\n  pulsarv3: { enabled: false }\n",
    "sizes/big.yaml": "milvus:\n  standalone:\n    resources: { limits: { memory: 16Gi } }\n",
  };
  const checked = await milvusc(["check", "."], { files, isTerminal: true });
  expect(lastLineOf(checked.errors)).toMatch(/ 1 deployment\b.* 2 YAML files/);
  expect(checked.errors).not.toContain("big.yaml");
  const imported = await milvusc(["import", "sizes/big.yaml"], { files });
  expect(linesWith("Chart.yaml", imported.errors)).toMatchSnapshot();
});

test.each(["data", "data at risk", "data-at-risk", "rolling restart"])(
  "--fail-on takes %j",
  async (rank) => {
    const files = { "a.yaml": handWritten, "b.yaml": handWritten.replace("volumes/etcd", "other") };
    expect((await milvusc(["diff", "a.yaml", "b.yaml", "--fail-on", rank], { files })).exit).toBe(
      1,
    );
  },
);

test.each(["build", "graph", "images"])(
  "%s of a YAML file has one error, which names the right commands",
  async (name) => {
    const files = {
      "values.yaml": "image: { all: { tag: v2.6.27 } }\ncluster: { enabled: false }\n",
    };
    const flags = name === "build" ? ["--target", "helm"] : [];
    const { errors } = await milvusc([name, "values.yaml", ...flags], { files });
    expect(errors.match(/^error\[/gm)).toHaveLength(1);
    expect(errors).toMatch(/help: .*`milvusc import`/);
  },
);
