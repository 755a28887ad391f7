/** A registry in front of an image's name replaces the containers, but is no other image. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

const file = (image) =>
  `services: { milvus: { image: "${image}", command: [milvus, run, standalone], volumes: ["./m:/var/lib/milvus"] } }`;

async function compared(before, after) {
  const files = { "a.yaml": file(before), "b.yaml": file(after) };
  return (await milvusc(["diff", "a.yaml", "b.yaml"], { files })).output;
}

test.each(["v2.6.27", "latest"])("docker.io/ in front of the tag %s", async (tag) => {
  const output = await compared(`milvusdb/milvus:${tag}`, `docker.io/milvusdb/milvus:${tag}`);
  expect(linesWith('"milvus"', output)).toMatchSnapshot();
  expect(output).not.toContain("data at risk");
});

test.each(["docker.io/milvusdb/milvus:v2.6.27", "m.example.com/milvusdb/milvus:v2.6.26"])(
  "%s is another image",
  async (image) => {
    expect(await compared("milvusdb/milvus:v2.6.26", image)).toMatch(/"milvus".*\(image \S+ -> /);
  },
);

test("another registry for an image without a version is not checked", async () => {
  const output = await compared("milvusdb/milvus:latest", "m.example.com/milvusdb/milvus:latest");
  expect(output).toContain("not checked: b.yaml: the Milvus image will change");
});
