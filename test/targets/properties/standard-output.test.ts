/** Standard output deploys what a folder does, or the build fails and asks for a folder. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { ownValues } from "../../generator/compiled.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { wholeCluster } from "../../generator/whole.ts";
import { milvusc } from "../../support/command-line.ts";

const oneLine =
  "cluster prod distributed < querynode x2; proxy x2; storage pulsar,minio(4),etcd(3) >";
const standalone = (statements) => `cluster a standalone < milvus 2.6.28; ${statements} >`;

/** The cluster runs without these, or has their content inline. The steps on standard output create the namespace. */
const optionalFile =
  /(?:^|\/)(?:install-milvus\.txt|restore-backup\.sh|data-check\.sh|\.env\.example|\.git\w+)$|\.yaml$/;
const optionalObject = /^(?:Namespace|Kustomization) /;

const documentsOf = (text) =>
  parseAllDocuments(text, { merge: true }).map((one) => one.toJS({ maxAliasCount: -1 }) ?? {});

/** Returns the Compose services and the Kubernetes objects, also those inside Helm values. */
function listParts(texts) {
  const parts = texts.flatMap(documentsOf).flatMap((document) => {
    const carried = (document.milvus ?? document).etcd?.extraDeploy ?? [];
    return [
      ...[document, ...carried]
        .filter(({ kind }) => kind)
        .map(({ kind, metadata }) => `${kind} ${metadata?.name}`),
      ...Object.keys(document.services ?? {}).map((name) => `service ${name}`),
    ];
  });
  return [...new Set(parts)].filter((part) => !optionalObject.test(part)).sort();
}

async function build(text, target, ...more) {
  const files = { ...ownValues, "a.mvs": text };
  return await milvusc(["build", "a.mvs", "--target", target, ...more], { files });
}

test.each(["compose", "k8s", "helm", "operator"])("%s", patience, async (target) => {
  let compared = 0;
  await fc.assert(
    fc.property(wholeCluster.map(printProgram), async (text) => {
      const folder = await build(text, target, "--out", "generated");
      if (folder.exit !== 0) return;

      const stream = await build(text, target);
      if (stream.exit !== 0)
        return void expect([stream.output, stream.errors]).toEqual([
          "",
          expect.stringContaining("--out"),
        ]);

      compared += 1;
      const written = Object.entries(folder.files).filter(([path]) =>
        path.startsWith("generated/"),
      );
      const yaml = written.filter(([path]) => path.endsWith(".yaml")).map(([, content]) => content);
      expect(listParts([stream.output])).toEqual(
        expect.arrayContaining(listParts(target === "compose" ? yaml.slice(0, 1) : yaml)),
      );
      expect(written.map(([path]) => path).filter((path) => !optionalFile.test(path))).toEqual([]);
      expect(/^# Access:.*/m.exec(stream.output)[0]).toBe(/^# Access:.*/m.exec(yaml.join("\n"))[0]);
    }),
    runs(
      20,
      oneLine,
      standalone('backup "0 2 * * *" { to "/srv/backups" }; target compose { scheduler crontab }'),
    ),
  );
  expect(compared).toBeGreaterThan(0);
});

test.each([
  ["helm", 'external etcd "etcd.example.com:2379"', "network-policies.yaml"],
  ["helm", "target helm { gitops flux }", "kustomization.yaml"],
  [
    "compose",
    'backup "0 2 * * *" { to "/srv/backups" }; target compose { scheduler crontab }',
    "backup.sh",
  ],
])("on %s, `%s` needs a folder for %s", async (target, statement, file) => {
  const { exit, output, errors } = await build(standalone(statement), target);
  expect([exit, output]).toEqual([2, ""]);
  expect(errors).toContain(file);
});

test("Helm's values keep the user's own extra objects, and their text stays text", async () => {
  const own = `set etcd.extraDeploy "[{kind: Own}]"; annotate object all "a.example.com/b" "{{ fail 1 }}"`;
  const { output } = await build(standalone(`target helm { ${own} }`), "helm");

  const [first, policy] = documentsOf(output)[0].etcd.extraDeploy;
  expect(first).toEqual({ kind: "Own" });
  expect(policy.metadata.annotations["a.example.com/b"]).toBe("{{`{{`}} fail 1 }}");
});

test("`diff` sees the policies inside the values", async () => {
  const [before, after] = await Promise.all(
    ["", "clients all"].map((one) => build(standalone(`target helm { ${one} }`), "helm")),
  );
  const files = { "old/values.yaml": before.output, "new/values.yaml": after.output };
  expect(await milvusc(["diff", "old", "new", "--fail-on", "access"], { files })).toMatchObject({
    exit: 1,
  });
});
