/** Files that a deployment refers to, templates, and files that only mention one. */
import { describe, expect, test } from "vitest";
import { compose, diffOf, expectCases, release, values } from "./support.ts";

const nested = (key: string, text: string) => `${key}:\n${text.replace(/^(?=.)/gm, "  ")}`;

describe("values beside the values", () => {
  const files = {
    "values.yaml": `${values}externalS3: {host: s3.example.com, bucketName: photos}\n`,
    "prod.yaml": "minio: {bucketName: photos, secretKey: first}\n",
    "cloud.yaml": "externalS3: {enabled: true}\n",
    "redis.yaml": "master: {persistence: {enabled: true}}\narchitecture: standalone\n",
    "deploy.sh":
      "BUCKET=a\n# Run it.\nhelm upgrade --install db zilliztech/milvus -f values.yaml --set minio.bucketName=$BUCKET\n",
    "lint.sh": "ruff check .\n",
    ".github/workflows/deploy.yml":
      "jobs: {a: {env: {SPACE: a}, steps: [{uses: actions/checkout@v4}, {run: helm upgrade x -n $SPACE -f values.yaml}]}}\n",
  };
  expectCases(files, [
    ["a bucket", { "prod.yaml": ["photos", "images"] }, "unchecked"],
    ["a new file", { "eu.yaml": "minio: {rootPath: eu}\n" }, "unchecked"],
    ["a deleted file", { "prod.yaml": null }, "unchecked"],
    [
      "a section that another file turns on",
      { "values.yaml": ["bucketName: photos", "bucketName: images"] },
      "unchecked",
    ],
    [
      "a memory limit",
      { "prod.yaml": ["first}", "first, resources: {limits: {memory: 1Gi}}}"] },
      "unchecked",
    ],
    ["a variable of the script", { "deploy.sh": ["=a", "=b"] }, "unchecked"],
    [
      "a variable of the workflow",
      { ".github/workflows/deploy.yml": ["SPACE: a", "SPACE: b"] },
      "unchecked",
    ],
    ["a rotated password", { "prod.yaml": ["first", "second"] }, "unchecked"],
    ["a renamed file", { "prod.yaml": null, "live.yaml": files["prod.yaml"] }, "unchecked"],
    ["the values of another chart", { "redis.yaml": ["true", "false"] }, "counted"],
    ["a comment in the script", { "deploy.sh": ["Run it", "Start it"] }, "silent"],
    [
      "another script, code and notes",
      {
        "lint.sh": ["ruff", "black"],
        "app.py": "import pymilvus # values.yaml\n",
        "README.md": "helm install milvus -f values.yaml",
      },
      "silent",
    ],
    ["the version of an action", { ".github/workflows/deploy.yml": ["v4", "v5"] }, "silent"],
  ]);
  const encrypted = (text: string) =>
    `cluster: {enabled: "ENC[${text}]"}\nexternalS3: {bucketName: "ENC[${text}]", secretKey: "ENC[${text}]"}\nsops:\n  mac: ENC[${text}]\n`;
  expectCases({ "values.yaml": values, "secrets.yaml": encrypted("abc") }, [
    ["a file that SOPS has encrypted anew", { "secrets.yaml": encrypted("xyz") }, "unchecked"],
  ]);
});

describe("Terraform", () => {
  const main = `resource "helm_release" "milvus" {
  name       = "milvus"
  namespace  = kubernetes_namespace.search.metadata[0].name
  chart      = "milvus"
  version    = "5.0.19"
  timeout    = 600
  depends_on = [module.cluster]
  values = [file("\${path.module}/more.yaml"), <<EOF
externalS3:
  rootPath: \${local.root}
EOF
  ]
  set {
    name  = "minio.bucketName"
    value = var.bucket
  }
  set_sensitive {
    name  = "minio.secretKey"
    value = "first"
  }
  set {
    name  = "standalone.resources.limits.memory"
    value = var.size
  }
}

resource "helm_release" "cache" {
  chart   = "valkey"
  version = "1.0.0"
}

resource "kubernetes_namespace" "search" {
  metadata {
    name   = "search"
    labels = { team = "a" }
  }
}

locals {
  root  = "one"
  other = "a"
}
`;
  const files = {
    "db/main.tf": main,
    "db/more.yaml": "etcd: {name: one}\n",
    "db/variables.tf":
      'variable "bucket" {\n  default = "photos"\n  description = "The bucket"\n}\nvariable "size" { default = "8Gi" }\n',
    "db/prod.tfvars": 'bucket = "live"\nregion = "north"\n',
    "prod/main.tf": 'module "db" {\n  source = "../db"\n  bucket = "given"\n  other  = 1\n}\n',
  };
  const edit = (from: string, to: string) => ({ "db/main.tf": [from, to] });
  expectCases(files, [
    ["the release's name", edit('name       = "milvus"', 'name = "vectors"'), "unchecked"],
    ["a patch release of the chart", edit("5.0.19", "5.0.22"), "unchecked"],
    ["another series of the chart", edit("5.0.19", "6.0.0"), "unchecked"],
    ["a set", edit("var.bucket", '"images"'), "unchecked"],
    ["a count", edit("  timeout ", "  count = 0\n  timeout "), "unchecked"],
    ["a text in place", edit("rootPath:", "bucketName:"), "unchecked"],
    ["a local", edit('"one"', '"two"'), "unchecked"],
    [
      "the resource that names the namespace",
      edit('name   = "search"', 'name = "vectors"'),
      "unchecked",
    ],
    ["a default", { "db/variables.tf": ["photos", "images"] }, "unchecked"],
    ["tfvars", { "db/prod.tfvars": ["live", "dead"] }, "unchecked"],
    ["an argument of the module", { "prod/main.tf": ["given", "taken"] }, "unchecked"],
    ["a file of values", { "db/more.yaml": ["one", "two"] }, "unchecked"],
    [
      "the block is commented out",
      {
        "db/main.tf": `/*\n${main.replace('resource "helm_release" "cache"', '*/\nresource "helm_release" "cache"')}`,
      },
      "deleted-deployment",
    ],
    ["a variable for memory", { "db/variables.tf": ["8Gi", "9Gi"] }, "unchecked"],
    ["a renamed block", edit('"helm_release" "milvus"', '"helm_release" "db"'), "unchecked"],
    [
      "a renamed block that is moved",
      {
        ...edit('"helm_release" "milvus"', '"helm_release" "db"'),
        "db/moved.tf": "moved {\n  from = helm_release.milvus\n  to = helm_release.db\n}\n",
      },
      "unchecked",
    ],
    ["another block", edit("1.0.0", "1.1.0"), "counted"],
    ["a timeout", edit("600", "900"), "unchecked"],
    ["a rotated password", edit('"first"', '"second"'), "unchecked"],
    [
      "other variables and labels",
      {
        ...edit('other = "a"', 'other = "b"'),
        "db/prod.tfvars": ["north", "south"],
        "db/variables.tf": ["The bucket", "A bucket"],
        "prod/main.tf": ["= 1", "= 2"],
      },
      "unchecked",
    ],
    ["terraform fmt", { "db/main.tf": main.replaceAll(/ +=/g, " =") }, "silent"],
    ["saved on Windows", { "db/main.tf": `\ufeff${main.replaceAll("\n", "\r\n")}` }, "silent"],
    [
      "a set, after a byte order mark",
      { "db/main.tf": `\ufeff${main.replace("var.bucket", '"images"')}` },
      "unchecked",
    ],
    ["a renamed file", { "db/main.tf": null, "db/milvus.tf": main }, "unchecked"],
  ]);
});

describe("helmfile", () => {
  const helmfile = `environments:
  prod:
    values: [prod.yaml]
---
releases:
  - name: milvus
    namespace: search
    chart: zilliztech/milvus
    version: 5.0.19
    timeout: 600
    values: [values.yaml.gotmpl]
  - name: cache
    chart: valkey/valkey
    version: 1.0.0
`;
  const template = `${values}externalS3:\n  bucketName: {{ .Values.s3.bucket }}\n  secretKey: first\n`;
  describe.each(["helmfile.yaml", "helmfile.yaml.gotmpl"])("%s", (name) => {
    expectCases(
      {
        [name]: helmfile,
        "values.yaml.gotmpl": template,
        "prod.yaml": "s3: {bucket: photos}\ncache: {size: 1}\n",
      },
      [
        [
          "templated values",
          { "values.yaml.gotmpl": ["{mode: standalone}", "{mode: distributed}"] },
          "unchecked",
        ],
        ["a value of the environment", { "prod.yaml": ["photos", "images"] }, "unchecked"],
        ["a rotated password", { "values.yaml.gotmpl": ["first", "second"] }, "unchecked"],
      ],
    );
  });
  expectCases(
    {
      "helmfile.yaml": helmfile,
      "values.yaml.gotmpl": template,
      "prod.yaml": "cache: {size: 1}\n",
    },
    [
      ["another value of the environment", { "prod.yaml": ["size: 1", "size: 2"] }, "passes"],
      ["another release", { "helmfile.yaml": ["1.0.0", "1.1.0"] }, "passes"],
    ],
  );
  expectCases({ "helmfile.yaml": helmfile.replace(".gotmpl", ""), "values.yaml": values }, [
    [
      "installed: false",
      { "helmfile.yaml": ["    timeout", "    installed: false\n    timeout"] },
      "unchecked",
    ],
    [
      "kubeContext",
      { "helmfile.yaml": ["    timeout", "    kubeContext: far\n    timeout"] },
      "unchecked",
    ],
    [
      "a default context",
      { "helmfile.yaml": ["releases:", "helmDefaults: {kubeContext: far}\nreleases:"] },
      "unchecked",
    ],
    [
      "a default timeout",
      { "helmfile.yaml": ["releases:", "helmDefaults: {timeout: 9}\nreleases:"] },
      "silent",
    ],
    ["a timeout", { "helmfile.yaml": ["600", "900"] }, "silent"],
  ]);
});

describe("the maps around a release", () => {
  const play = `- hosts: prod
  tasks:
    - name: Install the cache
      kubernetes.core.helm: {name: cache, chart_ref: valkey/valkey, chart_version: 1.0.0}
    - name: Install Milvus
      kubernetes.core.helm:
        name: db
        chart_ref: zilliztech/milvus
        release_namespace: search
        values: {cluster: {enabled: false}, minio: {mode: standalone}}
`;
  expectCases({ "play.yaml": play }, [
    ["the hosts", { "play.yaml": ["prod", "test"] }, "unchecked"],
    [
      "the task's environment",
      { "play.yaml": `${play}      environment: {K8S_AUTH_CONTEXT: far}\n` },
      "unchecked",
    ],
    [
      "a title and another task",
      { "play.yaml": play.replace("Install M", "Deploy M").replace("1.0.0", "1.1.0") },
      "silent",
    ],
  ]);
  const inflated = `helmCharts:\n  - {name: milvus, repo: "https://charts.example.com", version: 5.0.19, releaseName: db, valuesInline: {cluster: {enabled: false}}}\n`;
  const patch = (name: string) =>
    `${inflated}patches:\n  - {target: {name: ${name}}, patch: "[{op: add, path: /spec/serviceName, value: b}]"}\n`;
  expectCases({ "kustomization.yaml": inflated }, [
    [
      "a patch of a chart that Kustomize renders",
      { "kustomization.yaml": patch("db-etcd") },
      "unchecked",
    ],
    ["a patch of something else", { "kustomization.yaml": patch("web") }, "unchecked"],
  ]);
});

describe("a template", () => {
  const template = compose
    .replace('"./minio:', '"{{ data_dir }}/minio:')
    .replace("  app:", "{% if web %}\n  app:")
    .concat("{% endif %}\n");
  const files = {
    "compose.yaml.j2": template,
    "group_vars/all.yml": "data_dir: /srv/a\nweb_port: 80\n",
  };
  const edit = (from: string, to: string) => ({ "compose.yaml.j2": [from, to] });
  expectCases(files, [
    ["a folder of a store", edit("}}/minio:", "}}/objects:"), "unchecked"],
    ["the project", edit("name: shop", "name: store"), "unchecked"],
    ["a condition around Milvus", edit("  milvus:", "{% if db %}\n  milvus:"), "unchecked"],
    ["a downgrade", edit("v2.6.27", "v2.5.0"), "unchecked"],
    ["it is deleted", { "compose.yaml.j2": "# milvus has moved\n" }, "deleted"],
    ["a patch release", edit("v2.6.27", "v2.6.28"), "unchecked"],
    ["a memory limit", edit("8g", "9g"), "unchecked"],
    ["its variable", { "group_vars/all.yml": ["/srv/a", "/srv/b"] }, "unchecked"],
    ["another variable", { "group_vars/all.yml": ["80", "81"] }, "counted"],
    ["the application", edit("app:1.4", "app:1.5"), "unchecked"],
    ["a rotated password", edit("first", "second"), "unchecked"],
  ]);
  expectCases({ "compose.yaml": template }, [
    ["with the name of a YAML file", { "compose.yaml": ["}}/minio:", "}}/objects:"] }, "unchecked"],
    ["the application in such a file", { "compose.yaml": ["app:1.4", "app:1.5"] }, "unchecked"],
  ]);
});

describe("charts", () => {
  const parent = {
    "shop/Chart.yaml":
      "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n  - {name: milvus, version: 5.0.19, repository: 'https://charts.example.com', condition: search.enabled}\n  - {name: valkey, version: 1.0.0}\n",
    "shop/values.yaml": `search: {enabled: true}\napp: {tag: "1.4"}\nglobal: {colour: red}\n${nested("milvus", values)}`,
    "shop/values-prod.yaml": "app: {tag: '1.4'}\n",
    "shop/templates/app.yaml":
      "kind: Deployment\nmetadata:\n  name: {{ .Release.Name }}\nspec: {replicas: 1}\n",
    "argo.yaml":
      "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec:\n  destination: {namespace: shop}\n  source:\n    path: shop\n    helm: {valueFiles: [values-prod.yaml], parameters: [{name: app.tag, value: '1'}]}\n",
  };
  expectCases(parent, [
    [
      "the condition",
      { "shop/values.yaml": ["search: {enabled: true}", "search: {enabled: false}"] },
      "unchecked",
    ],
    [
      "the condition in other values",
      { "shop/values-prod.yaml": "search: {enabled: false}\n" },
      "unchecked",
    ],
    [
      "a global storage class",
      { "shop/values.yaml": ["colour: red", "storageClass: slow"] },
      "unchecked",
    ],
    [
      "the name of the Application, which is that of the release",
      { "argo.yaml": ["{name: shop}", "{name: store}"] },
      "renamed-cluster",
    ],
    [
      "a parameter for Milvus",
      { "argo.yaml": ["app.tag", "milvus.minio.bucketName"] },
      "unchecked",
    ],
    ["a parameter for the application", { "argo.yaml": ["'1'", "'2'"] }, "unchecked"],
    [
      "the application",
      {
        "shop/values.yaml": ["1.4", "1.5"],
        "shop/values-prod.yaml": ["1.4", "1.5"],
        "shop/templates/app.yaml": ["1}", "2}"],
      },
      "counted",
    ],
    [
      "other versions",
      { "shop/Chart.yaml": parent["shop/Chart.yaml"].replaceAll("1.0.0", "1.1.0") },
      "silent",
    ],
  ]);
  const own = {
    "Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
    "values.yaml": "db: {folder: one, memory: 8Gi}\napp: {tag: '1.4'}\n",
    "templates/_helpers.tpl":
      '{{- define "shop.db" -}}\n{{ .Release.Name }}-db\n{{- end }}\n{{- define "shop.web" -}}\nweb\n{{- end }}\n',
    "templates/app.yaml":
      'kind: Deployment\nmetadata:\n  name: {{ include "shop.web" . }}\nspec: {replicas: 1}\n',
    "templates/milvus-claim.yaml":
      "kind: PersistentVolumeClaim\nmetadata:\n  name: {{ .Release.Name }}-data\n",
    "templates/db.yaml": `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "shop.db" . }}
spec:
  template:
    spec:
      containers:
        - image: milvusdb/milvus:v2.6.27
          resources:
            limits:
              memory: {{ .Values.db.memory }}
          env:
            - name: MINIO_ROOT_PATH
              value: {{ .Values.db.folder }}
`,
  };
  expectCases(own, [
    ["a value that Milvus' template uses", { "values.yaml": ["one", "two"] }, "unchecked"],
    ["a helper that it includes", { "templates/_helpers.tpl": ["-db", "-milvus"] }, "unchecked"],
    ["its PVC", { "templates/milvus-claim.yaml": ["-data", "-disk"] }, "unchecked"],
    ["its memory", { "values.yaml": ["8Gi", "9Gi"] }, "unchecked"],
    [
      "the application",
      {
        "values.yaml": ["1.4", "1.5"],
        "templates/_helpers.tpl": ["\nweb", "\nsite"],
        "templates/app.yaml": ["1}", "2}"],
        "Chart.yaml": ["1.0.0", "1.0.1"],
      },
      "unchecked",
    ],
  ]);
});

describe("an Application inside a chart", () => {
  const template = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: {{ .Values.name }}-db
spec:
  destination:
    namespace: {{ .Values.space }}
  source:
    chart: milvus
`;
  expectCases(
    {
      "Chart.yaml": "name: apps\n",
      "values.yaml": "name: a\nspace: search\nweb: 1\n",
      "templates/db.yaml": template,
    },
    [
      ["its template", { "templates/db.yaml": ["-db", "-milvus"] }, "unchecked"],
      ["its value", { "values.yaml": ["search", "vectors"] }, "unchecked"],
      ["another value", { "values.yaml": ["1", "2"] }, "counted"],
    ],
  );
});

describe("Compose", () => {
  const mounted = compose
    .replace("--data-dir /etcd", "--config-file /etcd.conf")
    .replace('["./etcd:/etcd"]', '["./etcd:/etcd", "./etcd.conf:/etcd.conf:ro"]')
    .replace(
      "image: minio/minio:RELEASE.2024-12-18T13-15-44Z",
      "image: minio/minio:RELEASE.2024-12-18T13-15-44Z\n    build: ./image",
    );
  expectCases(
    {
      "compose.yaml": mounted,
      "etcd.conf": "data-dir: /etcd\nlog-level: info\n",
      "image/Dockerfile": "FROM minio/minio\nLABEL a=1\nCOPY config.env /etc/\n",
      "image/config.env": "MINIO_VOLUMES=/data\n",
      "image/notes.txt": "a",
      "compose.prod.yaml":
        "services:\n  minio: {volumes: ['/srv/a:/data']}\n  app: {image: 'shop/app:1.4'}\n",
    },
    [
      ["mounted settings", { "etcd.conf": ["/etcd", "/scratch"] }, "unchecked"],
      ["copied settings", { "image/config.env": ["/data", "/tmp"] }, "unchecked"],
      [
        "the Dockerfile",
        { "image/Dockerfile": ["LABEL a=1", "ENV MINIO_VOLUMES=/tmp"] },
        "unchecked",
      ],
      ["a mounted log level", { "etcd.conf": ["info", "warn"] }, "unchecked"],
      ["a store in a second file", { "compose.prod.yaml": ["/srv/a", "/srv/b"] }, "moved-volume"],
      ["a script with another project", { "up.sh": "docker compose -p store up\n" }, "unchecked"],
      ["the application in a second file", { "compose.prod.yaml": ["1.4", "1.5"] }, "silent"],
      [
        "a file that is not copied, and data",
        { "image/notes.txt": "b", "etcd/member.json": "{}" },
        "silent",
      ],
      [
        "the order of the start",
        { "compose.yaml": ["    mem_limit", "    depends_on: [etcd]\n    mem_limit"] },
        "silent",
      ],
    ],
  );
  const [stores, rest] = compose.replace('"./minio:', `"\${DATA}:`).split("  milvus:");
  const apart = {
    "stores/compose.yaml": `${stores.replace("shop", "stores")}  cache: {image: "valkey:8"}\nnetworks: {default: {name: shared}}\n`,
    "stores/.env": "DATA=/srv/a\nOTHER=1\n",
    "other/compose.yaml": stores.replace("shop", "other"),
    "milvus/compose.yaml": `services:\n  milvus:${rest}networks: {default: {name: shared, external: true}}\n`,
  };
  expectCases(apart, [
    ["a store in another project", { "stores/compose.yaml": ["./etcd:", "./meta:"] }, "unchecked"],
    ["its variable", { "stores/.env": ["/srv/a", "/srv/b"] }, "unchecked"],
    ["its file is deleted", { "stores/compose.yaml": null }, "unchecked"],
    ["a later MinIO", { "stores/compose.yaml": ["2024-12-18", "2025-04-22"] }, "unchecked"],
    [
      "its password and its neighbour",
      {
        "stores/compose.yaml": apart["stores/compose.yaml"]
          .replace("first", "second")
          .replace(":8", ":9"),
        "stores/.env": ["=1", "=2"],
      },
      "unchecked",
    ],
    [
      "a namesake on another network",
      { "other/compose.yaml": ["./etcd:", "./meta:"] },
      "unchecked",
    ],
  ]);
  const unknown = compose
    .replace(/minio\/minio:\S+/, "dxflrs/garage:v1.0.1")
    .replace("minio server /data", "server --dir=/data")
    .replace("  minio:", "  objects:")
    .replace("minio:9000", "objects:3900");
  expectCases({ "compose.yaml": unknown }, [
    [
      "the command of a store that no reader knows",
      { "compose.yaml": ["=/data", "=/scratch"] },
      "unchecked",
    ],
    ["its password", { "compose.yaml": ["first", "second"] }, "unchecked"],
  ]);
});

describe("a store that is another release", () => {
  const minio = (name: string) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: storage}
spec:
  interval: 10m
  chart: {spec: {chart: minio, version: 5.0.0}}
  values: {persistence: {existingClaim: one}, rootPassword: first}
`;
  const external =
    "cluster: {enabled: false}\nminio: {enabled: false}\nexternalS3: {enabled: true, host: minio.storage.svc, port: 9000, bucketName: a}\n";
  expectCases(
    {
      "milvus.yaml": release("", external),
      "s/minio.yaml": minio("minio"),
      "s/backup.yaml": minio("backups"),
      "s/kustomization.yaml": "resources: [minio.yaml, backup.yaml]\n",
    },
    [
      ["its PVC", { "s/minio.yaml": ["one", "two"] }, "unchecked"],
      [
        "it leaves its kustomization",
        { "s/kustomization.yaml": ["minio.yaml, ", ""] },
        "unchecked",
      ],
      ["its chart", { "s/minio.yaml": ["5.0.0", "5.1.0"] }, "unchecked"],
      ["its password", { "s/minio.yaml": ["first", "second"] }, "unchecked"],
      ["a MinIO that Milvus does not connect to", { "s/backup.yaml": ["one", "two"] }, "counted"],
    ],
  );
});

describe("a store that is another workload", () => {
  const own =
    "cluster: {enabled: false}\nminio: {enabled: false}\nexternalS3: {enabled: true, host: minio.storage.svc, port: 9000, bucketName: a}\n";
  const minio = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: &app minio, namespace: storage}
spec:
  template:
    spec:
      containers:
        - name: minio
          image: minio/minio:RELEASE.2024-12-18T13-15-44Z
          args: [server, "https://minio-{0...3}/data", --certs-dir, /certs, --quiet]
          volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /certs}]
          env: [{name: MINIO_ROOT_PASSWORD, value: "first\\nword=rest"}]
      volumes: [{name: tls, secret: {secretName: internal}}]
`;
  const edit = (from, to) => ({ "s/minio.yaml": [from, to] });
  const withoutTls = minio
    .replace("https:", "http:")
    .replace("--certs-dir, /certs, ", "")
    .replace(", {name: tls, mountPath: /certs}", "")
    .replace(/volumes: .*/, "volumes: []");
  expectCases({ "milvus.yaml": release("", own), "s/minio.yaml": minio }, [
    ["TLS is turned off", { "s/minio.yaml": withoutTls }, "unchecked"],
    ["the program's name", edit("[server", "[minio, server"), "unchecked"],
    ["a mirror", edit("image: minio", "image: mirror.example.com/hub/minio"), "unchecked"],
    ["a password of two lines", edit("word=rest", "other=rest"), "unchecked"],
    ["another owner's image", edit("image: minio/", "image: bitnami/"), "unchecked"],
    ["fewer drives", edit("0...3", "0...1"), "unchecked"],
    ["a folder after a flag", edit("--quiet", "--quiet, /more"), "unchecked"],
    ["the mount of its data", edit("h: /data", "h: /mnt"), "unchecked"],
  ]);
});

describe("a Milvus in a format that no reader opens", () => {
  const files = {
    "values.yaml": values,
    "shop.json":
      '{"apiVersion": "milvus.io/v1beta1", "kind": "Milvus", "spec": {"config": {"minio": {"bucketName": "one"}}}}',
    "db.container": "[Container]\nImage=milvusdb/milvus:v2.6.27\nVolume=/one:/var/lib/milvus\n",
    "web.container": "[Container]\nImage=shop/app:1.4\nVolume=/one:/srv\n",
  };
  expectCases(files, [
    ["a manifest in JSON", { "shop.json": ["one", "two"] }, "unchecked"],
    ["a unit of Quadlet", { "db.container": ["one", "two"] }, "unchecked"],
    ["the unit of an application", { "web.container": ["one", "two"] }, "counted"],
  ]);
});

describe("the chart in a template", () => {
  const template = release().replace("5.0.19", "4.2.8").replace("10m", "{{ interval }}");
  const edit = (version) => ({ "release.yaml.j2": ["4.2.8", version] });
  expectCases({ "release.yaml.j2": template }, [
    ["gets a patch release", edit("4.2.20"), "unchecked"],
    ["gets one with another series of Milvus", edit("4.2.40"), "unchecked"],
    ["gets a placeholder", edit("{{ version }}"), "unchecked"],
  ]);
});

describe("the tag in a template", () => {
  const template = release().replace("v2.6.27", "2.6.0").replace("10m", "{{ interval }}");
  const edit = (tag) => ({ "release.yaml.j2": ["2.6.0", tag] });
  expectCases({ "release.yaml.j2": template }, [
    ["gets its v", edit("v2.6.0"), "unchecked"],
    ["gets its v, and another series", edit("v3.0.0"), "unchecked"],
  ]);
});

test("a failing gate says how to accept the change, and its heading says when that is done", async () => {
  const moved = values.replace("mode: standalone", "mode: standalone, bucketName: other");
  const refused = await diffOf({ "values.yaml": values }, { "values.yaml": moved });
  expect(refused.text).toMatch(
    /data at risk\n.*`# milvusc: allow data-left-behind "REASON"`.*`milvusc explain data-left-behind`.\nresult: data at risk\n$/s,
  );
  const allowed = `# milvusc: allow data-left-behind "copied"\n${moved}`;
  const accepted = await diffOf({ "values.yaml": values }, { "values.yaml": allowed });
  expect([accepted.exit, accepted.text]).toEqual([
    0,
    expect.stringContaining("result: data at risk, accepted"),
  ]);
  expect(accepted.text).not.toContain('"REASON"');
});

describe("the report", () => {
  const files = {
    "values.yaml": values,
    "prod.yaml": "minio:\n  bucketName: photos\n",
    "up.sh": "helm install a -f values.yaml\n",
  };
  const comment = (code: string, reason = "a new cluster") =>
    `# milvusc: allow ${code} "${reason}"\n`;
  const edited = "minio:\n  bucketName: images\n";
  const project = (more = "") => `allow:\n  - {code: unexplained-change, reason: checked${more}}\n`;

  test("has one line for the deployment, the class of each file, and no value", async () => {
    const { text, json, classes } = await diffOf(files, {
      "prod.yaml": edited,
      "values.yaml": `${values}log: {level: warn}\n`,
      "up.sh": [" a ", " b "],
      "app.py": "",
    });
    expect(text.match(/^not checked: .*/gm)).toEqual([
      expect.stringMatching(/new\/values.yaml: new\/prod.yaml changed, .*; new\/up.sh changed/),
    ]);
    expect(text + json).not.toMatch(/photos|images/);
    expect(classes).toEqual({
      "app.py": "unrelated",
      "prod.yaml": "not-understood",
      "up.sh": "perhaps-input",
      "values.yaml": "compared",
    });
  });

  expectCases(files, [
    [
      "a comment in the file accepts it",
      { "prod.yaml": comment("unexplained-change") + edited },
      "passes",
    ],
    [
      "a comment in the values accepts it",
      { "prod.yaml": edited, "values.yaml": comment("unexplained-change") + values },
      "passes",
    ],
    [
      "the other allow does not",
      { "prod.yaml": comment("data-left-behind") + edited },
      "unchecked",
    ],
    [
      "it accepts no real loss",
      {
        "values.yaml":
          comment("unexplained-change") + values.replace("standalone}", "standalone, rootPath: b}"),
      },
      "moved-objects",
    ],
  ]);
  expectCases({ ...files, "prod.yaml": comment("unexplained-change") + files["prod.yaml"] }, [
    ["a comment is used up", { "prod.yaml": ["photos", "images"] }, "unchecked"],
    [
      "a new reason counts",
      { "prod.yaml": comment("unexplained-change", "again") + edited },
      "passes",
    ],
  ]);
  expectCases(files, [
    ["the project file accepts it", { "prod.yaml": edited, ".milvusc.yaml": project() }, "passes"],
    [
      "for the path of the file",
      { "prod.yaml": edited, ".milvusc.yaml": project(", paths: prod.yaml") },
      "passes",
    ],
    [
      "but not for another",
      { "prod.yaml": edited, ".milvusc.yaml": project(", paths: other.yaml") },
      "unchecked",
    ],
  ]);
  expectCases({ ...files, ".milvusc.yaml": project() }, [
    ["there it is used up too", { "prod.yaml": edited }, "unchecked"],
  ]);
});
