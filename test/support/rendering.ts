/** Asks for one render in a real repository, as the pipeline of `diff . --against main` does. */

import { createGitTree } from "../../src/base/host/git.ts";
import { createNodeHost } from "../../src/base/host/node.ts";
import { sessionOf } from "../../src/cli/diff/plan.ts";

/** Returns the clause that says why there is no render, or else the changes as `RANK CODE`. */
export async function renderIn(
  top: string,
  searched: string,
  tool: string,
  folder: string,
  more = {},
) {
  const before = process.cwd();
  process.chdir(top);
  try {
    const host = Object.assign(createNodeHost(), {
      variable: (name) => (name === "PATH" ? searched : undefined),
    });
    const call = {
      host,
      operands: ["."],
      has: () => false,
      value: () => undefined,
      values: () => [],
    };
    const { render } = sessionOf(call, createGitTree(host, "main"));
    const result = await render({ tool, oldFolder: folder, newFolder: folder, ...more });
    if ("unavailable" in result) return result.unavailable;
    return result.differences.flatMap(({ changes }) =>
      changes.map(({ rank, code }) => `${rank} ${code}`),
    );
  } finally {
    process.chdir(before);
  }
}

export const resource = (bucket = "shop") => `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata:
  name: shop
spec:
  components:
    image: milvusdb/milvus:v2.6.27
  config:
    minio:
      bucketName: ${bucket}
`;
