/**
 * Parts of the page that need no browser: links, archives and examples. test/oracles/playground.test.ts tests the rest.
 */
import { strFromU8, unzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { archiveOf } from "../../playground/archive.ts";
import { examples } from "../../playground/examples.ts";
import { decodeLink, encodeLink } from "../../playground/link.ts";
import { isLinkable, isPastedYaml, isYamlFile } from "../../playground/text-kind.ts";
import { check, format } from "../../src/index.ts";

test("a link holds the program and the target", async () => {
  const shared = { text: 'cluster a standalone < host "größer" >\n'.repeat(20), target: "helm" };
  const link = await encodeLink(shared);
  expect(link).toMatch(/^#target=helm&program=[\w-]{20,150}$/);
  expect(await decodeLink(link)).toEqual(shared);
});

test("a link without a whole program is damaged", async () => {
  const link = await encodeLink({ text: "cluster a standalone < >", target: "helm" });
  for (let length = "#target".length; length < link.length; length++)
    expect(await decodeLink(link.slice(0, length)), link.slice(0, length)).toBe("damaged");
  expect(await decodeLink("#program=%")).toBe("damaged");
  for (const hash of ["", "#top"]) expect(await decodeLink(hash)).toBeUndefined();
});

test.each([
  "services:\n  minio:\n    environment: [PASSWORD=secret]\n",
  "# values\ncluster:\n  enabled: false\n",
  '{"services":{"minio":{"environment":{"PASSWORD":"secret"}}}}',
  "  - PASSWORD=secret\n",
  "password: [broken\n",
])("%j stays out of links, also inside a program", (text) => {
  expect([isPastedYaml(text), isLinkable(text)]).toEqual([true, false]);
  expect(isLinkable(`cluster a standalone <\n${text}>`)).toBe(false);
});

test("a link holds the selected cluster", async () => {
  const shared = { text: "cluster a standalone < >", target: "helm", cluster: "a" };
  expect(await decodeLink(await encodeLink(shared))).toEqual(shared);
});

test.each([
  "# a comment\ncluster a standalone < >",
  "cluster a distributed < proxy x2;// note: a\n>",
])("%j is a cluster file that can be linked", (text) => {
  expect([isPastedYaml(text), isLinkable(text)]).toEqual([false, true]);
});

test.each([
  ['{ "cluster": { "enabled": false } }', true],
  ["  cluster:\n    enabled: false\n", true],
  ["cluster: # one process\n  enabled: false\n", true],
  ["etcd: { replicaCount: 1 }\n", true],
  ["memory: 8Gi", false],
  ["cpu: 2\nmemory: 8Gi\n", false],
])("pasting %j replaces the cluster file: %s", (text, isFile) => {
  expect(isYamlFile(text)).toBe(isFile);
});

const programs = examples.filter(({ title }) => !title.startsWith("Import"));

test.each(programs)("$title can be linked", ({ text }) => {
  expect([isPastedYaml(text), isLinkable(text)]).toEqual([false, true]);
});

test("an archive has the files in one folder", async () => {
  const files = [
    { path: "a.yaml", text: "a: ä\n" },
    { path: "b.yaml", text: "b".repeat(512) },
  ];
  const archive = unzipSync(new Uint8Array(await archiveOf("prod-k8s", files).arrayBuffer()));
  expect(Object.entries(archive).map(([path, bytes]) => [path, strFromU8(bytes)])).toEqual(
    files.map(({ path, text }) => [`prod-k8s/${path}`, text]),
  );
});

describe("examples", () => {
  const mistakes = examples.at(-1);
  test.each(programs)("$title", async ({ title, text, target = "compose" }) => {
    const source = { name: "cluster.mvs", text };
    const found = await check([source], { targets: [target] });
    const codes = found.filter(({ severity }) => severity !== "note").map(({ code }) => code);
    if (title === mistakes?.title) expect(codes.length).toBeGreaterThan(3);
    else expect([codes, format(source).text]).toEqual([[], text]);
  });
});
