/** The fields of Flux and Argo CD around the values of Milvus' chart, and what these tools delete. */
import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { fieldRules } from "../../../src/review/changes/releases/fields.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { diffOn } from "./support.ts";

const values =
  "{ cluster: { enabled: false }, pulsarv3: { enabled: false }, minio: { mode: standalone } }";

const flux = parse(`
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: shop, namespace: shop }
spec:
  interval: 10m
  releaseName: shop
  chart: { spec: { chart: milvus, version: 5.0.19, sourceRef: { kind: HelmRepository, name: milvus } } }
  values: ${values}
`);

const argo = parse(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop, namespace: argocd }
spec:
  project: default
  destination: { server: "https://kubernetes.default.svc", namespace: shop }
  source:
    repoURL: https://zilliztech.github.io/milvus-helm
    chart: milvus
    targetRevision: 5.0.19
    helm: { releaseName: shop, valuesObject: ${values} }
`);

/** A copy with other values at these paths. `undefined` removes a field. */
function withFields(object, fields: Record<string, unknown>) {
  const copy = structuredClone(object);
  for (const [path, value] of Object.entries(fields)) {
    const keys = path.split(".");
    let holder = copy;
    for (const key of keys.slice(0, -1)) {
      holder[key] ??= {};
      holder = holder[key];
    }
    holder[keys.at(-1)] = value;
  }
  return copy;
}

async function edited(old, fields: Record<string, unknown>) {
  const files = { "old/a.yaml": stringify(old), "new/a.yaml": stringify(withFields(old, fields)) };
  const result = await diffOn(createMemoryHost({ files }), "old", "new");
  const warnings = result.differences.flatMap((one) => one.warnings);
  return { ...result, warnings, text: JSON.stringify(result.differences) };
}

const finalizer = { "metadata.finalizers": ["resources-finalizer.argocd.argoproj.io"] };
const pruning = { "spec.syncPolicy.automated.prune": true };
const options = (...all: string[]) => ({ "spec.syncPolicy.syncOptions": all });
const argoValues = "spec.source.helm.valuesObject";
const annotated = (option: string) => ({
  [`${argoValues}.minio.persistence.annotations`]: { "argocd.argoproj.io/sync-options": option },
});
const adopted = { [`${argoValues}.minio.persistence.existingClaim`]: "shop-minio" };
const unexplained = "unchecked unexplained-change";
const reinstalled = "outage reinstalled-release";
const unprotected = "restart unprotected-claims";

test.each([
  ["storageNamespace", flux, { "spec.storageNamespace": "flux-system" }, [reinstalled]],
  ["the default storageNamespace", flux, { "spec.storageNamespace": "shop" }, []],
  ["another HelmRelease", flux, { "metadata.name": "vectors" }, [reinstalled]],
  ["kubeConfig", flux, { "spec.kubeConfig.secretRef.name": "far" }, ["data renamed-cluster"]],
  ["postRenderers", flux, { "spec.postRenderers": [{ kustomize: {} }] }, [unexplained]],
  ["a field of a later Flux", flux, { "spec.upgrade.purge": true }, [unexplained]],
  ["valuesFiles of the chart", flux, { "spec.chart.spec.valuesFiles": ["a.yaml"] }, [unexplained]],
  [
    "timing",
    flux,
    { "spec.interval": "1h", "spec.install.remediation.retries": 3, "spec.upgrade": {} },
    [],
  ],
  [
    "labels",
    flux,
    { "metadata.labels.team": "a", apiVersion: "helm.toolkit.fluxcd.io/v2beta2" },
    [],
  ],
  ["plugin", argo, { "spec.source.plugin": {} }, [unexplained]],
  [
    "fileParameters",
    argo,
    { "spec.source.helm.fileParameters": [{ name: "a", path: "b" }] },
    [unexplained],
  ],
  ["an unknown sync option", argo, options("Wipe=true"), [unexplained]],
  ["another Application", argo, { "metadata.name": "vectors" }, []],
  [
    "another Application, with the finalizer",
    withFields(argo, finalizer),
    { "metadata.name": "b" },
    [reinstalled],
  ],
  [
    "another server",
    argo,
    { "spec.destination.server": "https://far.example.com" },
    ["data renamed-cluster"],
  ],
  [
    "the other name of the server",
    argo,
    { "spec.destination": { name: "in-cluster", namespace: "shop" } },
    [],
  ],
  [
    "the namespace of Helm",
    argo,
    { "spec.source.helm.namespace": "other" },
    ["data renamed-cluster", unprotected],
  ],
  ["a forced replacement", argo, options("Force=true", "Replace=true"), ["data replaced-objects"]],
  [
    "a forced replacement of a PVC",
    argo,
    annotated("Force=true,Replace=true"),
    ["data replaced-objects", "restart updated-in-place"],
  ],
  ["a finalizer", argo, finalizer, [unprotected]],
  ["pruning", argo, pruning, [unprotected]],
  ["pruning that is off", argo, { ...pruning, "spec.syncPolicy.automated.enabled": false }, []],
  ["allowEmpty", argo, { "spec.syncPolicy.automated.allowEmpty": true }, [unprotected]],
  ["a removed Prune=false", withFields(argo, options("Prune=false")), options(), [unprotected]],
  [
    "less deleting",
    withFields(argo, { ...pruning, ...finalizer }),
    { "spec.syncPolicy": {}, "metadata.finalizers": [] },
    [],
  ],
  ["harmless sync options", argo, options("CreateNamespace=true", "ServerSideApply=true"), []],
  [
    "source becomes sources",
    argo,
    { "spec.source": undefined, "spec.sources": [argo.spec.source, { chart: "redis" }] },
    [],
  ],
])("%s", async (_, old, fields, codes) => {
  expect((await edited(old, fields)).codes).toEqual(codes);
});

test.each([
  [flux, "spec.chart.spec.sourceRef.name", "mirror"],
  [flux, "spec.upgrade.force", true],
  [flux, "spec.upgrade.preserveValues", true],
  [flux, "spec.upgrade.remediation.strategy", "uninstall"],
  [flux, "spec.commonMetadata.labels.team", "a"],
  [argo, "spec.source.repoURL", "https://charts.example.com/milvus-helm"],
])("a warning names the field: %#", async (old, path, value) => {
  const { codes, warnings } = await edited(old, { [path]: value });
  expect(codes).toEqual([]);
  expect(warnings).toHaveLength(1);
  expect(path).toContain(/`(.*)`/.exec(warnings[0])[1]);
});

test("a field that is not understood is reported without its value", async () => {
  const { text } = await edited(flux, {
    "spec.postRenderers": [{ kustomize: { patches: ["s3cr3t"] } }],
  });
  expect(text).toContain("spec.postRenderers");
  expect(text).not.toContain("s3cr3t");
});

test("no field has two rules", () => {
  for (const rules of Object.values(fieldRules)) {
    const keys = rules.map(({ path, only }) => `${path} ${only}`);
    expect(keys).toEqual([...new Set(keys)]);
  }
});

describe("a reinstallation loses", () => {
  const moved = { "spec.storageNamespace": "flux-system" };
  test.each([
    [
      "a store without a disk",
      { "spec.values.etcd.persistence.enabled": false },
      "recreated-store",
    ],
    [
      "a PVC without `keep`",
      { "spec.values.minio.persistence.annotations": { "helm.sh/resource-policy": null } },
      "pruned-claim",
    ],
    [
      "PVCs that go with their StatefulSet",
      {
        "spec.values.etcd.persistentVolumeClaimRetentionPolicy": {
          enabled: true,
          whenDeleted: "Delete",
        },
      },
      "pruned-claim",
    ],
  ])("%s", async (_, fields, code) => {
    expect((await edited(withFields(flux, fields), moved)).data).toEqual([code]);
  });
});

describe("a PVC that the chart no longer renders", () => {
  const automated = withFields(argo, pruning);

  test("is pruned by Argo CD, and kept by Flux", async () => {
    expect((await edited(automated, adopted)).data).toEqual(["pruned-claim"]);
    const own = {
      [`${argoValues}.standalone.persistence.persistentVolumeClaim.existingClaim`]: "shop-milvus",
    };
    const rocksmq = withFields(automated, {
      [`${argoValues}.standalone.messageQueue`]: "rocksmq",
      [`${argoValues}.streaming.enabled`]: false,
    });
    expect((await edited(rocksmq, own)).data).toEqual(["pruned-claim"]);
    expect(
      (await edited(flux, { "spec.values.minio.persistence.existingClaim": "shop-minio" })).data,
    ).toEqual([]);
  });

  test("is safe only if it had Prune=false before the change", async () => {
    expect(
      (await edited(withFields(automated, annotated("Delete=false, Prune=false")), adopted)).data,
    ).toEqual([]);
    expect((await edited(withFields(automated, options("Prune=false")), adopted)).data).toEqual([]);
    expect((await edited(automated, { ...adopted, ...annotated("Prune=false") })).data).toEqual([
      "pruned-claim",
    ]);
  });

  test("needs care without automatic pruning", async () => {
    const { data, codes } = await edited(argo, adopted);
    expect(data).toEqual([]);
    expect(codes).toContain(unprotected);
  });

  test("does not come back with an undo", async () => {
    const { data, text } = await edited(automated, {
      [`${argoValues}.minio`]: { enabled: false },
      [`${argoValues}.externalS3`]: { enabled: true, host: "s3.example.com" },
    });
    expect(data).toEqual(["pruned-claim", "moved-objects"]);
    expect(text).not.toMatch(/brings (?:everything|it|them) back/);
  });
});

test.each([
  ["Flux", flux, { "spec.releaseName": "b" }],
  ["Argo CD with pruning", withFields(argo, pruning), { "spec.source.helm.releaseName": "b" }],
  ["Argo CD without pruning", argo, { "spec.source.helm.releaseName": "b" }],
])("a renamed release under %s", async (_, old, fields) => {
  const { changes } = await edited(old, fields);
  expect(changes.find(({ code }) => code === "renamed-cluster").why).toMatchSnapshot();
});

describe("`values` beside `valuesObject`", () => {
  const text = { "spec.source.helm.values": "minio:\n  bucketName: photos\n" };

  test("is ignored", async () => {
    expect((await edited(argo, text)).codes).toEqual([]);
    const old = withFields(argo, { ...text, [argoValues]: undefined });
    expect((await edited(old, { [argoValues]: { log: { level: "warn" } } })).data).toContain(
      "moved-objects",
    );
  });

  test.each([{}, { "spec.source.helm.valueFiles": ["more.yaml"] }])(
    "is a warning of check",
    async (more) => {
      const files = { "a.yaml": stringify(withFields(argo, { ...text, ...more })) };
      const { errors, output } = await milvuscOn(createMemoryHost({ files }), ["check", "a.yaml"]);
      expect(errors + output).toContain("shadowed-values");
    },
  );
});
