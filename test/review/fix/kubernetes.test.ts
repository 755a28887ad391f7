/** Withdrawn images in Helm values, the operator's resource and manifests: all commands see the same ones. */

import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { manifests, resource, values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { siloClientImage, siloImage } from "../../../src/catalog/stores/withdrawn-images.ts";
import { savedText } from "../../operate/doctor/support.ts";
import { milvusc } from "../../support/command-line.ts";

const main = "milvus-values.yaml";
const copied = "minio/minio:RELEASE.2024-12-18T13-15-44Z";
const copy = copied.replace("minio/", "milvusdb/");
const fix = (files, ...words) => milvusc(["check", "--fix-yaml", ...words], { files });
const imageIn = ({ image }) => `${image.repository}:${image.tag}`;
const onChart = (chart, ...lines) =>
  `# milvusc:place chart=${chart}\ncluster: { enabled: true }\n${lines.join("\n")}\n`;
const kafka = "pulsar: { enabled: false }\nkafka:\n  enabled: true";

async function findingsIn(text, name = main) {
  const { output } = await milvusc(["check", name, "--format", "json"], {
    files: { [name]: text },
  });
  return JSON.parse(output).diagnostics.filter(({ code }) => code === "unavailable-image");
}

describe("check", () => {
  test.each([
    [values(), [copied]],
    [values("image: { all: { tag: v2.5.27 } }"), ["minio/minio"]],
    [values("minio: { image: { repository: example.com/minio } }"), []],
    [values("minio: { enabled: false }"), []],
    [values("minio: { buckets: [{ name: a }] }"), ["minio/mc", copied]],
    [onChart("5.0.28"), [`quay.io/${copied}`]],
    [onChart("4.2.12", kafka), ["minio/minio", "bitnami/kafka", "bitnami/zookeeper"]],
    [onChart("4.2.12", kafka, "global: { imageRegistry: example.com }"), ["minio/minio"]],
    [
      onChart("4.2.12", "minio: { image: { repository: milvusdb/minio } }"),
      ["milvusdb/minio:RELEASE.2023"],
    ],
    [resource("mode: cluster"), [copied]],
    [yamlOf({ minio: "image: minio/minio:$TAG" }), ["minio/minio"]],
  ])("of %j reports %j", async (text, images) => {
    const messages = (await findingsIn(text)).map(({ message }) => message);
    expect(messages).toEqual(images.map((image) => expect.stringContaining(image)));
  });

  test("says which default it assumes", async () => {
    expect((await findingsIn(values()))[0].help).toMatch(
      /5\.0\.19.*--chart.*`repository` and `tag`/,
    );
    expect((await findingsIn(resource("mode: cluster")))[0].help).toMatch(/1\.3\.10.*silo/);
    expect((await findingsIn(onChart("5.0.19")))[0].help).not.toContain("assumes");
  });
});

describe("Helm values", () => {
  test.each([
    ["v2.6.27", true],
    ["v2.5.27", false],
  ])(
    "of Milvus %s get a MinIO that is older than that of no chart; safely: %s",
    async (tag, isSafe) => {
      const files = { [main]: values(`image: { all: { tag: ${tag} } }`) };
      expect((await fix(files)).files[main] !== files[main]).toBe(isSafe);
      expect(imageIn(parse((await fix(files, "--unsafe-fixes")).files[main]).minio)).toBe(copy);
    },
  );

  test("of Milvus 2.2 need the chart's version", async () => {
    const files = { [main]: values("image: { all: { tag: v2.2.16 } }") };
    const refused = await fix(files, "--unsafe-fixes");
    expect(refused.files).toEqual(files);
    expect(refused.errors).toContain("`--chart VERSION`");

    const ran = await fix(files, "--unsafe-fixes", "--chart", "4.0.34");
    expect(imageIn(parse(ran.files[main]).minio)).toBe(copy);
  });

  test("get Kafka and its ZooKeeper", async () => {
    const { files, errors } = await fix({ [main]: onChart("4.2.12", kafka) }, "--unsafe-fixes");
    const written = parse(files[main]).kafka;
    expect(errors).not.toContain("not replaced:");
    expect([written, written.zookeeper].map(imageIn)).toEqual([
      "bitnamilegacy/kafka:3.1.0",
      "bitnamilegacy/zookeeper:3.7.0",
    ]);
  });
});

test("the operator's default becomes Silo, which a newer operator may have installed", async () => {
  const files = { "milvus.yaml": resource("mode: cluster") };
  expect((await fix(files)).files).toEqual(files);

  const { spec } = parse((await fix(files, "--unsafe-fixes")).files["milvus.yaml"]);
  expect(imageIn(spec.dependencies.storage.inCluster.values)).toBe(siloImage);
});

const withMinio = (
  image,
  start = "args: [server, /data]",
  volume = "persistentVolumeClaim: { claimName: minio }",
) =>
  manifests(
    "",
    "",
    `apiVersion: apps/v1
kind: Deployment
metadata: { name: minio }
spec:
  selector: { matchLabels: { app: minio } }
  strategy: { type: Recreate }
  template:
    metadata: { labels: { app: minio } }
    spec:
      containers:
        - name: minio
          image: ${image}
          ${start}
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, ${volume} }]
`,
  );
const withClient = (image, words = "mb, s/a") =>
  manifests(
    "      containers:",
    `      initContainers: [{ name: bucket, image: ${image}, args: [${words}] }]\n$&`,
  );
const inShell = (program) => `command: [sh, -c, "${program} server /data"]`;
const inList = (program) => `command: ["${program}", server, /data]`;

test.each([
  ["a copy", withMinio(copied), withMinio(copy)],
  ["Silo", withMinio("minio/minio"), withMinio(siloImage)],
  [
    "Silo in a shell",
    withMinio("minio/minio", inShell("minio")),
    withMinio(siloImage, inShell("silo")),
  ],
  [
    "Silo as the command",
    withMinio("minio/minio", inList("minio")),
    withMinio(siloImage, inList("silo")),
  ],
  ["the client of an init container", withClient("minio/mc"), withClient(siloClientImage)],
])("manifests get %s", async (_, before, after) => {
  const { files, errors } = await fix({ "milvus.yaml": before }, "--unsafe-fixes");
  expect(files["milvus.yaml"], errors).toBe(after);
});

test.each([
  [
    "the chart's MinIO has no volume",
    { [main]: values("minio: { persistence: { enabled: false } }") },
  ],
  ["MinIO uses an emptyDir", { "a.yaml": withMinio(copied, undefined, "emptyDir: {}") }],
  [
    "the operator's MinIO has no volume",
    {
      "a.yaml": resource(
        "dependencies: { storage: { inCluster: { values: { persistence: { enabled: false } } } } }",
      ),
    },
  ],
  ["a script starts MinIO", { "a.yaml": withMinio("minio/minio", "command: [/start.sh]") }],
  ["a job uses a removed command", { "a.yaml": withClient("minio/mc", "config, host, add") }],
  ["Woodpecker's log is on several servers", { [main]: values("cluster: { enabled: false }") }],
  ["the image is never pulled", { [main]: values("minio: { image: { pullPolicy: Never } }") }],
  [
    "an alias shares the values",
    { [main]: values("minio: &store { enabled: true }", "etcd: *store") },
  ],
  [
    "another file of values sets the image",
    {
      [main]: values(),
      "base.yaml": values(`minio: { image: { repository: ${siloImage.replace(":", ", tag: ")} } }`),
    },
  ],
  [
    "an overlay sets the image",
    {
      "base/a.yaml": withMinio(copied),
      "prod/kustomization.yaml":
        "resources: [../base/a.yaml]\nimages: [{ name: minio/minio, newTag: latest }]",
    },
  ],
])("an image stays, with the reason, if %s", async (_, files) => {
  const ran = await fix(files, "--unsafe-fixes", "--no-render");
  expect(ran.files).toEqual(files);
  expect(ran.errors).toContain("not replaced:\n");
  expect(ran.errors.split("not replaced:\n")[1]).toMatchSnapshot();
});

test.each([
  [
    "Error response from daemon: pull access denied for minio/minio, repository does not exist",
    "--fix-yaml",
  ],
  [`Failed to pull image "docker.io/${copied}": ErrImagePull`, copy],
  ["manifest for bitnami/kafka:3.7 not found: manifest unknown", "bitnamilegacy/kafka:3.7"],
  ["quay.io/minio/mc", "anonymous pulls"],
])("explain knows %s", async (line, words) => {
  expect((await milvusc(["explain", line])).output).toContain(words);
});

test("explain takes no mirror for a withdrawn image", async () => {
  const { output } = await milvusc(["explain", "pull access denied for example.com/minio/minio"]);
  expect(output).not.toContain("was withdrawn");
});

test.each([
  [copied, copy, false],
  ["minio/minio:RELEASE.2023-03-20T20-16-18Z", "minio/minio:RELEASE.2023-03-20T20-16-18Z", true],
])("import of %s writes %s; the finding stays: %s", async (image, written, isReported) => {
  const files = { "compose.yaml": `name: shop\n${yamlOf({ minio: `image: ${image}` })}` };
  const { output, errors } = await milvusc(["import", "compose.yaml"], { files });
  expect(output, errors).toContain(`image "${written}"`);
  expect(errors).toContain("milvusdb/minio");

  const checked = await milvusc(["check", "a.mvs"], { files: { "a.mvs": output } });
  expect(checked.exit, checked.errors).toBe(0);
  expect(checked.errors.includes("warning[unavailable-image]")).toBe(isReported);
});

test("the comment that a skipped fix of a manifest names lets the fix through", async () => {
  const text = withMinio(copied, undefined, "emptyDir: {}");
  const [comment] = /# milvusc: allow[^`]+/.exec((await fix({ "a.yaml": text }, "--diff")).errors);
  const { files, errors } = await fix({ "a.yaml": `${comment}\n${text}` });
  expect(files["a.yaml"], errors).toContain(copy);
});

test.each(["0.4/absent", "0.4/unpullable-image.kubernetes"])(
  "the doctor names the copy for %s",
  async (name) => {
    const files = { "seen.json": savedText(name).replaceAll("milvusdb/milvus:v0.0.0", copied) };
    expect((await milvusc(["doctor", "--from", "seen.json"], { files })).output).toContain(copy);
  },
);
