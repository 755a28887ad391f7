/** An `allow` that comes back with a revert or a restored file accepts no second loss. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { createRepository } from "../../support/repository.ts";
import { handWritten } from "../changes/support.ts";
import { lastLineOf } from "../lines.ts";

let repository: ReturnType<typeof createRepository>;
beforeEach(() => {
  repository = createRepository();
});
afterEach(() => repository.remove("."));

const diff = (ref: string) =>
  repository.milvusc("diff", ".", "--against", ref, "--fail-on", "data");
/** The refusal names the commit that removed the `allow`. */
const usedUp = /^1 .*`allow`[^\n]*commit [0-9a-f]{7}/s;

const cluster = (name: string, bucket: string, reason?: string) =>
  `cluster ${name} standalone <\n  milvus 2.6.27\n  config { minio.bucketName ${bucket} }\n` +
  `  ${reason ? `allow data-left-behind "${reason}"` : ""}\n  target k8s { out "deploy/${name}" }\n>\n`;
const compose = (folder: string) => handWritten.replace("volumes/minio", folder);
const entry = (path: string, reason: string) =>
  `allow:\n  - code: data-left-behind\n    paths: [${path}]\n    reason: ${reason}\n`;

const forms = {
  statement: (place: string, reason?: string) =>
    repository.write("c.mvs", cluster("a", place, reason)),
  comment(place: string, reason?: string) {
    const comment = reason ? `# milvusc: allow data-left-behind "${reason}"\n` : "";
    repository.write("shop/compose.yaml", comment + compose(place));
  },
  "project file"(place: string, reason?: string) {
    repository.write("shop/compose.yaml", compose(place));
    repository.write(".milvusc.yaml", reason ? entry("shop/", reason) : "allow: []\n");
  },
};

describe.each(Object.entries(forms))("a %s", (_, write) => {
  test("accepts each move once, and no revert", async () => {
    write("first");
    repository.commit();
    for (const place of ["second", "third"]) {
      write(place, `copied to ${place}`);
      expect(await diff("HEAD")).toMatch(/^0 .*result: data at risk, accepted/s);
      repository.commit();
    }

    repository.git("revert", "--no-edit", "HEAD");
    expect(await diff("HEAD~")).toMatch(usedUp);

    write("second", "copied back");
    expect(await diff("HEAD~")).toMatch(/^0 /);
  });
});

test("a removed `allow` is remembered through a rename, and by `build`", async () => {
  repository.write(".gitignore", "deploy\n");
  forms.statement("second", "copied");
  repository.commit();
  forms.statement("third");
  repository.commit();
  expect(await repository.milvusc("build")).toMatch(/^0 /);
  repository.git("mv", "c.mvs", "d.mvs");
  repository.commit();

  repository.write("d.mvs", cluster("a", "second", "copied"));
  expect(await diff("HEAD")).toMatch(usedUp);
  expect(await repository.milvusc("diff", "--fail-on", "data")).toMatch(usedUp);
  expect(await repository.milvusc("build")).toMatch(usedUp);
});

test("another cluster, or another path, may have the same reason", async () => {
  const write = (program: string, project: string, folder: string) => {
    repository.write("c.mvs", program);
    repository.write(".milvusc.yaml", project);
    repository.write("shop/compose.yaml", compose(folder));
  };
  write(cluster("a", "new", "copied") + cluster("b", "old"), entry("blog/", "copied"), "old");
  repository.commit();
  write(cluster("a", "new") + cluster("b", "old"), "allow: []\n", "old");
  repository.commit();

  write(cluster("a", "new") + cluster("b", "new", "copied"), entry("shop/", "copied"), "new");
  expect(await diff("HEAD")).toMatch(/^0 .*result: data at risk, accepted/s);
});

test("before the first commit, `build` takes an `allow`", async () => {
  forms.statement("first");
  await repository.milvusc("build");
  forms.statement("second", "never ran");
  expect(await repository.milvusc("build")).toMatch(/^0 /);
});

test("a shallow clone says that it cannot tell", async () => {
  forms.statement("first");
  repository.commit();
  repository.write(".git/shallow", String(repository.git("rev-parse", "HEAD")));
  forms.statement("second", "copied");
  const said = await diff("HEAD");
  expect(said).toMatch(/^0 /);
  expect(lastLineOf(said)).toMatchSnapshot();
});
