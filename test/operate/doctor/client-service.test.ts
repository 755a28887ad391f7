/** Under the operator, two Services lead to Milvus. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { observeWith } from "./support.ts";

const program =
  'cluster dev standalone < milvus 2.6.27; authorization off; expose client 19531; target operator { out "deploy" } >';
const labels = { "app.kubernetes.io/instance": "dev" };
const container = {
  name: "main",
  image: "milvusdb/milvus:v2.6.27",
  args: ["milvus", "run", "standalone"],
};

const pods = [{ metadata: { name: "milvus-0", labels }, spec: { containers: [container] } }];
const services = Object.entries({ "dev-milvus": 19530, "dev-milvus-client": 19531 }).map(
  ([name, port]) => ({
    metadata: { name, labels },
    spec: { selector: labels, ports: [{ name: "milvus", port, targetPort: 19530 }] },
  }),
);

test("clients get the Service that the program exposes", async () => {
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
  const answer = (words) => ({ items: words.flatMap((word) => ({ pods, services })[word] ?? []) });

  const { seen } = await observeWith(answer, [], { files });
  expect(seen.objects.address).toMatch(/^dev-milvus-client\..*:19531$/);
});
