/** The real Kustomize and Helm on the copies that `diff` makes. Nothing here names a remote. */
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { renderIn, resource } from "../support/rendering.ts";
import { createRepository } from "../support/repository.ts";
import { findRenderers } from "./renderers.ts";
import { run, withOracle } from "./support.ts";

withOracle("renderers", findRenderers, (searched) => {
  const { top, write, edit, remove, commit } = createRepository();
  afterAll(() => remove("."));

  test("Kustomize builds an overlay with each kind of local reference", async () => {
    write("base/milvus.yaml", resource());
    write("base/kustomization.yaml", "resources: [milvus.yaml]\n");
    write(
      "shared/memory.yaml",
      "- { op: add, path: /spec/components/resources, value: { limits: { memory: 8Gi } } }\n",
    );
    write(
      "part/kustomization.yaml",
      "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\ncommonAnnotations: { team: a }\n",
    );
    write(
      "prod/labels.yaml",
      "{ apiVersion: builtin, kind: LabelTransformer, metadata: { name: a }, labels: { a: b }, fieldSpecs: [] }\n",
    );
    write("shared/app.env", "LEVEL=info\n");
    symlinkSync("../shared/app.env", join(top, "prod/app.env"));
    write(
      "prod/kustomization.yaml",
      `namespace: shop
resources: [../base]
components: [../part]
transformers: [labels.yaml]
configMapGenerator: [{ name: app, envs: [app.env], files: [copy=app.env] }]
patches: [{ path: ../shared/memory.yaml, target: { kind: Milvus } }]
patchesStrategicMerge:
  - |
    apiVersion: milvus.io/v1beta1
    kind: Milvus
    metadata: { name: shop }
    spec: { config: { minio: { rootPath: files } } }
`,
    );
    commit();
    const render = () => renderIn(top, searched, "kustomize", "prod");
    expect(await render()).toEqual([]);
    edit("shared/memory.yaml", "8Gi", "16Gi");
    expect((await render()).join()).toMatch(/^(?:outage|restart) [\w-]+$/);
    edit("prod/kustomization.yaml", "rootPath: files", "rootPath: other");
    expect(await render()).toContain("data moved-objects");
  });

  test("a base is judged with the component that Flux adds to it", async () => {
    const flux = createRepository();
    const patch =
      '[{ "op": "replace", "path": "/spec/config/minio/bucketName", "value": "fixed" }]';
    flux.write("base/milvus.yaml", resource("first"));
    flux.write("base/kustomization.yaml", "resources: [milvus.yaml]\n");
    flux.write(
      "part/kustomization.yaml",
      "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n" +
        `patches: [{ target: { kind: Milvus }, patch: '${patch}' }]\n`,
    );
    const installation = (name: string, more = ""): string =>
      "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n" +
      `metadata: { name: ${name} }\nspec:\n  path: ./base\n${more}`;
    flux.write("flux/prod.yaml", installation("prod", "  components: [../part]\n"));
    flux.commit();
    vi.stubEnv("PATH", `${searched}:${process.env.PATH}`);
    const gate = () => flux.milvusc("diff", ".", "--against", "HEAD", "--fail-on", "data");

    flux.edit("base/milvus.yaml", "first", "second");
    expect(await gate()).toMatch(/^0 /);

    flux.write("flux/staging.yaml", installation("staging"));
    flux.commit();
    flux.edit("base/milvus.yaml", "second", "third");
    expect(await gate()).toMatch(/^1 /);
    vi.unstubAllEnvs();
    flux.remove(".");
  });

  test("Helm renders a chart with a random password, a local dependency and an archive", async () => {
    const chart = (name: string, more = "") =>
      `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`;
    write("milvus/Chart.yaml", chart("milvus"));
    write(
      "milvus/templates/milvus.yaml",
      `${resource("{{ .Values.bucket }}")}      secretAccessKey: {{ randAlphaNum 20 | quote }}\n`,
    );
    write("cache/Chart.yaml", chart("cache"));
    write(
      "cache/templates/a.yaml",
      "{ apiVersion: v1, kind: ConfigMap, metadata: { name: cache } }\n",
    );
    const dependencies = `dependencies:
  - { name: milvus, version: 1.0.0, repository: "file://../milvus", condition: milvus.enabled }
  - { name: cache, version: 1.0.0 }
`;
    write("shop/Chart.yaml", chart("shop", dependencies));
    write("shop/values.yaml", "milvus: { enabled: true, bucket: shop }\n");
    write("prod.yaml", "milvus: { bucket: prod }\n");
    mkdirSync(join(top, "shop/charts"));
    expect(run("tar", ["czf", "shop/charts/cache-1.0.0.tgz", "cache"], { cwd: top }).status).toBe(
      0,
    );
    commit();
    const render = () => renderIn(top, searched, "helm", "shop", { valueFiles: ["../prod.yaml"] });
    expect(await render()).toEqual([]);
    edit("shop/values.yaml", "bucket: shop", "bucket: overridden");
    expect(await render()).toEqual([]);
    edit("milvus/templates/milvus.yaml", ".bucket }}", ".bucket }}-v2");
    expect(await render()).toContain("data moved-objects");
    edit("shop/values.yaml", "true", "false");
    expect(await render()).toEqual(["data deleted-deployment"]);
  });
});
