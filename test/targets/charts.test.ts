/** What Helm and the operator get for real platforms. test/oracles/charts checks the same on what they install. */

import { describe, expect, test } from "vitest";
import type { Form, Target } from "../../src/compiler/target.ts";
import { helm } from "../../targets/helm/target.ts";
import { leftovers } from "../../targets/operator/leftovers.ts";
import { operator } from "../../targets/operator/target.ts";
import { produce } from "../../targets/shared/produce.ts";
import { linesWith } from "../review/lines.ts";
import { withSteps } from "../support/printed.ts";
import { find, parse, resolveText, type Tree } from "./k8s/manifests.ts";

const backup =
  'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
const aws = 'external s3 "s3.eu-west-1.amazonaws.com:443" { bucket acme }';
const role = "arn:aws:iam::123456789012:role/m";

function built(target: Target, body: string, block = "", form: Form = "files") {
  const one = resolveText(`cluster p distributed < ${body}\n target ${target.name} { ${block} } >`);
  const files = produce(one, target, { toolVersion: "0", form });
  const texts = files.filter(({ path }) => path.endsWith(".yaml")).map(({ text }) => text);
  const [main, ...objects] = texts.flatMap(parse);
  const values = (field: string) => main.spec?.dependencies[field]?.inCluster?.values;
  const subcharts = {
    etcd: values("etcd"),
    minio: values("storage"),
    kafka: values("kafka"),
    pulsarv3: values("pulsar"),
  };
  return {
    main,
    objects,
    text: withSteps(files),
    /** Roles and subcharts, by their sections in the Helm chart. */
    sections: target === helm ? main : { ...main.spec.components, ...subcharts },
    names: (wanted: string) =>
      objects.filter(({ kind }) => kind === wanted).map(({ metadata }) => metadata.name),
    reports: target
      .supports(one)
      .map(({ severity, message, help }) => `${severity}: ${message}. ${help}`)
      .join("\n"),
  };
}

describe.each([helm, operator])("$name", (target) => {
  test("writes a request with every limit, and no note about defaults", () => {
    const { sections, reports } = built(target, "storage pulsar");
    expect(sections.minio.resources).toEqual({
      requests: { memory: "2Gi" },
      limits: { memory: "2Gi" },
    });
    for (const part of ["bookkeeper", "broker"])
      expect(sections.pulsarv3[part].resources.requests.memory).toBe("1536Mi");
    expect(reports).toBe("");
  });

  test("gives backups a Service with all their ports, whatever clients use", () => {
    const { objects } = built(
      target,
      `authorization off; expose client 19531; tls server { certificate secret t }; ${backup}`,
    );
    expect(JSON.stringify(find(objects, "CronJob", "backup"))).toContain(
      "milvus.grpc.address=p-milvus-inside",
    );
    const { type, ports } = find(objects, "Service", "p-milvus-inside").spec;
    expect([type, ...ports.map(({ port }: Tree) => port)]).toEqual(
      expect.arrayContaining(["ClusterIP", 19530, 8080, 9091]),
    );
  });

  test.each([
    `identity aws "${role}"`,
    `annotate serviceaccount all "eks.amazonaws.com/role-arn" "${role}"`,
  ])("runs Milvus with %s", (setting) => {
    const { sections, objects, reports } = built(target, aws, setting);
    const account =
      sections.serviceAccount ??
      find(objects, "ServiceAccount", sections.serviceAccountName).metadata;
    expect(account).toMatchObject({
      name: "p-milvus",
      annotations: { "eks.amazonaws.com/role-arn": role },
    });
    expect(reports).toBe("");
  });

  test("asks for one certificate with both host names", () => {
    const { sections, objects } = built(
      target,
      "authorization off",
      'ingress "m.test" { tls secret t; rest "r.test" }; annotate ingress proxy "cert-manager.io/issuer" "le"; annotate ingress proxy "a/b" "c"',
    );
    const ingress = sections.ingress ?? sections.proxy.ingress;
    expect(ingress.tls?.[0].hosts ?? ingress.tlsSecretRefs.t).toEqual(["m.test", "r.test"]);
    const rest = find(objects, "Ingress", "p-milvus-rest").metadata.annotations;
    expect([
      ingress.annotations["cert-manager.io/issuer"],
      rest["cert-manager.io/issuer"],
      rest["a/b"],
    ]).toEqual(["le", undefined, "c"]);
  });

  test("gives Traefik a Service for each protocol", () => {
    const { objects, text } = built(
      target,
      "authorization off",
      'ingress "m.test" { class traefik; rest "r.test" }',
    );
    expect(text).toContain("serversscheme: h2c");
    expect(find(objects, "Service", "p-milvus-rest").metadata.annotations).toEqual({
      "milvusc/owner": expect.any(String),
    });
  });

  test("places the pods that only the charts have", () => {
    const block = 'place all { node-label "pool" "m"; tolerate "own" }';
    const { proxy, autorecovery, pulsar_metadata } = built(target, "storage pulsar(3)", block)
      .sections.pulsarv3;
    for (const values of [
      proxy,
      autorecovery,
      pulsar_metadata,
      built(target, "storage kafka", block).sections.kafka.zookeeper,
    ])
      expect(values).toMatchObject({ nodeSelector: { pool: "m" }, tolerations: [{ key: "own" }] });
  });

  test("has budgets, and leaves a range of replicas to an autoscaler", () => {
    const { names, sections } = built(
      target,
      "proxy x2; querynode x2..8 { cpu 1; memory 8Gi }; storage etcd(3), woodpecker, minio(4) { sync on; heal on }",
    );
    expect(names("PodDisruptionBudget")).toEqual(["p-proxy", "p-querynode", "p-etcd", "p-minio"]);
    expect(sections.queryNode.replicas).toBe(-1);
    expect(names("HorizontalPodAutoscaler")).toEqual(
      (target === helm ? [""] : ["-0", "-1"]).map((end) => `p-milvus-querynode${end}`),
    );
  });

  test("escapes templates only for the charts that evaluate them", () => {
    const { etcd, minio } = built(
      target,
      'storage etcd { variables { A "{{ .A }}" } }',
      'annotate pod all "a/b" "{{ .A }}"',
    ).sections;
    expect([etcd.podAnnotations["a/b"], minio.podAnnotations["a/b"]]).toEqual([
      "{{`{{`}} .A }}",
      "{{ .A }}",
    ]);
    expect(etcd.extraEnvVars).toContainEqual({ name: "A", value: "{{`{{`}} .A }}" });
  });

  test("keeps the claims of an existing installation", () => {
    const block =
      "claims { journal 100Gi; ledgers 200Gi; zookeeper 20Gi; existing minio old }; storage-class etcd fast";
    const { pulsarv3, minio, etcd } = built(target, "storage pulsar(3)", block).sections;
    expect(pulsarv3.bookkeeper.volumes).toMatchObject({
      journal: { size: "100Gi" },
      ledgers: { size: "200Gi" },
    });
    expect(pulsarv3.zookeeper.volumes.data).toEqual({ size: "20Gi" });
    expect([minio.persistence.existingClaim, etcd.persistence.storageClass]).toEqual([
      "old",
      "fast",
    ]);
  });

  test("lets backups connect if `clients` names other namespaces", () => {
    const { ingress } = find(
      built(target, backup, "clients namespace shop").objects,
      "NetworkPolicy",
      "p-proxy",
    ).spec;
    const rules = ingress.filter(({ ports }: Tree) =>
      ports.some(({ port }: Tree) => port === 19530),
    );
    expect(rules.map(({ from }: Tree) => /backup|shop/.exec(JSON.stringify(from))?.[0])).toEqual([
      "backup",
      "shop",
    ]);
  });

  test.each([
    ["", 'annotate serviceaccount all "a/b" "c"', /^warning: .* ServiceAccount .*minio\./],
    ["", 'label pod minio "app" "shop"', /^warning: .*"app"/],
    [
      "",
      'annotate serviceaccount proxy "a/b" "c"; annotate serviceaccount datanode "a/b" "d"',
      /ServiceAccount/,
    ],
    ["", "claims { existing etcd old }", /^error: etcd .*PVC "old"/],
    ["", "claims { journal 1Gi }", /^warning: .*Pulsar/],
    ['storage minio { variables { A secret s "k" } }', "", /^warning: .*variable A .*minio/],
  ])("reports %s %s", (body, block, report) => {
    const { reports } = built(target, body, block);
    expect(reports).toMatch(report);
    expect(reports).toMatchSnapshot();
  });
});

describe("helm", () => {
  test("keeps its Service on the port that the chart's Attu dials", () => {
    expect(built(helm, "authorization off; expose client 443").main.service.port).toBe(443);
    const { main, objects } = built(
      helm,
      "attu; expose client 443; authorization off",
      "service load-balancer",
    );
    expect(main.service).toEqual({ type: "ClusterIP", port: 19530 });
    expect(find(objects, "Service", "p-milvus-client").spec).toMatchObject({
      type: "LoadBalancer",
      ports: [{ port: 443, targetPort: 19530 }],
    });
  });

  test("replaces the images of older charts that have moved", () => {
    const { image, zookeeper } = built(helm, "milvus 2.5.27; storage kafka").main.kafka;
    expect([image.repository, zookeeper.image.repository]).toEqual([
      "bitnamilegacy/kafka",
      "bitnamilegacy/zookeeper",
    ]);
  });

  test("gives all roles the image for GPUs if one needs it", () => {
    const { main, reports } = built(helm, "milvus 2.6.27; querynode { gpu 1 }");
    expect([main.image.all.tag, reports]).toEqual(["v2.6.27-gpu", ""]);
  });

  test("tells Woodpecker the port of an external store, and names the flag that its Secret needs", () => {
    const { main, reports, text } = built(
      helm,
      'milvus 3.0.6; storage woodpecker(3); external s3 "s3.test:9100" { bucket acme; credentials secret o }',
    );
    expect(main.woodpecker.minio).toEqual({ port: 9100 });
    for (const said of [reports, text]) expect(said).toContain("--server-side=false");
  });

  test("says in the header and the steps what the values cannot hold", () => {
    const { text } = built(helm, backup, "release r; namespace n; chart 5.0.19");
    expect(text).toContain("# milvusc:place release=r namespace=n chart=5.0.19\n");
    expect(linesWith("network-policies.yaml  #", text)).toMatchSnapshot();
    expect(text).toMatch(
      /patch deployment .*r-milvus-querynode.*"terminationGracePeriodSeconds":60}/,
    );
  });

  test("names no public repository if all images come from a registry", () => {
    const { text } = built(helm, 'milvus 2.6.27; registry "r.example.com"');
    expect(text).toContain("--install p ./milvus-5.0.19.tgz");
    expect(text).not.toContain("https://");
  });
});

describe("operator", () => {
  test("publishes only the client port, also on standard output", () => {
    const { sections, objects } = built(
      operator,
      "expose client 443; authorization off",
      "service node-port 31000",
      "stream",
    );
    expect(sections.proxy).toMatchObject({ serviceType: "ClusterIP", port: 19530 });
    expect(find(objects, "Service", "p-milvus-client").spec).toMatchObject({
      type: "NodePort",
      ports: [{ port: 443, targetPort: 19530, nodePort: 31000 }],
    });
  });

  const s3 = (own = "") => `external s3 "s3.test:443" { bucket acme; ${own} }`;
  const login = 'credentials secret k { keys "username" "password" }';
  test.each([
    ["tls mutual { certificate secret t; ca secret c }; authorization on { root secret r }", ""],
    [s3("credentials secret s; region north; tls on { ca secret c; verify off }"), s3()],
    ["milvus 2.3.22; config { proxy.maxNameLength 77 }", "milvus 2.3.22"],
    [s3(), 'external s3 "s3.test:9000" { bucket acme; credentials secret s }'],
    [
      'external etcd "e:2379" { tls on { certificate secret c }; credentials secret s }',
      'external etcd "e:2379"',
    ],
    [`external kafka "k:9092" { tls on { ca secret c }; ${login} }`, 'external kafka "k:9092"'],
  ])("overwrites all that %s added", (before, after) => {
    const [old, now] = [before, after].map(
      (body) => built(operator, `${body}; config { log.level warn }`).main,
    );
    expect(leftovers(old, now)).toEqual([]);
  });

  test("has a command that unmounts a private CA, which would hide the public ones", () => {
    const before = built(operator, s3("tls on { ca secret c }")).main;
    const [{ command }] = leftovers(before, built(operator, s3()).main);
    expect(command).toContain(
      '{"mountPath":"/etc/ssl/certs/ca-certificates.crt","$patch":"delete"}',
    );
  });

  test("has a command for what it cannot overwrite", () => {
    const before = built(
      operator,
      'proxy { variables { OWN "1" } }; authorization off',
      'ingress "m.test"',
    ).main;
    expect(
      leftovers(before, built(operator, "authorization off").main).map(({ command }) => command),
    ).toEqual([
      expect.stringMatching(
        /^kubectl --namespace p patch deployment p-milvus-proxy .*"OWN","\$patch":"delete"/,
      ),
      "kubectl --namespace p delete ingress p-milvus",
    ]);
  });

  test("changes its pods with the configuration, but not with their number", () => {
    const hash = (body: string) =>
      built(operator, body).sections.proxy.podAnnotations["milvusc/config"];
    expect(hash("config { proxy.maxNameLength 77 }")).not.toBe(hash(""));
    expect(hash("proxy x3")).toBe(hash(""));
  });

  test("lets the operator's checks through", () => {
    const { objects, main } = built(operator, s3("tls on { ca secret corp }"));
    expect(main.spec.dependencies.storage.ssl.caCertificateRef).toBe("corp");
    expect(JSON.stringify(find(objects, "NetworkPolicy", "p-etcd").spec.ingress)).toContain(
      "milvus-operator",
    );
    const { egress } = find(built(operator, aws).objects, "NetworkPolicy", "p-proxy").spec;
    expect(egress).toContainEqual({ ports: [{ port: 443, protocol: "TCP" }] });
  });
});
