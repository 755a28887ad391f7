/** Messages that no example of a rule or fixture prints. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

const resource = `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop }
spec:
  novelty: true
  components: { image: milvusdb/milvus:v2.6.99 }
`;

test.each([
  [
    "a.mvs",
    'cluster a standalone < milvus 2.6.27; authorization on { root "open-sesame" } >',
    "invalid-arguments",
  ],
  ["milvus.yaml", resource, "unknown-field"],
])("check on %s", async (name, text, code) => {
  const { errors } = await milvusc(["check", "--verbose", name], { files: { [name]: text } });
  const finding = errors.split("\n\n").find((text) => text.includes(`[${code}]`));
  await expect(`${finding}\n`).toMatchFileSnapshot(`rendered/rare-${code}.txt`);
});
