// biome-ignore-all lint/suspicious/noTemplateCurlyInString: marks of a template
/** Which manifests are read together, and what is said about the objects that they lack. */
import { expect, test } from "vitest";
import { manifests, object } from "../../../src/advice/rules/yaml-examples.ts";
import { check } from "../../../src/index.ts";

const minio = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: minio }
spec:
  selector: { matchLabels: { app: minio } }
  template:
    metadata: { labels: { app: minio } }
    spec: { containers: [{ name: minio, image: "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z", args: [server, /data] }] }
`;
const namespace = `---\n${object("Namespace search", "")}`;

async function found(files) {
  const diagnostics = await check(Object.entries(files).map(([name, text]) => ({ name, text })));
  return diagnostics.map(({ code, primary }) => `${primary.source.name} ${code}`);
}

test("a store in another folder belongs to the only Milvus", async () => {
  const codes = await found({ "milvus/a.yaml": manifests(), "stores/b.yaml": minio });
  expect(codes).toContain("stores/b.yaml unmounted-data");
  expect(codes).not.toContain("stores/b.yaml no-milvus");
});

test("with a Milvus in each of two folders, a third folder belongs to neither", async () => {
  const files = { "dev/a.yaml": manifests(), "prod/a.yaml": manifests(), "stores/b.yaml": minio };
  expect(await found(files)).toContain("stores/b.yaml no-milvus");
});

test("files that repeat their Namespace are no alternatives", async () => {
  const files = { "a.yaml": manifests() + namespace, "b.yaml": minio + namespace };
  expect(await found(files)).toContain("b.yaml unmounted-data");
});

test("one note names the Services and claims that the files lack", async () => {
  const [note, ...more] = await check([{ name: "a.yaml", text: manifests() }]);
  expect([note.code, more]).toEqual(["partly-checked", []]);
  expect(note.message).toMatch(
    /Service "etcd" .* Service "minio" .* PersistentVolumeClaim "milvus" /,
  );
});

test("a template gets its error, and the findings that do not depend on its marks", async () => {
  const text = manifests("minio:9000", "${STORE}:9000").replace("run, standalone", "standalone");
  const errors = (await check([{ name: "a.yaml", text }])).filter(
    ({ severity }) => severity !== "note",
  );
  expect(errors.map(({ code }) => code).sort()).toEqual(["invalid-command", "unfilled-template"]);
  expect(errors.map(({ message }) => message).join()).toContain("${STORE}");
});
