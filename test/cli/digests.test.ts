/** Images that are pinned by digest. */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

const digest = `@sha256:${"a".repeat(64)}`;
const program = (mode: string, version: string, body: string) => ({
  files: { "a.mvs": `cluster a ${mode} <\n  milvus ${version}\n  ${body}\n>\n` },
});

test("a digest does not cost the default image its dropped capabilities", async () => {
  const built = async (image: string) => {
    const given = program("standalone", "2.6.27", `standalone { image "${image}" }`);
    const { output } = await milvusc(["build", "a.mvs", "--emit", "ir"], given);
    return JSON.parse(output).deployments[0].components.at(-1).capabilities;
  };
  expect(await built(`milvusdb/milvus:v2.6.27${digest}`)).toEqual(["DAC_OVERRIDE", "FOWNER"]);
  expect(await built(`example.com/milvus:v2.6.27${digest}`)).toBeUndefined();
});

test("`upgrade` says that it removes a digest, and how to get the new one", async () => {
  const given = program(
    "distributed",
    "2.5.27",
    `roles { image "milvusdb/milvus:v2.5.27${digest}" }`,
  );
  const { output, exit } = await milvusc(["upgrade", "a.mvs", "--to", "2.6.27"], given);
  expect(exit).toBe(0);
  expect(output.replace(/\s+/g, " ")).toContain(
    "`docker buildx imagetools inspect milvusdb/milvus:v2.6.27`",
  );
});

test.each([
  ['image "milvusdb/milvus:v2.6.14DIGEST"', "milvusdb/milvus:v2.6.27"],
  ['gpu 1; image "milvusdb/milvus:v2.6.27DIGEST"', "milvusdb/milvus:v2.6.27-gpu"],
])("a fix of the tag removes the digest, which would win: %s", async (settings, image) => {
  const given = program(
    "standalone",
    "2.6.27",
    `standalone { ${settings.replace("DIGEST", digest)} }`,
  );
  expect((await milvusc(["check", "a.mvs"], given)).errors).toContain(`\`image "${image}"\``);
});
