/** The script that reads new releases from clones of upstream. The oracle charts/steps checks its renders. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { reviewCharts } from "../../scripts/generate/upstream/chart.ts";
import { findUpdater } from "../../scripts/generate/upstream/update.ts";
import { keyTableFile, readKeyTable } from "../../scripts/key-table.mjs";
import { imageOf, releaseOf } from "../../src/catalog/images.ts";
import { lineNamed } from "../../src/catalog/version.ts";

/** Returns a repository with a commit for each tag. */
function repository(releases) {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const git = (...words) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], {
      cwd: folder,
      stdio: "pipe",
    });

  git("init");
  for (const [tag, files] of Object.entries(releases)) {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    git("add", ".");
    git("commit", "--allow-empty", "--message", tag);
    git("tag", tag);
  }
  return folder;
}

const parameter = (field, key, value) =>
  `\tp.${field} = ParamItem{\n\t\tKey: "${key}",\n\t\tDefaultValue: "${value}",\n\t}\n`;

test("a new patch of Milvus adds its keys, and lists what to review", () => {
  const known = lineNamed("2.6").keysKnownUpTo;
  const code = (timeout, more = "") =>
    `${parameter("Timeout", "grpc.client.keepAliveTimeout", timeout)}${more}a.Buffer.GetAsSize()`;
  const folder = repository({
    [`v${known}`]: {
      "configs/milvus.yaml": "etcd: { rootPath: by-dev }",
      "pkg/util/paramtable/a.go": code(2000),
      "pkg/go.mod": "github.com/zilliztech/woodpecker v0.1.1",
    },
    "v2.6.99": {
      "pkg/util/paramtable/a.go": code(
        9000,
        parameter("Prefix", "wal.keyPrefix", "wal") + parameter("Buffer", "wal.buffer", "8m"),
      ),
      "pkg/go.mod": "github.com/zilliztech/woodpecker v0.2.0",
      "deployments/docker/standalone/docker-compose.yml": "  image: quay.io/coreos/etcd:v9.0.0",
    },
    "v2.6.100-rc1": {},
  });

  const { files, review } = findUpdater(folder)();
  const { keys } = readKeyTable(files[keyTableFile])["2.6"];
  expect(keys["wal.buffer"]).toEqual({ type: "size", default: "8m", since: "2.6.99" });
  expect(keys["grpc.client.keepAliveTimeout"]).toMatchObject({ earlier: { [known]: 2000 } });
  expect(review.defaults).toEqual([expect.stringContaining("grpc.client.keepAliveTimeout")]);
  expect(review.places).toEqual([expect.stringContaining("wal.keyPrefix")]);
  expect(review.images).toEqual(
    ["etcd:v9.0.0", "v0.2.0"].map((text) => expect.stringContaining(text)),
  );
});

test("a new milvus-backup is compared with the one that the job runs", () => {
  const folder = repository({
    [`v${releaseOf(imageOf("backup", "all"))}`]: { "configs/backup.yaml": "{ a: 1, b: 1 }" },
    "v9.0.0": { "configs/backup.yaml": "{ a: 1, b: 2, c: 1, state: { rootPath: x } }" },
  });

  const { defaults, places, images } = findUpdater(folder)().review;
  expect([defaults, places, images]).toEqual(
    [" b ", "state.rootPath", "milvus-backup:v9.0.0"].map((text) => [
      expect.stringContaining(text),
    ]),
  );
});

test("a new chart's values are sorted into what to review", () => {
  const chart = (version, values) => ({ version, values: new Map(Object.entries(values)) });
  const { defaults, places, images, restarts } = reviewCharts(
    [
      chart("9.0.0", { "etcd.image.tag": "1", "image.all.tag": "1", gone: "1" }),
      chart("9.0.1", { "etcd.image.tag": "2", "image.all.tag": "2", "wal.bucket": "1", size: "1" }),
    ],
    { steps: new Map([["9.0.1", "pod:minio"]]), charts: new Map() },
  );
  expect([defaults, places, images, restarts]).toEqual(
    ["gone", "wal.bucket", "etcd.image.tag", "pod:minio"].map((text) => [
      expect.stringContaining(text),
    ]),
  );
});

test("another repository, and a clone without tags, are refused", () => {
  expect(() => findUpdater(repository({ "v1.0.0": { a: "" } }))).toThrow("milvus-helm");
  expect(findUpdater(repository({ main: { "configs/backup.yaml": "" } }))).toThrow("v1.2.3");
});
