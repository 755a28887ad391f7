/** Host names on shared networks, resolved as Docker does: in all networks of the caller, the internal ones last. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { compiled } from "./support.ts";

const fileOf = (statements, settings, mode = "standalone") =>
  compiled(`cluster dev ${mode} < milvus 2.6.27; ${statements}; target compose { ${settings} } >`)
    .file;

const networksOf = ({ networks = [] }) =>
  Array.isArray(networks) ? Object.fromEntries(networks.map((key) => [key, {}])) : networks;

const namesOn = (name, service, key) =>
  key in networksOf(service) ? [name, ...(networksOf(service)[key].aliases ?? [])] : [];

/** The hosts in the variables, the command and the settings files of a service. */
function dialledBy(service, file) {
  const { NO_PROXY, no_proxy, ...variables } = service.environment ?? {};
  const configs = (service.configs ?? []).map(({ source }) => file.configs[source].content);
  const text = JSON.stringify([variables, service.command, configs]).replaceAll("\\n", " ");
  const known = Object.entries(file.services).flatMap(([name, other]) =>
    Object.keys(networksOf(other)).flatMap((key) => namesOn(name, other, key)),
  );
  const hosts = text.match(/(?<![\w.-])[\w-]+(?=:\d)|(?<=names: +- )[\w-]+/g) ?? [];
  return [...new Set(hosts)].filter((host) => known.includes(host));
}

const onShared = (file) =>
  Object.entries(file.services).filter(([, service]) => "apps" in networksOf(service));

describe.each([
  ["standalone", "storage etcd, minio", "standalone"],
  ["standalone", "storage etcd(3), minio(4), kafka(3)", "standalone"],
  ["standalone", "storage seaweedfs, pulsar; attu", "standalone, attu"],
  ["standalone", "monitor", "prometheus, grafana"],
  [
    "distributed",
    "attu; storage woodpecker, minio(4) { sync on; heal on }; expose minio 127.0.0.1:9000",
    "proxy, attu",
  ],
  ["distributed", "storage pulsar(3)", "mixcoord, proxy, streamingnode, querynode, datanode"],
])("%s with %s, and %s on a shared network", (mode, statements, members) => {
  test.each([`join "apps"`, "network apps"])("%s", (setting) => {
    const file = fileOf(
      statements,
      `data-check-script file; ${setting} { members ${members} }`,
      mode,
    );
    const dials = onShared(file).flatMap(([, caller]) =>
      dialledBy(caller, file).map((host) => ({ caller, host })),
    );
    expect(dials.length).toBeGreaterThan(0);

    for (const { caller, host } of dials) {
      const networksWithHost = Object.keys(networksOf(caller)).filter((key) =>
        Object.entries(file.services).some(([name, one]) => namesOn(name, one, key).includes(host)),
      );
      // Another project may have a service of any name that this one has.
      expect(host).toMatch(/-of-dev$|-replicas$/);
      expect(networksWithHost).toContain("backend");
      expect(networksWithHost).not.toContain("apps");
    }
  });
});

test("stores advertise their aliases to Milvus, and keep the names that their data has", () => {
  const join = 'join "apps" { members standalone }';
  const { services } = fileOf("storage etcd(3), kafka(3)", join);
  expect(services["etcd-1"].command).toEqual(
    expect.arrayContaining([
      "--advertise-client-urls=http://etcd-1-of-dev:2379",
      "--initial-advertise-peer-urls=http://etcd-1:2380",
    ]),
  );
  expect(services["kafka-1"].environment).toMatchObject({
    KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka-1-of-dev:9092",
    KAFKA_CONTROLLER_QUORUM_VOTERS: expect.not.stringContaining("-of-"),
  });

  const pulsar = fileOf("storage pulsar(3)", join).services;
  expect(pulsar["pulsar-broker-1"].environment.advertisedAddress).toBe("pulsar-broker-1-of-dev");
  expect(pulsar["pulsar-broker-1"].networks.backend.aliases).toContain("pulsar-broker-1-of-dev");
  expect(pulsar["pulsar-bookie-1"].environment.advertisedAddress).toBe("pulsar-bookie-1");
});

test("an HTTP proxy is not asked for an alias", () => {
  const { standalone } = fileOf("storage etcd", 'join "apps" { members standalone }').services;
  expect(standalone.environment.NO_PROXY.split(",")).toEqual(
    expect.arrayContaining(["etcd-of-dev", "minio-of-dev"]),
  );
});

test.each([
  ["no shared network", "project shop"],
  ["a network of its own that has all stores", 'network default { name "milvus"; members all }'],
])("a cluster with %s gets no alias", (_, settings) => {
  expect(JSON.stringify(fileOf("attu; monitor", settings))).not.toMatch(/-of-dev|-standalone"/);
});

test("with TLS, Attu keeps the name that the certificate has", () => {
  const { services } = fileOf(
    "attu; tls server { certificate secret c }",
    'join "apps" { members attu }',
  );
  expect(services.attu.environment.MILVUS_URL).toBe("https://standalone:19530");
});

test("Prometheus labels a component with its name, and not with its alias", () => {
  const { configs } = fileOf(
    "monitor",
    'join "apps" { members prometheus }; data-check-script inline',
  );
  const [job] = parse(configs["prometheus.yml"].content).scrape_configs;
  const { regex } = job.relabel_configs.find((one) => one.target_label.endsWith("component"));
  const labels = job.dns_sd_configs.map(({ names }) => new RegExp(`^${regex}$`).exec(names[0])[1]);
  expect(labels).toEqual(["etcd", "minio", "standalone"]);
});

test.each([
  ["standalone", "standalone", "standalone"],
  ["distributed", "proxy", "balancer"],
])("clients of a %s cluster get a name with its project", (mode, role, service) => {
  const file = fileOf("storage etcd", `project my_shop; join "apps" { members ${role} }`, mode);
  const names = namesOn(service, file.services[service], "apps");
  expect(names).toEqual(expect.arrayContaining([role, `my-shop-${role}`]));
});

test("the balancer forwards the management port only if it is published", () => {
  const bound = (statements) =>
    fileOf(statements, 'join "apps" { members proxy }', "distributed")
      .configs.balancer.content.match(/(?<=bind :)\d+/g)
      .map(Number);
  expect(bound("expose client off")).toEqual([19530]);
  expect(bound("expose proxy.metrics 127.0.0.1:9091")).toContain(9091);
});

describe("host.docker.internal", () => {
  const line = ["host.docker.internal:host-gateway"];
  const url =
    'config { function.textEmbedding.providers.openai.url "http://host.docker.internal:11434/v1" }';

  test("resolves in Milvus and its data check, but in no store", () => {
    const { services } = fileOf(
      'external s3 "host.docker.internal:9000" { bucket "b" }',
      "project a",
    );
    expect(services.standalone.extra_hosts).toEqual(line);
    expect(services["data-check"].extra_hosts).toEqual(line);
    expect(services.etcd.extra_hosts).toBeUndefined();
  });

  test("can be reached by roles whose only network would be internal", () => {
    const { services, networks } = fileOf(url, "project a", "distributed");
    expect(services.streamingnode.extra_hosts).toEqual(line);
    expect(networks.backend.internal).toBeUndefined();
  });
});
