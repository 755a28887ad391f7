/** Overlays, Applications and Flux above a deployment, without any renderer. */
import { describe } from "vitest";
import { application, expectCases, release, resource, values } from "./support.ts";

const patch = (target: string, path: string, value: string) =>
  `  - target: {${target}}\n    patch: |\n      - {op: replace, path: ${path}, value: ${value}}\n`;
const [prod, base] = ["prod/kustomization.yaml", "base/kustomization.yaml"];

describe("an overlay", () => {
  const overlay = `resources: [../base]\nnamespace: search\nimages: [{name: shop/app, newTag: "1.4"}]\npatches:\n${patch("kind: Deployment, name: app", "/spec/replicas", "2")}  - {path: bucket.yaml, target: {name: shop}}\n`;
  const files = {
    [base]: "resources: [milvus.yaml, app.yaml]\n",
    "base/milvus.yaml": resource,
    "base/app.yaml": application,
    [prod]: overlay,
    "prod/bucket.yaml": "- {op: add, path: /spec/config/minio/rootPath, value: one}\n",
    "parts/other-bucket/kustomization.yaml": `kind: Component\npatches:\n${patch("kind: Milvus", "/spec/config/minio/bucketName", "other")}`,
    "parts/app/kustomization.yaml": `kind: Component\npatches:\n${patch("kind: Deployment", "/spec/replicas", "3")}`,
  };
  const add = (text: string) => ({ [prod]: overlay + text });
  expectCases(files, [
    ["namespace", { [prod]: ["search", "vectors"] }, "renamed-cluster"],
    ["namePrefix", add("namePrefix: eu-\n"), "unchecked"],
    ["a key that nobody knows", add("newThing: 1\n"), "unchecked"],
    [
      "a patch by a regular expression",
      add(patch("name: 'sh.*'", "/spec/mode", "cluster")),
      "unchecked",
    ],
    ["a patch in a file", { "prod/bucket.yaml": ["one", "two"] }, "unchecked"],
    [
      "a patch that is no longer used",
      { [prod]: ["  - {path: bucket.yaml, target: {name: shop}}\n", ""] },
      "unchecked",
    ],
    [
      "a patch that deletes Milvus",
      add(
        "  - patch: '{apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: {name: shop}, $patch: delete}'\n",
      ),
      "unchecked",
    ],
    ["a component", add("components: [../parts/other-bucket]\n"), "unchecked"],
    [
      "a replacement",
      add(
        "replacements: [{source: {name: app}, targets: [{select: {kind: Milvus}, fieldPaths: [metadata.name]}]}]\n",
      ),
      "unchecked",
    ],
    ["the base leaves the overlay", { [prod]: ["[../base]", "[]"] }, "deleted-deployment"],
    ["Milvus leaves the base", { [base]: ["milvus.yaml, ", ""] }, "deleted-deployment"],
    ["the overlay is deleted", { [prod]: null }, "deleted-deployment"],
    [
      "an overlay is put above it",
      { "eu/kustomization.yaml": "resources: [../prod]\nnamespace: eu\n" },
      "unchecked",
    ],
    [
      "the overlay is renamed and edited",
      {
        [prod]: null,
        "prod/bucket.yaml": null,
        "live/kustomization.yaml": "resources: [../base]\nnamespace: live\n",
      },
      "renamed-cluster",
    ],
    [
      "a memory limit",
      add(patch("kind: Milvus", "/spec/components/resources", "{limits: {memory: 8Gi}}")),
      "unchecked",
    ],
    [
      "a key of Milvus that names no data",
      add(patch("kind: Milvus", "/spec/config/proxy/maxNameLength", "99")),
      "unchecked",
    ],
    ["labels", add("commonLabels: {team: search}\n"), "unchecked"],
    [
      "a further overlay",
      { "test/kustomization.yaml": "resources: [../base]\nnamespace: test\n" },
      "unchecked",
    ],
    [
      "the overlay is renamed",
      {
        [prod]: null,
        "prod/bucket.yaml": null,
        "live/kustomization.yaml": overlay,
        "live/bucket.yaml": files["prod/bucket.yaml"],
      },
      "unchecked",
    ],
    ["the tag of the application", { [prod]: ['"1.4"', '"1.5"'] }, "counted"],
    ["a patch of the application", { [prod]: ["value: 2", "value: 5"] }, "unchecked"],
    [
      "a patch by the application's label",
      add(patch("labelSelector: tier=web", "/spec/paused", "true")),
      "unchecked",
    ],
    ["a component for the application", add("components: [../parts/app]\n"), "unchecked"],
    [
      "a further resource",
      {
        [base]: ["app.yaml", "app.yaml, job.yaml"],
        "base/job.yaml": "apiVersion: batch/v1\nkind: Job\nmetadata: {name: job}\n",
      },
      "counted",
    ],
    [
      "the application leaves the base",
      { [base]: [", app.yaml", ""], "base/app.yaml": null },
      "counted",
    ],
    [
      "a comment and another layout",
      { [base]: "# The base.\nresources:\n  - app.yaml\n  - ./milvus.yaml\n" },
      "silent",
    ],
  ]);
});

describe("the kustomization beside manifests", () => {
  const own = `resources: [milvus.yaml, claim.yaml, app.yaml]
configMapGenerator: [{name: settings, envs: [settings.env]}, {name: web, literals: [THEME=dark]}]
secretGenerator: [{name: s3, literals: [secretkey=first]}]
patches:\n${patch("kind: Deployment, name: app", "/spec/replicas", "2")}`;
  expectCases(
    {
      "kustomization.yaml": own,
      "app.yaml": application,
      "settings.env": "MINIO_BUCKET_NAME=photos\nLOG_LEVEL=info\nFEATURE=on\n",
      "claim.yaml":
        "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {resources: {requests: {storage: 1Gi}}}\n",
      "milvus.yaml": `apiVersion: apps/v1
kind: Deployment
metadata: {name: milvus}
spec:
  template:
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - name: milvus
          image: milvusdb/milvus:v2.6.27
          args: [milvus, run, standalone]
          volumeMounts: [{name: data, mountPath: /var/lib/milvus}]
          envFrom: [{configMapRef: {name: settings}}]
          env:
            - {name: ETCD_ENDPOINTS, value: "etcd.example.com:2379"}
            - {name: MINIO_ADDRESS, value: "s3.example.com:9000"}
            - {name: MINIO_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: s3, key: secretkey}}}
`,
    },
    [
      ["a generated bucket", { "settings.env": ["photos", "images"] }, "unchecked"],
      ["the PVC leaves the list", { "kustomization.yaml": ["claim.yaml, ", ""] }, "unchecked"],
      [
        "Milvus' image",
        { "kustomization.yaml": `${own}images: [{name: milvusdb/milvus, newTag: v2.4.0}]\n` },
        "unchecked",
      ],
      ["a log level", { "settings.env": ["info", "warn"] }, "unchecked"],
      ["a variable that Milvus does not read", { "settings.env": ["=on", "=off"] }, "unchecked"],
      ["a rotated password", { "kustomization.yaml": ["first", "second"] }, "unchecked"],
      ["another generator", { "kustomization.yaml": ["dark", "light"] }, "unchecked"],
      [
        "a patch of the application",
        { "kustomization.yaml": ["value: 2", "value: 5"] },
        "unchecked",
      ],
    ],
  );
});

describe("Flux", () => {
  const secret = (data: string) =>
    `apiVersion: v1\nkind: Secret\nmetadata: {name: s3, namespace: search}\n${data}\n`;
  const encrypted = (key: string, text: string) =>
    secret(
      `stringData: {${key}: "ENC[AES256_GCM,data:${text}]"}\nsops: {mac: "ENC[${text}]", lastmodified: ${text}}`,
    );
  const references =
    "  valuesFrom: [{kind: ConfigMap, name: stores}, {kind: Secret, name: s3}, {kind: Secret, name: s3, valuesKey: key, targetPath: externalS3.secretKey}]\n";
  const files = {
    "cluster/apps.yaml": `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps}
spec:
  interval: 10m
  path: ./apps
  images: [{name: shop/app, newTag: "1.4"}]
  postBuild: {substitute: {ROOT: one, COLOUR: red}, substituteFrom: [{kind: ConfigMap, name: variables}]}
`,
    "cluster/variables.yaml":
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: variables}\ndata: {CLASS: fast, DOMAIN: a.example.com, OTHER: one}\n",
    "apps/milvus/release.yaml": release(
      references,
      `${values}ingress: {hosts: ["m.\${DOMAIN}"]}\nexternalS3: {rootPath: "\${ROOT}", region: "\${CLASS}"}\n`,
    ),
    "apps/milvus/stores.yaml":
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: stores, namespace: search}\ndata:\n  values.yaml: |\n    log: {level: info}\n    minio: {bucketName: photos}\n",
    "apps/milvus/secret.yaml": secret(
      `data: {key: ${btoa("first")}, values.yaml: ${btoa("minio: {rootPath: one}")}}`,
    ),
    "apps/other/stores.yaml":
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: stores, namespace: other}\ndata: {values.yaml: 'minio: {bucketName: theirs}'}\n",
  };
  expectCases(files, [
    ["valuesFrom", { "apps/milvus/stores.yaml": ["photos", "images"] }, "unchecked"],
    ["the ConfigMap is deleted", { "apps/milvus/stores.yaml": null }, "unchecked"],
    [
      "a rotated password",
      { "apps/milvus/secret.yaml": [btoa("first"), btoa("second")] },
      "unchecked",
    ],
    [
      "values in Base64",
      {
        "apps/milvus/secret.yaml": [btoa("minio: {rootPath: one}"), btoa("minio: {rootPath: two}")],
      },
      "unchecked",
    ],
    ["a substituted variable", { "cluster/apps.yaml": ["ROOT: one", "ROOT: two"] }, "unchecked"],
    ["a variable from a ConfigMap", { "cluster/variables.yaml": ["fast", "slow"] }, "unchecked"],
    [
      "targetNamespace",
      { "cluster/apps.yaml": ["  path", "  targetNamespace: other\n  path"] },
      "renamed-cluster",
    ],
    [
      "a path without Milvus",
      { "cluster/apps.yaml": ["./apps", "./apps/other"] },
      "deleted-deployment",
    ],
    ["the Kustomization is deleted", { "cluster/apps.yaml": null }, "deleted-deployment"],
    [
      "the release leaves the folder",
      {
        "apps/milvus/release.yaml": null,
        "archive/release.yaml": files["apps/milvus/release.yaml"],
      },
      "deleted-deployment",
    ],
    [
      "another cluster",
      { "cluster/apps.yaml": ["  path", "  kubeConfig: {secretRef: {name: far}}\n  path"] },
      "renamed-cluster",
    ],
    ["a log level in valuesFrom", { "apps/milvus/stores.yaml": ["info", "warn"] }, "unchecked"],
    [
      "a variable of the Ingress",
      { "cluster/variables.yaml": ["a.example", "b.example"] },
      "unchecked",
    ],
    [
      "a variable of others",
      { "cluster/variables.yaml": ["OTHER: one", "OTHER: two"] },
      "unchecked",
    ],
    ...Object.entries({
      "a namesake in another namespace": { "apps/other/stores.yaml": ["theirs", "others"] },
      "the interval and the tag of an application": {
        "cluster/apps.yaml": files["cluster/apps.yaml"].replace("10m", "5m").replace("1.4", "1.5"),
      },
    }).map(([title, edits]) => [title, edits, "counted"]),
  ]);
  expectCases({ ...files, "apps/milvus/secret.yaml": encrypted("values.yaml", "abc") }, [
    [
      "encrypted values",
      { "apps/milvus/secret.yaml": encrypted("values.yaml", "xyz") },
      "unchecked",
    ],
  ]);
  expectCases({ ...files, "apps/milvus/secret.yaml": encrypted("key", "abc") }, [
    ["an encrypted password", { "apps/milvus/secret.yaml": encrypted("key", "xyz") }, "unchecked"],
  ]);
  const login = resource.replace(
    "  config:",
    "  dependencies: {storage: {external: true, endpoint: 's3.example.com:443', secretRef: s3}}\n  config:",
  );
  expectCases({ "milvus.yaml": login, "secret.yaml": encrypted("secretkey", "abc") }, [
    [
      "an encrypted password that a reader opens",
      { "secret.yaml": encrypted("secretkey", "xyz") },
      "silent",
    ],
  ]);
});

describe("an object that Milvus names", () => {
  const files = {
    "kustomization.yaml": "resources: [release.yaml, config]\n",
    "release.yaml": release("  valuesFrom: [{kind: ConfigMap, name: stores, optional: true}]\n"),
    "config/kustomization.yaml": "resources: [stores.yaml, web.yaml]\n",
    "config/stores.yaml":
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: stores}\ndata: {values.yaml: 'minio: {bucketName: a}'}\n",
    "config/web.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n",
  };
  const without = "resources: [web.yaml]\n";
  expectCases(files, [
    ["leaves its kustomization", { "config/kustomization.yaml": without }, "unchecked"],
    ["leaves with its folder", { "kustomization.yaml": [", config", ""] }, "unchecked"],
    ["stays while another leaves", { "config/kustomization.yaml": [", web.yaml", ""] }, "counted"],
  ]);
  expectCases({ ...files, "config/kustomization.yaml": without }, [
    [
      "enters a kustomization",
      { "config/kustomization.yaml": files["config/kustomization.yaml"] },
      "unchecked",
    ],
  ]);
});

describe("the Namespace of a release", () => {
  const namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: search}\n";
  const files = {
    "kustomization.yaml": "resources: [release.yaml, space.yaml]\n",
    "release.yaml": release(),
    "space.yaml": namespace,
  };
  expectCases(files, [
    ["leaves the kustomization", { "kustomization.yaml": [", space.yaml", ""] }, "unchecked"],
    ["is deleted", { "kustomization.yaml": [", space.yaml", ""], "space.yaml": null }, "unchecked"],
    ["gets a label", { "space.yaml": ["search}", "search, labels: {a: b}}"] }, "unchecked"],
    [
      "moves to another file",
      { "kustomization.yaml": ["space", "ns"], "space.yaml": null, "ns.yaml": namespace },
      "unchecked",
    ],
    [
      "a patch for the retries of all releases",
      {
        "kustomization.yaml": `${files["kustomization.yaml"]}patches:\n${patch("kind: HelmRelease", "/spec/install/remediation/retries", "3")}`,
      },
      "unchecked",
    ],
    [
      "a remote base for another Milvus",
      { "eu/kustomization.yaml": "resources: [git.example.com/infra//milvus?ref=v2]\n" },
      "unchecked",
    ],
  ]);
});

describe("Argo CD", () => {
  const target = (namespace: string, path: string) =>
    `{project: default, destination: {server: "https://kubernetes.default.svc", namespace: "${namespace}"}, source: {repoURL: "https://git.example.com/a.git", path: "${path}"}}`;
  const head = (kind: string) =>
    `apiVersion: argoproj.io/v1alpha1\nkind: ${kind}\nmetadata: {name: search}\n`;
  const set = (generator: string, namespace: string, path: string) =>
    `${head("ApplicationSet")}spec:\n  generators: [${generator}]\n  template:\n    metadata: {name: "{{name}}{{path.basename}}"}\n    spec: ${target(namespace, path)}\n`;
  const files = { "apps/milvus/milvus.yaml": resource, "apps/web/app.yaml": application };
  expectCases(
    { ...files, "argo.yaml": `${head("Application")}spec: ${target("search", "apps/milvus")}\n` },
    [
      ["namespace", { "argo.yaml": ['"search"', '"vectors"'] }, "renamed-cluster"],
      ["path", { "argo.yaml": ["apps/milvus", "apps/web"] }, "deleted-deployment"],
      ["a prefix", { "argo.yaml": ["path:", "kustomize: {namePrefix: eu-}, path:"] }, "unchecked"],
      ["a plugin", { "argo.yaml": ["path:", "plugin: {name: any}, path:"] }, "unchecked"],
      [
        "the folder moves with its path",
        {
          "argo.yaml": ["apps/milvus", "db"],
          "apps/milvus/milvus.yaml": null,
          "db/milvus.yaml": resource,
        },
        "counted",
      ],
      ["the project", { "argo.yaml": ["project: default", "project: shop"] }, "counted"],
    ],
  );
  const list = "{list: {elements: [{name: milvus, space: search}, {name: web, space: shop}]}}";
  expectCases({ ...files, "argo.yaml": set(list, "{{space}}", "apps/{{name}}") }, [
    [
      "the element of Milvus",
      { "argo.yaml": ["space: search", "space: vectors"] },
      "renamed-cluster",
    ],
    [
      "that element is removed",
      { "argo.yaml": ["{name: milvus, space: search}, ", ""] },
      "deleted-deployment",
    ],
    [
      "the element of another application",
      { "argo.yaml": ["space: shop", "space: web"] },
      "counted",
    ],
  ]);
  expectCases(
    {
      ...files,
      "argo.yaml": set("{git: {directories: [{path: apps/*}]}}", "{{path.basename}}", "{{path}}"),
    },
    [
      [
        "the folder that names the namespace",
        { "apps/milvus/milvus.yaml": null, "apps/db/milvus.yaml": resource },
        "renamed-cluster",
      ],
      [
        "the folder is excluded",
        { "argo.yaml": ["apps/*}", "apps/*}, {path: apps/milvus, exclude: true}"] },
        "deleted-deployment",
      ],
      [
        "another folder is excluded",
        { "argo.yaml": ["apps/*}", "apps/*}, {path: apps/web, exclude: true}"] },
        "counted",
      ],
    ],
  );
  const chart = `${head("ApplicationSet")}spec:
  generators: [{list: {elements: [{tenant: shop, bucket: photos, memory: 8Gi, owner: ann}]}}]
  template:
    metadata: {name: "milvus-{{tenant}}"}
    spec:
      destination: {server: "https://kubernetes.default.svc", namespace: "{{tenant}}"}
      source:
        repoURL: https://charts.example.com
        chart: milvus
        targetRevision: 5.0.19
        helm:
          valuesObject:
            cluster: {enabled: false}
            standalone: {resources: {limits: {memory: "{{memory}}"}}}
            minio: {mode: standalone, bucketName: "{{bucket}}"}
`;
  expectCases({ "set.yaml": chart }, [
    ["a parameter of the values", { "set.yaml": ["photos", "images"] }, "unchecked"],
    ["a renamed tenant", { "set.yaml": ["tenant: shop", "tenant: store"] }, "renamed-cluster"],
    [
      "a further tenant",
      { "set.yaml": ["ann}", "ann}, {tenant: b, bucket: b, memory: 1Gi}"] },
      "unchecked",
    ],
    ["a memory limit", { "set.yaml": ["8Gi", "9Gi"] }, "unchecked"],
    ["a parameter that is not used", { "set.yaml": ["ann", "bob"] }, "passes"],
  ]);
});
