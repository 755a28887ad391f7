/** `diff` reports a new container where Compose makes one. test/oracles/compose-hash.test.ts asks Compose itself. */
import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { diffOfSides, isReplacedIn, writtenEdits } from "../../oracles/compose-edits.ts";

test.each(writtenEdits)("$title", async ({ sides, isReplaced }) => {
  expect(isReplacedIn(await diffOfSides(sides()))).toBe(isReplaced);
});

test.each(["env_file", "label_file"])(
  "an edit of the %s of a store without a volume puts data at risk, and shows no value",
  async (key) => {
    const text = yamlOf({ minio: ["volumes:", `${key}: store.env`] });
    const { exit, data, output } = await diffOfSides(
      ["walnut", "hazel"].map((word) => ({
        "compose.yaml": `name: shop\n${text.replaceAll("[./", "[/")}`,
        "store.env": `TREE=${word}`,
      })),
    );
    expect([exit, data]).toEqual([1, ["recreated-store"]]);
    expect(output).toContain("TREE");
    expect(output).not.toMatch(/walnut|hazel/);
  },
);

test.each([
  ["MINIO_BUCKET_NAME", "moved-objects"],
  ["MINIO_ADDRESS", "moved-objects"],
  ["ETCD_ROOT_PATH", "moved-metadata"],
  ["ETCD_METASUBPATH", "moved-metadata"],
  ["MSGCHANNEL_CHANNAMEPREFIX_CLUSTER", "moved-queue"],
])("%s in an env_file moves data, and the message shows no value", async (name, code) => {
  const text = yamlOf({ standalone: "env_file: milvus.env" })
    .replaceAll("[./", "[/")
    .replace(new RegExp(`.*${name}.*\n`), "");
  const { data, output } = await diffOfSides(
    ["walnut", "hazel"].map((word) => ({
      "compose.yaml": `name: shop\n${text}`,
      "milvus.env": `${name}=${word}`,
    })),
  );
  expect(data).toContain(code);
  expect(output).toContain("env_file");
  expect(output).not.toMatch(/walnut|hazel/);
});

test.each([
  ["data", ""],
  ["outage", "driver_opts: { type: none, o: bind, device: /srv/objects },"],
])("a changed volume label has the rank %s with the options `%s`", async (rank, options) => {
  const text = yamlOf({ minio: "volumes: [objects:/data]" }).replaceAll("[./", "[/");
  const sides = ["daily", "weekly"].map((value) => ({
    "compose.yaml": `name: shop\n${text}volumes: { objects: { ${options} labels: { backup: ${value} } } }`,
  }));
  expect((await diffOfSides(sides)).codes).toEqual([`${rank} redeclared-volume`]);
});

test("the labels of a volume are the same as a list and as a map", async () => {
  const text = yamlOf({ minio: "volumes: [objects:/data]" }).replaceAll("[./", "[/");
  const sides = ["[backup=daily]", "{ backup: daily }"].map((labels) => ({
    "compose.yaml": `name: shop\n${text}volumes: { objects: { labels: ${labels} } }`,
  }));
  expect(await diffOfSides(sides)).toMatchObject({ exit: 0, codes: [] });
});
