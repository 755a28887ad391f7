/** With `tls`, REST has a port of its own. */
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../support/command-line.ts";

const tls = 'tls server { certificate secret "c" }';

async function built(mode: string, body: string, target: string) {
  const files = { "a.mvs": `cluster a ${mode} < milvus 2.6.27; ${body} >` };
  const ran = await milvusc(["build", "a.mvs", "--target", target, "--out", "o"], { files });
  const documents = Object.entries(ran.files)
    .filter(([path]) => path.endsWith(".yaml"))
    .flatMap(([, text]) => parseAllDocuments(text, { merge: true }).map((one) => one.toJS()));
  return { ...ran, documents };
}

test.each([
  ["standalone", "standalone", "standalone"],
  ["distributed", "proxy", "balancer"],
])("Compose publishes it for a %s cluster", async (mode, role, service) => {
  const { documents, errors } = await built(mode, `${tls}; expose ${role}.rest 8443`, "compose");
  expect(documents[0].services[service].ports).toEqual(["19530:19530", "8443:8080"]);
  expect(documents[0].services[role].environment.PROXY_HTTP_PORT).toBe("8080");
  expect(errors).toContain("REST:     https://127.0.0.1:8443");
});

test.each(["k8s", "helm", "operator"])("%s has a Service port for it", async (target) => {
  const { documents, exit } = await built("distributed", `${tls}; expose proxy.rest 8443`, target);
  expect(exit).toBe(0);
  const ports = documents.flatMap((one) => (one?.kind === "Service" ? one.spec.ports : []));
  expect(ports).toContainEqual(expect.objectContaining({ port: 8443, targetPort: 8080 }));
});

test("without `tls`, the error says where REST is", async () => {
  const { exit, errors } = await built("standalone", "expose standalone.rest 8080", "compose");
  expect(exit).toBe(1);
  expect(errors).toContain('"standalone" has no separate port for REST');
  expect(errors).toContain("without `tls`, the client port also serves REST");
  expect((await built("standalone", "expose standalone.rest off", "compose")).exit).toBe(0);
});
