/** The rule for applications that `check` and the doctor share. The clients' behaviour is that of the real libraries. */
import { describe, expect, test } from "vitest";
import { adviseAddress } from "../../../src/advice/yaml-rules/applications/address.ts";
import { applicationFaults } from "../../../src/advice/yaml-rules/applications/faults.ts";
import type { Application, Milvus } from "../../../src/advice/yaml-rules/applications/settings.ts";

const entrance = {
  server: "milvus",
  hosts: ["milvus", "shop-milvus"],
  network: { name: "shop_default", key: "default" },
  ports: [19530],
  metricsPort: 9091,
  published: [{ port: 19531, isLoopback: true }],
};
const plain: Milvus = { entrances: [entrance], hasTls: false, requiresLogin: false };
const withTls = { ...plain, hasTls: true };
const withLogin = {
  ...plain,
  requiresLogin: true,
  rootPassword: "right-4711",
  storeUser: "minioadmin",
};
const uri = { MILVUS_URI: "http://milvus:19530" };

function application(variables: Record<string, string | undefined>, more = {}): Application {
  return {
    name: "app",
    variables: new Map(Object.entries(variables)),
    placement: "networks",
    networks: ["shop_default"],
    otherHosts: ["minio", "squid"],
    areHostsComplete: true,
    ...more,
  };
}

const kindsOf = (...sides: Parameters<typeof applicationFaults>) =>
  applicationFaults(...sides).map(({ kind }) => kind);

test("only PyMilvus refuses an address without a scheme", () => {
  const kindsFor = (library) =>
    kindsOf(application({ MILVUS_URI: "milvus:19530" }, { library }), plain);
  expect([kindsFor("python"), kindsFor("node")]).toEqual([["schemeless"], []]);
});

describe("an address", () => {
  test.each([
    [
      "loopback",
      { MILVUS_URI: "http://localhost:19530" },
      plain,
      { MILVUS_URI: "http://milvus:19530" },
    ],
    ["loopback", { MILVUS_URI: "localhost:19530" }, plain, { MILVUS_URI: "http://milvus:19530" }],
    [
      "loopback",
      { MILVUS_URI: "http://localhost/shop" },
      withTls,
      { MILVUS_URI: "https://milvus:19530/shop" },
    ],
    ["loopback", { MILVUS_ADDRESS: "127.0.0.1:19531" }, plain, { MILVUS_ADDRESS: "milvus:19530" }],
    [
      "unknown",
      { MILVUS_HOST: "vectors", MILVUS_PORT: "19531" },
      plain,
      { MILVUS_HOST: "milvus", MILVUS_PORT: "19530" },
    ],
    [
      "port",
      { MILVUS_URI: "http://shop-milvus:9000" },
      plain,
      { MILVUS_URI: "http://shop-milvus:19530" },
    ],
    ["port", { MILVUS_URI: "http://milvus:9091" }, plain, { MILVUS_URI: "http://milvus:19530" }],
    ["port", { MILVUS_URI: "http://milvus:19531" }, plain, { MILVUS_URI: "http://milvus:19530" }],
    [
      "unpublished",
      { MILVUS_URI: "http://host.docker.internal:19531" },
      plain,
      { MILVUS_URI: "http://milvus:19530" },
    ],
    [
      "encrypted",
      { MILVUS_URI: "https://milvus:19530" },
      plain,
      { MILVUS_URI: "http://milvus:19530" },
    ],
    [
      "encrypted",
      { MILVUS_HOST: "milvus", MILVUS_SECURE: "true" },
      plain,
      { MILVUS_SECURE: "false" },
    ],
    ["unencrypted", uri, withTls, { MILVUS_URI: "https://milvus:19530" }],
    ["unencrypted", { MILVUS_HOST: "milvus", MILVUS_TLS: "0" }, withTls, { MILVUS_TLS: "true" }],
  ])("%s: %j, and the advice ends it", (kind, variables, milvus, edits) => {
    const [fault, ...more] = applicationFaults(application(variables), milvus);
    const advice = adviseAddress(application(variables), milvus, fault?.dial);
    expect([fault?.kind, more]).toEqual([kind, []]);
    expect(
      Object.fromEntries(advice?.edits.map(({ variable, value }) => [variable, value]) ?? []),
    ).toEqual(edits);
    expect(kindsOf(application({ ...variables, ...edits }), milvus)).toEqual([]);
  });

  test.each([
    [{ ...uri, MILVUS_SECURE: "true" }, withTls],
    [{ MILVUS_HOST: "milvus" }, withTls],
    [uri, { ...plain, hasTls: undefined }],
    [{ MILVUS_URL: "http://milvus:9091/api/v1" }, plain],
    [{ ...uri, MILVUS_STATUS_URL: "http://milvus:9091" }, plain],
    [{ MILVUS_URI: "https://vectors.example.com" }, withLogin],
    [{ MILVUS_URI: undefined }, withLogin],
  ])("%j is no fault", (variables, milvus) => {
    expect(kindsOf(application(variables), milvus)).toEqual([]);
  });

  test("the host's network needs the published port", () => {
    const onHost = (port: number) =>
      application(
        { MILVUS_URI: `http://localhost:${port}` },
        { placement: "host", networks: ["host"] },
      );
    expect(kindsOf(onHost(19531), plain)).toEqual([]);
    expect(applicationFaults(onHost(19530), plain)).toMatchObject([
      { kind: "port", help: "Set MILVUS_URI to http://localhost:19531." },
    ]);
  });

  test("the advised name is the certificate's, and never the balancer's", () => {
    const entrances = [{ ...entrance, hosts: ["balancer", "milvus", "shop-milvus"] }];
    const advised = (more = {}) =>
      adviseAddress(application({}), { ...withTls, entrances, ...more })?.url;
    expect(advised()).toBe("https://milvus:19530");
    expect(advised({ certificateNames: ["shop-milvus"] })).toBe("https://shop-milvus:19530");
  });

  test.each([
    ["milvus", ["elsewhere"]],
    ["milvus.shop.svc.cluster.local", ["elsewhere"]],
    ["localhost", ["loopback"]],
    ["milvus.search", []],
    ["milvus.io", []],
  ])("a pod in another namespace connects to %s", (host, kinds) => {
    const pod = application({ MILVUS_HOST: host }, { placement: "pod", namespace: "shop" });
    const entrances = [
      { server: "milvus", hosts: ["milvus"], namespace: "search", ports: [19530] },
    ];
    expect(applicationFaults(pod, { ...plain, entrances })).toMatchObject(
      kinds.map((kind) => ({ kind, help: "Set MILVUS_HOST to milvus.search." })),
    );
  });
});

const proxy = "http://proxy.example.com:3128";

test.each([
  [{ http_proxy: proxy }, ["python", "node"]],
  [{ https_proxy: proxy }, ["python", "node", "go"]],
  [{ HTTP_PROXY: proxy }, []],
  [{ HTTPS_PROXY: proxy }, ["go"]],
  [{ https_proxy: proxy, NO_PROXY: "milvus" }, ["python", "node"]],
  [{ https_proxy: proxy, no_proxy: "*" }, ["python", "node"]],
  [{ https_proxy: proxy, no_proxy: "172.16.0.0/12" }, ["python", "node", "go"]],
  [{ https_proxy: proxy, no_proxy: "localhost,milvus" }, []],
  [{ https_proxy: proxy, no_proxy: "localhost, milvus" }, ["node"]],
  [{ https_proxy: proxy, no_proxy: "localhost," }, ["python", "go"]],
  [{ https_proxy: proxy, no_proxy: "vus" }, ["python", "go"]],
  [{ https_proxy: proxy, no_proxy: undefined }, []],
  [{ http_proxy: proxy, no_proxy: "milvus", no_grpc_proxy: "other" }, ["python", "node"]],
  [{ https_proxy: "http://squid:3128" }, []],
])("with %j, the proxy gets the calls of %j", (variables, libraries) => {
  const isProxied = (library: string): boolean =>
    kindsOf(application({ ...uri, ...variables }, { library }), plain).includes("proxied");
  expect(["python", "node", "go", "java"].filter(isProxied)).toEqual(libraries);
});

test.each([
  [{ MILVUS_TOKEN: "root:wrong-4711" }, ["password"]],
  [{ MILVUS_USER: "root", MILVUS_PASSWORD: "wrong-4711" }, ["password"]],
  [{ MILVUS_USER: "minioadmin", MILVUS_PASSWORD: "wrong-4711" }, ["storeLogin"]],
  [{ MILVUS_TOKEN: "" }, ["anonymous"]],
  [{}, ["loginless"]],
  [{ MILVUS_TOKEN: "root:right-4711", MILVUS_PASSWORD: "" }, []],
  [{ MILVUS_TOKEN: "shop:wrong-4711" }, []],
  [{ MILVUS_TOKEN: undefined }, []],
  [{ VECTOR_DB_TOKEN: "root:right-4711" }, []],
])("the login %j has the faults %j, and only if Milvus asks for one", (variables, kinds) => {
  const faults = applicationFaults(application({ ...uri, ...variables }), withLogin);
  expect(faults.map(({ kind }) => kind)).toEqual(kinds);
  expect(JSON.stringify(faults)).not.toContain("4711");
  expect(
    kindsOf(application({ ...uri, ...variables }), { ...withLogin, requiresLogin: false }),
  ).toEqual([]);
});

test("one answer names each later failure too, and no password in an address", () => {
  const variables = {
    MILVUS_URI: "http://root:12/4711@localhost:19530",
    http_proxy: proxy,
    no_proxy: "localhost",
  };
  const faults = applicationFaults(application(variables), withLogin);
  expect(faults.map(({ help }) => help)).toMatchSnapshot();
  expect(JSON.stringify(faults)).not.toContain("4711");
});
