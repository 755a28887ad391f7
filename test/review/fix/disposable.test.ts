/** `allow unmounted-data` means the same for `--fix-yaml` and for `diff`. */
import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { diff as diffOfApi } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

const main = "compose.yaml";
const withdrawn = "image: minio/minio:RELEASE.2024-12-18T13-15-44Z";
const uploads = [withdrawn, "command: server /data"];
const allow = (words = "") => `# milvusc: allow unmounted-data ${words} "starts empty"\n`;

const fix = (files) => milvusc(["check", "--fix-yaml", "--unsafe-fixes"], { files });
const diff = (before, after, others = {}) =>
  milvusc(["diff", "old.yaml", main, "--fail-on=data"], {
    files: { ...others, "old.yaml": before, [main]: after },
  });

test.each([
  [false, "", "{}"],
  [true, allow(), "{}"],
  [true, allow("for minio"), "{}"],
  [false, allow("for etcd"), "{}"],
  [false, allow("for uploads"), "{}"],
  [true, "", "allow: [{ code: unmounted-data, reason: starts empty }]"],
  [false, "", "allow: [{ code: unmounted-data, paths: [test/], reason: starts empty }]"],
  [false, allow(), "environment: production"],
])("disposable is %s with %j and %s", async (isDisposable, comment, project) => {
  const before =
    comment + yamlOf({ minio: [withdrawn, "volumes:"], uploads: "image: example/minio" });
  const after = before.replace("minio/minio", "milvusdb/minio");
  const others = { ".milvusc.yaml": project };

  expect((await fix({ ...others, [main]: before })).files[main]).toBe(
    isDisposable ? after : before,
  );
  expect((await diff(before, after, others)).exit).toBe(isDisposable ? 0 : 1);
});

test.each([
  { minio: [withdrawn, "volumes:"] },
  { minio: [withdrawn, "volumes:", "tmpfs: /data"] },
  { minio: withdrawn, standalone: "volumes:" },
  { minio: [withdrawn, "volumes:"], standalone: "volumes:" },
  { minio: ["image: minio/minio:RELEASE.2020-12-03T00-03-10Z", "volumes:"] },
  { uploads },
])("the comments that a skipped fix names are enough: %j", async (example) => {
  const { errors } = await fix({ [main]: yamlOf(example) });
  const comments = new Set(errors.match(/# milvusc: allow unmounted-data[^`]*/g));
  const before = [...comments, yamlOf(example)].join("\n");

  const fixed = await fix({ [main]: before });
  expect(fixed.errors).not.toMatch(/unused-allow|skipped|not replaced:/);
  expect((await diff(before, fixed.files[main])).exit).toBe(0);
});

test.each(["volumes:", "volumes: [./other:/data]"])(
  "it accepts no loss of a volume: %s",
  async (minio) => {
    expect((await diff(allow() + yamlOf({}), allow() + yamlOf({ minio }))).exit).toBe(1);
  },
);

test("the API reads the comment too", async () => {
  const side = (...minio) => [{ name: main, text: allow() + yamlOf({ minio }) }];
  const { differences } = await diffOfApi(side("volumes:"), side("volumes:", "cpus: 2"));
  expect(differences[0].changes[0]).toMatchObject({
    code: "recreated-store",
    allowed: "starts empty",
  });
});
