/** Labels, annotations and HTTP headers are hidden in every command, unless milvusc knows that they are public. */
import { expect, test } from "vitest";
import { milvusc, milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

test.each([
  ["compose", 'label standalone "traefik.http.middlewares.login.basicauth.users" "admin:VALUE"'],
  ["k8s", 'annotate pod all "example.com/gate" "VALUE"'],
  ["helm", 'annotate pod standalone "example.com/gate" "VALUE"'],
])("on %s, no command prints the value of `%s`", async (target, statement) => {
  const cluster = (value) =>
    `cluster a standalone < milvus 2.6.28; target ${target} { out "out"; ${statement.replace("VALUE", value)} }; oops >`;
  const host = createMemoryHost({
    files: { "cluster.mvs": cluster("Zq7canaryOld11").replace("oops", "") },
  });
  expect((await milvuscOn(host, ["build"])).exit).toBe(0);

  for (const text of [cluster("Zq7canaryNew22"), cluster("Zq7canaryNew22").replace("oops", "")]) {
    host.writeFile("cluster.mvs", text);
    for (const words of [["check"], ["diff"], ["build", "--check"], ["build"]]) {
      const { output, errors } = await milvuscOn(host, words);
      expect(output + errors).not.toContain("canary");
    }
  }
});

test("a source line hides the value of a probe's header", async () => {
  const container = `{ name: m, image: "milvusdb/milvus:v2.6.28", args: [milvus, run, standalone],
    readinessProbe: { httpGet: { port: 9092, httpHeaders: [{ name: X-Gate, value: Zq7canary91 }] } } }`;
  const text = `{ apiVersion: v1, kind: Pod, metadata: { name: m }, spec: { containers: [${container}] } }`;

  const { errors } = await milvusc(["check", "--verbose", "m.yaml"], { files: { "m.yaml": text } });
  expect(errors).toContain("port: 9092");
  expect(errors).not.toContain("canary");
});
