/** A change that opens Milvus to more people is a headline, and `--fail-on access` stops it. */
import { expect, test } from "vitest";
import { compose, resource, values } from "../review/repository/support.ts";
import { milvusc } from "../support/command-line.ts";

const cluster = (settings: string, body = ""): string =>
  `cluster a standalone < milvus 2.6.27; authorization on { root secret "root" }; ${body}; ` +
  `target k8s { ${settings} } >`;
const closed = cluster("clients namespace rag");
const opened = cluster("service load-balancer");
const published = (port: string): string => compose.replace("mem_limit: 8g", `ports: ["${port}"]`);
const withAuthentication = (isOn: boolean): string =>
  `${values}extraConfigFiles: {user.yaml: "common: {security: {authorizationEnabled: ${isOn}}}"}`;

const secured = (body: string, block = ""): string =>
  `cluster a standalone < milvus 2.6.27; ${body}; target compose { ${block} } >`;
const management = (state: string, more: string): string =>
  secured(`authorization on { root secret root; management ${state} }; ${more}`);
const tls = (mode: string): string =>
  secured(`tls ${mode} { certificate secret tls${mode === "mutual" ? "; ca secret ca" : ""} }`);
const metrics = "expose standalone.metrics 9091";

async function diff(old: string, now: string, ...options: string[]) {
  const ending = old.startsWith("cluster ") ? "mvs" : "yaml";
  const files = { [`old.${ending}`]: old, [`new.${ending}`]: now };
  return await milvusc(["diff", ...Object.keys(files), ...options], { files });
}

test.each([
  ["a load balancer", closed, opened],
  ["a further namespace", closed, cluster("clients namespace rag, web")],
  ["a port on all addresses", published("127.0.0.1:19530:19530"), published("19530:19530")],
  ["a node port in Helm values", values, `${values}service: {type: NodePort}`],
  ["the chart's Ingress", values, `${values}ingress: {enabled: true}`],
  [
    "a new Attu with an Ingress",
    values,
    `${values}attu: {enabled: true, ingress: {enabled: true}}`,
  ],
  [
    "a new Attu on a load balancer",
    values,
    `${values}attu: {enabled: true, service: {type: LoadBalancer}}`,
  ],
  [
    "the operator's load balancer",
    resource,
    resource.replace("components: {", "components: {standalone: {serviceType: LoadBalancer}, "),
  ],
  ["no more client certificates", tls("mutual"), tls("server")],
  ["no more TLS", tls("server"), secured("storage etcd")],
  [
    "an unprotected, published port 9091",
    management("closed", metrics),
    management("open", metrics),
  ],
  [
    "the default password for a store on a shared network",
    secured("storage minio { credentials secret keys }", 'join "app" { members minio }'),
    secured("storage minio", 'join "app" { members minio }'),
  ],
  ["no more authentication", withAuthentication(true), withAuthentication(false)],
])("%s opens access, and taking it back does not", async (_, old, now) => {
  const { exit, output } = await diff(old, now, "--fail-on", "access", "--format", "json");
  expect(JSON.parse(output).differences[0].changes).toContainEqual(
    expect.objectContaining({ opensAccess: true }),
  );
  expect(exit).toBe(1);
  expect((await diff(now, old, "--fail-on", "access")).exit).toBe(0);
});

test("a port that nothing outside the cluster can reach may lose its protection", async () => {
  const onHost = "expose standalone.metrics 127.0.0.1:9091; storage minio";
  const [old, now] = [
    management("closed", `${onHost} { credentials secret keys }`),
    management("open", onHost),
  ];
  expect((await diff(old, now, "--fail-on", "access")).exit).toBe(0);
});

test("another name for the project's own network opens nothing, but joining a shared one does", async () => {
  const alone = compose.replace(/ {2}app:.*/s, "");
  const exitWith = async (network: string): Promise<number> =>
    (await diff(alone, `${alone}networks: {default: ${network}}`, "--fail-on", "access")).exit;

  expect(await exitWith("{name: vectors}")).toBe(0);
  expect(await exitWith("{name: shared, external: true}")).toBe(1);
});

test("the heading and the last line say so", async () => {
  const lines = (await diff(closed, opened)).output.trim().split("\n");
  expect([lines[0], lines.at(-1)]).toEqual([
    expect.stringContaining(" access"),
    "result: opens access",
  ]);
});

test("access can be combined with a rank", async () => {
  const larger = cluster("clients namespace rag", "standalone { memory 12Gi }");
  const exits = async (...options: string[]): Promise<number[]> => [
    (await diff(closed, opened, ...options)).exit,
    (await diff(closed, larger, ...options)).exit,
  ];

  expect(await exits("--fail-on", "outage")).toEqual([0, 1]);
  expect(await exits("--fail-on", "refused,access")).toEqual([1, 0]);
  expect(await exits("--fail-on", "access", "--fail-on", "outage")).toEqual([1, 1]);
  expect(await exits("--fail-on", "data,acess")).toEqual([2, 2]);
});

test("the last line names a target on which data is at risk", async () => {
  const [old, now] = ["2.4.23", "2.5.27"].map(
    (version) => `cluster a distributed < milvus ${version} >`,
  );
  expect((await diff(old, now)).output.trim().split("\n").at(-1)).toContain("--target helm");
});
