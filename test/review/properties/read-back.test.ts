/** Whatever `build` accepts passes the check for YAML, and gives no two objects the same name. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { build, check } from "../../../src/index.ts";
import { soleCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";

const standalone = (statements, name = "a") =>
  `cluster ${name} standalone < milvus 2.6.28; ${statements} >`;
const buildFor = (target, text) => build([{ name: "a.mvs", text }], { targets: [target] });
const codesOf = ({ diagnostics }) =>
  diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);

const harmfulVariables = [
  ["minio", 'MINIO_VOLUMES "/mnt/data"', "unmounted-data"],
  ["minio", 'MINIO_ADDRESS "127.0.0.1:9000"', "wrong-port"],
  ["minio", 'MINIO_ADDRESS ":9100"', "failing-health-check"],
  ["rustfs", 'RUSTFS_VOLUMES "/mnt/data"', "unmounted-data"],
  ["rustfs", 'RUSTFS_ADDRESS ":9100"', "failing-health-check"],
  ["kafka", 'KAFKA_LISTENERS "PLAINTEXT://:9192,CONTROLLER://:9093"', "wrong-port"],
  ["kafka", 'KAFKA_AUTO_CREATE_TOPICS_ENABLE "false"', "uncreated-topics"],
  ["pulsar", 'PULSAR_PREFIX_brokerServicePort "6660"', "wrong-port"],
];
const withVariable = ([store, variable]) =>
  standalone(`storage ${store} { variables { TZ "UTC"; ${variable} } }`);

/** Settings whose names and values the user chooses freely. */
const freeForm = fc.oneof(
  fc
    .constantFrom(...harmfulVariables, ["minio", 'MINIO_BROWSER "off"'], ["etcd", 'GOGC "50"'])
    .map(withVariable),
  fc
    .tuple(
      fc.constantFrom("storage minio", "storage etcd", "standalone"),
      fc.constantFrom("etcd-headless", "minio-headless", "s3"),
    )
    .map(([owner, alias]) => standalone(`${owner} { alias ${alias} }`)),
);
const clusterFiles = fc.oneof(
  soleCluster.map((cluster) => printProgram({ clusters: [cluster] })),
  freeForm,
);

const isHarmful = ({ severity, harm }) =>
  severity === "error" || harm === "data" || harm === "start";

test.each(["compose", "k8s", "helm", "operator"])("%s", patience, async (target) => {
  let checked = 0;
  await fc.assert(
    fc.property(clusterFiles, async (text) => {
      const { files, diagnostics } = await buildFor(target, text);
      const yaml = files.filter(({ path }) => /(?<!kustomization)\.yaml$/.test(path));
      if (yaml.length === 0) return;
      checked += 1;

      const names = yaml
        .flatMap((file) =>
          parseAllDocuments(file.text).map((one) => one.toJS({ maxAliasCount: -1 })),
        )
        .filter(({ kind }) => kind)
        .map(({ kind, metadata }) => `${kind} ${metadata.name}`);
      expect(names).toEqual([...new Set(names)]);

      const sources = yaml
        .slice(0, target === "compose" ? 1 : undefined)
        .map(({ path, text }) => ({ name: path, text }));
      const found = await check(sources, {
        files: Object.fromEntries(files.map(({ path, text }) => [path, text])),
      });
      // The user has read these warnings already, or asked for this risk.
      const isKnown = ({ code }) =>
        diagnostics.some((one) => one.code === code) ||
        text.includes(`allow ${code}`) ||
        (code === "unmounted-data" && text.includes("disk off"));
      expect(
        found
          .filter(isHarmful)
          .filter((one) => !isKnown(one))
          .map(({ code, message }) => `${code}: ${message}`),
      ).toEqual([]);
    }),
    runs(
      30,
      withVariable(harmfulVariables[0]),
      standalone("storage minio { alias etcd-headless }"),
    ),
  );
  expect(checked).toBeGreaterThan(0);
});

test.each(harmfulVariables)(
  "%s with %s is an error at that variable",
  async (store, variable, code) => {
    const text = withVariable([store, variable]);
    const built = await buildFor(store === "minio" ? "helm" : "k8s", text);
    expect(codesOf(built)).toEqual([code]);

    const { start, end } = built.diagnostics.find((one) => one.code === code).primary;
    expect(variable).toContain(text.slice(start, end));
  },
);

test("an `allow` accepts such a variable", async () => {
  const text = withVariable(harmfulVariables[6]).replace(
    ">",
    '; allow uncreated-topics "they exist" >',
  );
  expect(
    (await buildFor("compose", text)).diagnostics.filter(({ severity }) => severity !== "note"),
  ).toEqual([]);
});

test.each([
  ["helm", standalone("storage kafka", "milvus-kafka"), "both be named"],
  ["helm", standalone("", "milvus-minio"), "both be named"],
  ["helm", standalone("", "shop-etcd-minio"), "both be named"],
  ["helm", standalone("target helm { fullname-override a-etcd }"), "both be named"],
  ["operator", standalone("storage kafka", "zookeeper"), "both be named"],
  ["helm", standalone('target helm { namespace "2027" }'), "without quotes"],
  ["operator", standalone('target operator { namespace "2027" }'), "without quotes"],
  ["helm", standalone("", "y"), "without quotes"],
  ["k8s", standalone("storage minio { alias etcd-headless }"), "both be the Service"],
  ["compose", standalone("config { log.format JSON }"), "must be text or json"],
  ["compose", standalone("config { common.simdType AVX2 }"), "must be auto"],
  ["compose", standalone("target compose { data all tmpfs }"), "stay on the disk"],
  ["compose", standalone("target compose { data etcd none }"), "stay on the disk"],
])("%s refuses %s", async (target, text, words) => {
  const { files, diagnostics } = await buildFor(target, text);
  expect([files, diagnostics.map(({ message }) => message).join()]).toEqual([
    [],
    expect.stringContaining(words),
  ]);
});

test.each([
  ["helm", standalone("", "my-milvus")],
  ["helm", standalone('target helm { namespace "3d-shop" }', "shop-etcd")],
  ["k8s", standalone('target k8s { namespace "2027" }')],
  ["compose", standalone("config { log.level WARN }")],
  ["compose", standalone('target compose { data all "./tmpfs" }')],
])("%s accepts %s", async (target, text) => {
  expect(codesOf(await buildFor(target, text))).toEqual([]);
});

test("a plain word after `data all` is reported as the folder that it is", async () => {
  const { diagnostics } = await buildFor(
    "compose",
    standalone("target compose { data all disks }"),
  );
  expect(diagnostics.map(({ message }) => message).join()).toContain("stored in ./disks");
});
