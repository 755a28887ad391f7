/** What a reviewer of the output sees in a pull request. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { build, diff } from "../../src/index.ts";
import { readStamp } from "../../targets/shared/stamp.ts";

async function filesOf(target: string, body: string, version = "2.6.27") {
  const text = `cluster a distributed < milvus ${version}; ${body} >`;
  return (await build([{ name: "a.mvs", text }], { targets: [target] })).files;
}

test.each(["compose", "k8s", "helm", "operator"])(
  "%s: only the main header has the version",
  async (target) => {
    const body = "target compose { data-check-script file }";
    const [, ...before] = await filesOf(target, body, "2.6.26");
    const [main, ...after] = await filesOf(target, body);
    const contentOf = (text: string) => text.replace(/^#.*\n/gm, "");
    const same = after.filter(
      ({ text }, index) => contentOf(text) === contentOf(before[index].text),
    );

    expect(readStamp(main.text)?.milvusVersion).toBe("2.6.27");
    expect(same).not.toEqual([]);
    expect(before).toEqual(expect.arrayContaining(same));
  },
);

test("a downgrade is found by the main header, if the image does not tell its version", async () => {
  const folderOf = async (version: string) =>
    (await filesOf("k8s", 'storage pulsar; roles { image "example.com/milvus:ours" }', version))
      .map(({ path, text }) => ({ name: path, text }))
      .reverse();
  const result = await diff(await folderOf("2.6.27"), await folderOf("2.5.27"));
  expect(JSON.stringify(result)).toContain('"older-milvus"');
});

test.each([
  "storage pulsar, minio(4), etcd(3); proxy x2",
  "storage woodpecker, minio(4) { sync on; heal on }, etcd(3)",
  "",
])(
  "the Compose file has its defaults once, and shows the cluster before any long script: %s",
  async (body) => {
    const [{ text }] = await filesOf("compose", body);
    expect(text.match(/restart: unless-stopped|driver: json-file/g)).toHaveLength(2);
    expect(text.split("\n").length).toBeLessThan(450);
    const scripts = Object.values(parse(text, { merge: true }).services).flatMap(
      ({ command = [], entrypoint = [], environment: { HAPROXY_CFG, ...variables } = {} }) => [
        ...command,
        ...entrypoint,
        ...Object.values(variables),
      ],
    );
    expect(scripts.filter((script) => script.split("\n").length > 20)).toEqual([]);

    const [single] = await filesOf(
      "compose",
      `${body}\ntarget compose { data-check-script inline }`,
    );
    expect(single.text.split("\n").indexOf("services:")).toBeLessThan(50);
    const names = Object.keys(parse(single.text, { merge: true }).services);
    const carriers = names.filter((name) => parse(text, { merge: true }).services[name].extends);
    expect(names.slice(-carriers.length)).toEqual(carriers);
  },
);

test.each(["compose", "k8s", "helm", "operator"])("%s: the header is short", async (target) => {
  const [{ text }] = await filesOf(target, "storage pulsar, minio(4), etcd(3); proxy x2");
  const lines = text.slice(0, text.indexOf("\n\n")).split("\n");
  expect(lines.filter((line) => !line.startsWith("# milvusc:")).length).toBeLessThanOrEqual(8);
});

test.each(["compose", "k8s", "helm", "operator"])(
  "%s: the header warns if Milvus can't read the root password",
  async (target) => {
    const headerOf = async (version: string) =>
      (await filesOf(target, 'storage pulsar; authorization on { root secret "root" }', version))[0]
        .text;
    expect(await headerOf("2.4.6")).toContain('starts with the root password "Milvus"');
    expect(await headerOf("2.4.7")).not.toContain('"Milvus"');
  },
);

test("a parser that limits aliases reads a large cluster", async () => {
  const [{ text }] = await filesOf("compose", "storage kafka(5), minio(16), etcd(7)");
  expect(parse(text, { merge: true }).services["minio-15"].restart).toBe("unless-stopped");
});
