/** The ways in and out: routes, `clients`, `egress` and cloud identities. */
import { describe, expect, test } from "vitest";
import { clusterWith, find, manifests, podOf, streamOf, type Tree } from "./manifests.ts";
import { mayReach, openToEverybody, type Pod, podsOf, strangers, waysOut } from "./policies.ts";

const objects = (settings: string, body = "") => manifests(clusterWith(settings, body));
const pod = (all: readonly Tree[], name: string) =>
  podsOf(all).find((one) => one.name === name) as Pod;
const out = (all: readonly Tree[], name: string) => waysOut(all, pod(all, name));

const s3 = 's3 "s3.eu-west-1.amazonaws.com:443" { bucket acme }';
const gcs = 'gcs "storage.googleapis.com:443" { bucket acme }';
const azure = 'azure "acme.blob.core.windows.net:443" { bucket acme }';
const role = "arn:aws:iam::123456789012:role/m";

const mark = { "milvusc/owner": expect.any(String) };

describe("a cloud identity", () => {
  test.each([
    [gcs, ["169.254.169.252/32:988", "169.254.169.254/32:80"]],
    [s3, ["169.254.169.254/32:80", "169.254.170.23/32:80", "fd00:ec2::23/128:80"]],
    [azure, ["169.254.169.254/32:80"]],
    [s3.replace("}", "; credentials secret s }"), []],
  ])("%s can get its tokens", (store, addresses) => {
    const all = objects("", `external ${store}`);
    expect(out(all, "querynode")).toEqual(["*:443", ...addresses]);
    expect(out(all, "etcd")).toEqual([]);
  });

  test.each([
    ["aws", role, s3, "eks.amazonaws.com/role-arn"],
    ["gcp", "m@p.iam.gserviceaccount.com", gcs, "iam.gke.io/gcp-service-account"],
    ["azure", "00000000-0000-0000-0000-000000000001", azure, "azure.workload.identity/client-id"],
  ])("of %s is on the accounts of Milvus", (cloud, name, store, key) => {
    const all = objects(`identity ${cloud} "${name}"`, `external ${store}`);
    expect(find(all, "ServiceAccount", "datanode").metadata.annotations).toEqual({
      [key]: name,
      ...mark,
    });
    expect(find(all, "ServiceAccount", "etcd").metadata.annotations).toEqual(mark);
    expect(pod(all, "datanode").labels["azure.workload.identity/use"]).toBe(
      cloud === "azure" ? "true" : undefined,
    );
    expect(podOf(all, "datanode").containers[0].env).toContainEqual({
      name: "MINIO_USE_IAM",
      value: "true",
    });
    expect(out(all, "datanode").includes("169.254.169.254/32:80")).toBe(cloud === "gcp");
  });

  test("that only backups need is not given to Milvus", () => {
    const all = objects(`identity aws "${role}"`, `backup "0 2 * * *" { to ${s3} }`);
    const accounts = all.filter(
      ({ kind, metadata }) =>
        kind === "ServiceAccount" && Object.keys(metadata.annotations).length > 1,
    );
    expect(accounts.map(({ metadata }) => metadata.name)).toEqual(["backup"]);
    expect(out(all, "backup")).toContain("169.254.170.23/32:80");
    expect(out(all, "querynode")).toEqual([]);
  });
});

test("`egress` is for Milvus, or for the component that it names", () => {
  const all = objects('egress "10.1.0.0/16" 4317; egress minio "fd00::/8" 636');
  expect(["proxy", "minio", "etcd"].map((name) => out(all, name))).toEqual([
    ["10.1.0.0/16:4317"],
    ["fd00::/8:636"],
    [],
  ]);
});

test("configuration keys get their connections and folders", () => {
  const all = objects(
    "",
    `config { trace.exporter otlp; trace.otlp.endpoint "otel.obs:4317"; log.file.rootPath "/milvus/logs"
      proxy.accessLog.enable true; proxy.accessLog.minioEnable true; proxy.accessLog.filename a }`,
  );
  expect(out(all, "querynode")).toEqual(["*:4317"]);
  expect(mayReach(all, pod(all, "proxy"), pod(all, "minio"), { port: 9000, protocol: "TCP" })).toBe(
    true,
  );
  expect(
    podOf(all, "proxy").containers[0].volumeMounts.map((one: Tree) => one.mountPath),
  ).toContain("/milvus/logs");
});

test("`clients` closes exposed ports to all others, but not to our own pods", () => {
  const all = objects(
    'clients namespace shop, search { address "10.0.0.0/16" }',
    "authorization off; attu; expose attu 3000",
  );
  const [proxy, attu] = [pod(all, "proxy"), pod(all, "attu")];
  expect([proxy, attu].flatMap((one) => openToEverybody(all, one))).toEqual([]);
  const from = (name: string) => ({
    ports: [19530],
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } },
  });
  expect(strangers(all, proxy)).toEqual([
    from("shop"),
    from("search"),
    { ports: [19530], ipBlock: { cidr: "10.0.0.0/16" } },
  ]);
  expect(mayReach(all, attu, proxy, { port: 19530, protocol: "TCP" })).toBe(true);
});

test("`network-policies off` writes none", () => {
  expect(objects("network-policies off").map(({ kind }) => kind)).not.toContain("NetworkPolicy");
});

describe("routes", () => {
  const routed = (settings: string, body = "") => objects(settings, `authorization off; ${body}`);
  const tls = "tls server { certificate secret t }";
  const ingress = (name = "nginx") =>
    `ingress "g.example.com" { class ${name}; tls secret x; rest "r.example.com" }`;
  const annotated = (all: readonly Tree[], key: string) =>
    all.filter(({ kind }) => kind === "Ingress").map(({ metadata }) => metadata.annotations[key]);
  const nginx = "nginx.ingress.kubernetes.io";

  test("use TLS towards a Milvus that has it", () => {
    const all = routed(ingress(), tls);
    expect(annotated(all, `${nginx}/backend-protocol`)).toEqual(["GRPCS", "HTTPS"]);
    expect(find(all, "Service", "proxy").spec.ports.map((one: Tree) => one.appProtocol)).toEqual([
      "https",
      "https",
    ]);
    expect(
      annotated(routed(ingress("alb"), tls), "alb.ingress.kubernetes.io/backend-protocol"),
    ).toEqual(["HTTPS", "HTTPS"]);
  });

  test.each([
    ["gce", tls, '{"client":"HTTP2","rest":"HTTPS"}'],
    ["traefik", tls, "https"],
    ["traefik", "", "h2c"],
  ])("of class %s have the protocol on the Service", (name, body, value) => {
    expect(
      Object.values(find(routed(ingress(name), body), "Service", "proxy").metadata.annotations),
    ).toEqual([value, "k8s/p:Service/p/proxy"]);
  });

  test("of Traefik do not use HTTP/2 for REST", () => {
    const all = routed(ingress("traefik"));
    const { name } = find(all, "Ingress", "proxy-rest").spec.rules[0].http.paths[0].backend.service;
    expect(find(all, "Service", name).metadata.annotations).toEqual(mark);
  });

  test("pass mutual TLS through, unless the controller has a client certificate", () => {
    const mutual = "tls mutual { certificate secret t; ca secret c }";
    const key = `${nginx}/ssl-passthrough`;
    expect(annotated(routed(ingress(), mutual), key)).toEqual(["true", "true"]);
    const own = `${ingress()}; annotate ingress proxy "${nginx}/proxy-ssl-secret" "p/client"`;
    expect(annotated(routed(own, mutual), key)).toEqual([undefined, undefined]);
  });

  test("get one certificate for both host names from cert-manager", () => {
    const all = routed(
      `${ingress()}; annotate ingress proxy "cert-manager.io/cluster-issuer" "le"`,
    );
    expect(annotated(all, "cert-manager.io/cluster-issuer")).toEqual(["le", undefined]);
    expect(find(all, "Ingress", "proxy-grpc").spec.tls).toEqual([
      { hosts: ["g.example.com", "r.example.com"], secretName: "x" },
    ]);
  });

  test("accept requests as large as Milvus does", () => {
    const all = routed(ingress(), "config { proxy.grpc.serverMaxRecvSize 536870912 }");
    expect(annotated(all, `${nginx}/proxy-body-size`)).toEqual(["512m", "512m"]);
  });

  test("of a Gateway verify the certificate of Milvus", () => {
    const all = routed('gateway "g.example.com" { parent edge; ca configmap corp }', tls);
    expect(find(all, "BackendTLSPolicy", "proxy").spec).toEqual({
      targetRefs: [{ group: "", kind: "Service", name: "proxy" }],
      validation: {
        hostname: "g.example.com",
        caCertificateRefs: [{ group: "", kind: "ConfigMap", name: "corp" }],
      },
    });
  });
});

test("the header names the hosts for which backups verify the certificate", () => {
  const body = `authorization off; tls server { certificate secret t }; backup "0 2 * * *" { to ${s3} }; backup { to { credentials identity } }`;
  const text = streamOf(clusterWith("service load-balancer", body));
  expect(text).toContain("https://proxy-inside:8080");
  expect(text).toMatch(/^# .* proxy \w+ proxy-inside/m);
});
