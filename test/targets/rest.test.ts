/** With `tls`, REST has a port of its own. */
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../support/command-line.ts";

const tls = 'tls server { certificate secret "c" }';

async function built(mode: string, body: string, target: string) {
  const files = { "a.mvs": `cluster a ${mode} < milvus 2.6.27; authorization off; ${body} >` };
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
  expect(documents[0].services[service].ports).toEqual(["127.0.0.1:19530:19530", "8443:8080"]);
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
  expect(errors).toMatchSnapshot();
  expect((await built("standalone", "expose standalone.rest off", "compose")).exit).toBe(0);
});

// Without TLS, the manifests mark the client port as h2c, so REST needs a second port of the Service.
test.each([
  ["k8s", 8080],
  ["helm", 19530],
  ["operator", 19530],
])("on %s, a Gateway sends REST there, and without `tls` to %i", async (target, plainPort) => {
  const gateway = (more = "") =>
    `target ${target} { gateway "a.example.com" { parent edge; rest "b.example.com"; ${more} } }`;
  const routedPorts = async (body: string) =>
    (await built("standalone", body, target)).documents
      .filter((object) => object?.kind?.endsWith("Route"))
      .map(({ kind, spec }) => `${kind} ${spec.rules[0].backendRefs[0].port}`)
      .sort();

  expect(await routedPorts(`${tls}; ${gateway("ca system")}`)).toEqual([
    "GRPCRoute 19530",
    "HTTPRoute 8080",
  ]);
  expect(await routedPorts(gateway())).toEqual(["GRPCRoute 19530", `HTTPRoute ${plainPort}`]);
});

test.each([
  ["class nginx", "false"],
  ["class nginx; tls secret edge", "true"],
])("the chart's Ingress with `%s` redirects to HTTPS: %s", async (settings, expected) => {
  const body = `target helm { ingress "a.example.com" { ${settings} } }`;
  const { documents } = await built("standalone", body, "helm");
  const { annotations } = documents.find((document) => document?.ingress).ingress;
  expect(annotations["nginx.ingress.kubernetes.io/ssl-redirect"]).toBe(expected);
});
