/** `service-name`, `container-name`, host ports and `extends`. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../../support/command-line.ts";

const program = (block, body = "", mode = "standalone") =>
  `cluster a ${mode} < milvus 2.6.27\n${body}\ntarget compose { out "."; project a; ${block} } >`;
const run = (words, text, files = {}) =>
  milvusc(words.split(" "), { files: { ...files, "cluster.mvs": text } });
const build = (text, files) => run("build", text, files);
const fileOf = ({ files }, name = "compose.yaml") => parse(files[name], { merge: true });
const servicesOf = async (...parts) => fileOf(await build(program(...parts))).services;
const said = ({ output, errors }) => (output + errors).replace(/\s+/g, " ");

describe("own names", () => {
  const names = "service-name standalone milvus; service-name minio S3_a; service-name etcd meta";

  test("addresses, waits and the backup follow, and volumes and archives do not", async () => {
    const backup = 'backup { to "./b" }';
    const before = await build(program("", backup));
    const after = await build(
      program(`${names}; container-name etcd env E "e1"`, backup),
      before.files,
    );
    const { services, volumes } = fileOf(after);

    expect(volumes).toEqual(fileOf(before).volumes);
    expect(services.milvus.environment).toMatchObject({
      ETCD_ENDPOINTS: "meta:2379",
      MINIO_ADDRESS: "s3-a:9000",
    });
    expect(Object.keys(services.milvus.depends_on)).toEqual(["meta", "S3_a"]);
    expect(services.S3_a.networks.backend.aliases).toEqual(["s3-a"]);
    expect(services.meta).toMatchObject({ container_name: `\${E:-e1}`, volumes: ["etcd:/etcd"] });
    expect(after.files["backup.sh"]).toMatch(/etcd\W+meta\W+etcd/);
    expect(said(after)).toContain("docker compose -p a rm -sf etcd minio standalone");
    expect(said(after)).not.toMatch(/data at risk|By hand/);
  });

  test("each component of a large cluster can be renamed", async () => {
    const body =
      "storage pulsar, minio, etcd; proxy x2; attu; monitor; expose grafana 127.0.0.1:3001";
    const before = await build(program("", body, "distributed"));
    const components = Object.keys(fileOf(before).services).filter(
      (name) => !/^balancer|^data-check|-(?:owner|init)$/.test(name),
    );
    const block = components.map((name, at) => `service-name ${name} s${at}`).join("; ");
    const after = await build(program(block, body, "distributed"), before.files);
    const { services } = fileOf(after);
    const { configs } = fileOf(after, "monitor-configs.yaml");

    expect(components.filter((name) => name in services)).toEqual([]);
    expect(said(after)).not.toMatch(/will be removed|data at risk/);
    expect(said(await run("check compose.yaml", "", after.files))).not.toContain("unknown-host");
    expect(services.balancer.environment.HAPROXY_CFG).toContain(
      ` s${components.indexOf("proxy")}:19530`,
    );
    expect(configs["prometheus.yml"].content).toContain("replacement: querynode");
    expect(services[`s${components.indexOf("pulsar")}`].environment.advertisedAddress).toBe(
      "pulsar",
    );
  });

  test.each([
    ["service-name etcd meta"],
    ["service-name all x1"],
    ["container-name proxy p1"],
    ["service-name minio etcd-0"],
    ["service-name minio a_b; service-name proxy a-b"],
    ["service-name minio db; container-name mixcoord DB"],
    ["service-name minio balancer"],
    ['service-name minio "a b"'],
  ])("%s is refused", async (block) => {
    const result = await build(program(block, "storage etcd(3), minio; proxy x2", "distributed"));
    expect(said(result)).toMatchSnapshot();
    expect(result.files["compose.yaml"]).toBeUndefined();
  });

  test("a store without a disk is not renamed", async () => {
    const body = "storage etcd { disk off }, minio { disk off }; standalone { disk off }";
    const { files } = await build(program("", body));
    expect(said(await build(program(names, body), files))).toContain("error[data-left-behind]");
  });
});

describe("host ports", () => {
  test.each([
    ['env P "19530"', [`\${P:-19530}:19530`]],
    ["env P 127.0.0.1:0", [`127.0.0.1:\${P:-}:19530`]],
    ["0", ["19530"]],
    ["127.0.0.1:19530 and [::1]:19530", ["127.0.0.1:19530:19530", "[::1]:19530:19530"]],
  ])("expose client %s", async (words, ports) => {
    const body = `authorization off; expose client ${words}`;
    expect((await servicesOf("", body)).standalone.ports).toEqual(ports);
    expect((await servicesOf("", body, "distributed")).balancer.ports).toEqual(ports);

    const manifests = await run("check --target k8s --verbose", program("", body));
    expect(said(manifests)).toMatch(
      /unsupported-by-kubernetes.*standalone\.client [a-z ]*port 19530/,
    );
  });

  test.each([
    ["expose client 127.0.0.1:0; expose minio 127.0.0.1:0", undefined],
    ["authorization off; expose client 19530 and 127.0.0.1:19530", /duplicate-host-port.* 19530 /],
    [
      "authorization off; expose client env P 19530; expose minio env P 127.0.0.1:9000",
      /duplicate-host-port.* \$P /,
    ],
    ["expose etcd 127.0.0.1:2379 and 2380", "exposed-store"],
    ["storage kafka; expose kafka 127.0.0.1:0", /unsupported-by-compose.*kafka.* port/],
  ])("%s", async (body, message) => {
    const result = said(await run("check", program("", body)));
    expect(result).toMatch(message ?? /^(?!.*(?:error|warning))/);
  });

  test("the balancer forwards the WebUI of several proxies", async () => {
    const { balancer } = await servicesOf(
      "",
      "proxy x2; expose proxy.metrics 127.0.0.1:9091",
      "distributed",
    );
    expect(balancer.ports).toContain("127.0.0.1:9091:9091");
  });

  test("Services have no host ports", async () => {
    const text = `cluster a distributed < milvus 2.6.27; storage etcd(3); expose etcd 2379; allow exposed-store "shared"
      expose proxy.metrics 9091; expose mixcoord.metrics 9091 >`;
    expect((await run("build --target k8s", text)).output).toContain("kind: Service");
  });
});

describe("an HTTP proxy", () => {
  const proxied = (more = "") => `standalone { variables { http_proxy "http://p:3128"${more} } }`;

  test("Milvus keeps the usual exceptions", async () => {
    const { standalone } = await servicesOf("", proxied());
    expect(standalone.environment.no_proxy).toMatch(/^localhost,etcd,minio,/);
    expect(said(await run("check", program("", proxied())))).not.toContain("proxied-peers");
  });

  test("an own list needs localhost, for the health check", async () => {
    expect(said(await run("check", program("", proxied('; NO_PROXY "minio"'))))).toMatch(
      /proxied-peers.* NO_PROXY .*localhost/,
    );
  });
});

describe("data-check-script extends", () => {
  const setting = "data-check-script extends";

  test.each(["standalone", "distributed"])(
    "%s has the services of the inline script",
    async (mode) => {
      const inline = await build(program("data-check-script inline", "", mode));
      const short = await build(program(setting, "", mode), inline.files);
      const bases = fileOf(short, "data-check.yaml").services;
      const merged = Object.entries(fileOf(short).services).map(
        ([name, { extends: base, ...own }]) => [name, { ...bases[base?.service], ...own }],
      );

      expect(Object.fromEntries(merged)).toEqual(fileOf(inline).services);
      expect(short.files["compose.yaml"]).not.toContain("&data-check");
      for (const words of ["diff . cluster.mvs", "diff compose.yaml cluster.mvs"])
        expect(
          said(await run(words, program("data-check-script inline", "", mode), short.files)),
        ).toContain("nothing changes");
      expect(
        (await build(program("data-check-script inline", "", mode), short.files)).files,
      ).toEqual(inline.files);
    },
  );

  test("data-check.yaml is no deployment of its own", async () => {
    const { files } = await build(program(setting, "expose client 127.0.0.1:19530"));
    for (const words of [
      "check --all .",
      "check compose.yaml data-check.yaml",
      "check data-check.yaml",
    ])
      expect(said(await run(words, files["cluster.mvs"], files)), words).not.toMatch(
        /error|warning/,
      );
  });

  describe("with `monitor`", () => {
    const monitor = "monitor; expose grafana 127.0.0.1:3000; expose client 127.0.0.1:19530";
    const [single, split] = ["data-check-script inline", setting].map((form) =>
      program(form, monitor),
    );

    test("the alert rules and the dashboard are in an included file", async () => {
      const inline = await build(single);
      const short = await build(split, inline.files);
      const { configs } = fileOf(short, "monitor-configs.yaml");

      expect(fileOf(short).include).toEqual(["monitor-configs.yaml"]);
      expect(Object.keys(configs)).toEqual(["prometheus.yml", "alerts.yml", "board.json"]);
      expect({ ...fileOf(short).configs, ...configs }).toEqual(fileOf(inline).configs);
      expect((await build(single, short.files)).files).toEqual(inline.files);
    });

    test.each([
      "diff . cluster.mvs --fail-on restart",
      "diff compose.yaml cluster.mvs --fail-on restart",
      "check --all --strict .",
      "check --strict compose.yaml monitor-configs.yaml data-check.yaml",
      "check --strict monitor-configs.yaml",
    ])("`%s` passes", async (words) => {
      const result = await run(words, split, (await build(split)).files);
      expect(result.exit, said(result)).toBe(0);
    });

    test("a build restores the included file, and still guards the data without it", async () => {
      const { files } = await build(split);
      const { "monitor-configs.yaml": _, ...rest } = files;

      expect((await build(split, rest)).files).toEqual(files);
      expect(said(await build(program(`${setting}; data etcd "./e"`, monitor), rest))).toContain(
        "data-left-behind",
      );
    });
  });

  test("the guard still sees data that would be left behind", async () => {
    const { files } = await build(program(setting));
    expect(said(await build(program(`${setting}; data etcd "./e"`), files))).toContain(
      "data-left-behind",
    );
  });
});
