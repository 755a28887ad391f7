/** `milvusc images`: the images to copy for a site without a network. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

const body = "milvus 2.6.27; storage woodpecker, etcd, minio";
const files = {
  "a.mvs": `cluster a standalone < ${body}; registry "reg.example.com/m" >\n`,
  "quay.mvs": `cluster a standalone < ${body}; registry "quay.io" "reg.example.com/q" >\n`,
  "plain.mvs": `cluster plain distributed < ${body} >\n`,
  "two.mvs": `cluster one standalone < ${body}; expose client 127.0.0.1:19531 >
cluster two standalone < ${body}; standalone { image "own.example.com/milvus:v2.6.27" } >\n`,
  "template.mvs": "cluster a < milvus 2.6.27 >\n",
  "wrong.mvs": "cluster a standalone < milvus 2.6.27; atu >\n",
};
const images = (...words: readonly string[]) => milvusc(["images", ...words], { files });

describe("images", () => {
  test("lists each image once, sorted, with those of helper containers", async () => {
    expect(await images("plain.mvs", "--target", "compose")).toMatchObject({
      exit: 0,
      errors: "",
      output: `haproxy:3.0.26-alpine
milvusdb/milvus:v2.6.27
milvusdb/minio:RELEASE.2024-12-18T13-15-44Z
quay.io/coreos/etcd:v3.5.25
`,
    });
  });

  test("lists the images of charts, which are not in the operator's files", async () => {
    const { output } = await images("plain.mvs", "--target", "operator");
    expect(output).toContain("docker.io/milvusdb/etcd:3.5.25-r1\n");
  });

  test("is for all formats without --target, and for all clusters without --cluster", async () => {
    const { output } = await images("two.mvs");
    expect(output).toContain("docker.io/milvusdb/etcd:");
    expect(output).toContain("quay.io/coreos/etcd:");
    expect(output).toContain("own.example.com/milvus:v2.6.27\n");
    const one = await images("two.mvs", "--cluster", "one");
    expect(one.output).not.toContain("own.example.com");
  });

  test("lists an image once although the targets spell it differently", async () => {
    for (const more of [[], ["--mirror"], ["--format", "skopeo"]]) {
      const { output } = await images(more.length === 0 ? "plain.mvs" : "a.mvs", ...more);
      expect(output.split("\n").filter((line) => line.includes("v2.6.27"))).toHaveLength(1);
    }
  });

  test("--mirror prints the original and its copy", async () => {
    const { output } = await images("a.mvs", "--target", "k8s", "--mirror");
    expect(output).toBe(`docker.io/milvusdb/milvus:v2.6.27 reg.example.com/m/milvusdb/milvus:v2.6.27
docker.io/milvusdb/minio:RELEASE.2024-12-18T13-15-44Z reg.example.com/m/milvusdb/minio:RELEASE.2024-12-18T13-15-44Z
quay.io/coreos/etcd:v3.5.25 reg.example.com/m/coreos/etcd:v3.5.25
`);
  });

  test("a registry for one original registry changes no other images", async () => {
    const { output } = await images("quay.mvs", "--target", "k8s", "--mirror");
    expect(output).toBe("quay.io/coreos/etcd:v3.5.25 reg.example.com/q/coreos/etcd:v3.5.25\n");
    const used = await images("quay.mvs", "--target", "k8s");
    expect(used.output).toContain("milvusdb/milvus:v2.6.27\n");
  });

  test("the copies of --mirror are the images that run", async () => {
    const [pairs, used] = [await images("a.mvs", "--mirror"), await images("a.mvs")];
    const copies = pairs.output.split("\n").map((line) => line.split(" ")[1] ?? "");
    expect([...new Set(copies)].sort()).toEqual(used.output.split("\n").sort());
  });

  test("--format skopeo contains the original images", async () => {
    const { output } = await images("a.mvs", "--target", "k8s", "--format", "skopeo");
    expect(output).toBe(`docker.io:
  images:
    milvusdb/milvus:
      - v2.6.27
    milvusdb/minio:
      - RELEASE.2024-12-18T13-15-44Z
quay.io:
  images:
    coreos/etcd:
      - v3.5.25
`);
  });

  test.each([
    [["plain.mvs", "--mirror"], 2],
    [["a.mvs", "--mirror", "--format", "skopeo"], 2],
    [["template.mvs"], 2],
    [["wrong.mvs"], 1],
  ])("%j is reported", async (words, exit) => {
    const ran = await images(...words);
    expect(ran).toMatchObject({ exit, output: "" });
    expect(ran.errors).toMatchSnapshot();
  });
});
