/** The names that a user gives to variables, locals, modules and files hide no change from `--fail-on unchecked`. */
import { expect, test } from "vitest";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { chart, flux, workload } from "./own-chart.ts";
import { release } from "./support.ts";

/** But for the first, each would say something if it were a key of Milvus or Kubernetes. */
const names = "team service username password labels tag timeout kms bucket env".split(" ");

const terraform = (key, value) => `resource "helm_release" "db" {
  chart = "milvus"
  set {
    name  = "${key}"
    value = ${value}
  }
}
`;
const nested = (key, value) =>
  key
    .split(".")
    .map((part, depth) => `${"  ".repeat(depth)}${part}:`)
    .join("\n")
    .concat(` ${value}\n`);

/** In each repository, VALUE reaches the key of the chart through things that are called NAME. */
const repositories = {
  "a variable": (key) => ({
    "NAME.tf": `variable "NAME" {\n  default = "VALUE"\n}\n${terraform(key, "var.NAME")}`,
  }),
  "tfvars and a local": (key) => ({
    "NAME.tf": `locals {\n  NAME = var.NAME\n}\n${terraform(key, "local.NAME")}`,
    "NAME.auto.tfvars": 'NAME = "VALUE"\n',
  }),
  "a map": (key) => ({
    "main.tf": `locals {\n  all = { NAME = "VALUE" }\n}\n${terraform(key, "local.all[terraform.workspace]")}`,
  }),
  "a module's argument": (key) => ({
    "NAME/main.tf": terraform(key, "var.NAME"),
    "main.tf": 'module "NAME" {\n  source = "./NAME"\n  NAME = "VALUE"\n}\n',
  }),
  "a module's output": (key) => ({
    "NAME/main.tf": 'output "NAME" {\n  value = "VALUE"\n}\n',
    "main.tf": `module "NAME" {\n  source = "./NAME"\n}\n${terraform(key, "module.NAME.NAME")}`,
  }),
  templatefile: (key) => ({
    "main.tf":
      'resource "helm_release" "db" {\n  chart = "milvus"\n  values = [templatefile("NAME.tftpl", {\n    NAME = "VALUE"\n  })]\n}\n',
    "NAME.tftpl": nested(key, `\${NAME}`),
  }),
  "a variable of Flux": (key) => ({
    "NAME/NAME.yaml": release("", nested(key, `\${NAME}`)),
    "sync.yaml": flux("NAME", "postBuild: {substitute: {NAME: VALUE}}"),
  }),
  "a value of a chart": (key) => ({
    "chart/Chart.yaml": chart["chart/Chart.yaml"],
    "chart/templates/NAME.yaml": release("", nested(key, "{{ .Values.NAME.NAME }}")),
    "chart/values.yaml": "NAME: {NAME: VALUE}\n",
  }),
  "a helper, inside `with`": (key) => ({
    "chart/Chart.yaml": chart["chart/Chart.yaml"],
    "chart/templates/db.yaml": release("", nested(key, '{{ include "NAME" . }}')),
    "chart/templates/_NAME.tpl":
      '{{- define "NAME" -}}\n{{- with .Values.shop }}\n{{- .NAME }}\n{{- end }}\n{{- end }}\n',
    "chart/values.yaml": "shop: {NAME: VALUE}\n",
  }),
};

async function exitOf(texts, [oldName, newName], [from, to]) {
  const side = (folder, name, value) =>
    Object.entries(texts).map((file) =>
      [`${folder}/${file[0]}`, file[1]].map((text) =>
        text.replace(/(?<![A-Z]_)NAME/g, name).replace("VALUE", value),
      ),
    );
  const files = Object.fromEntries([...side("old", oldName, from), ...side("new", newName, to)]);
  return (
    await milvuscOn(createMemoryHost({ files }), ["diff", "old", "new", "--fail-on", "unchecked"])
  ).exit;
}

test.each(Object.entries(repositories))("another bucket in %s", async (_, filesFor) => {
  for (const name of names)
    expect(await exitOf(filesFor("minio.bucketName"), [name, name], ["a", "b"]), name).toBe(1);
});

test.each(names)("an environment variable %s that a folder uses", async (name) => {
  const text = workload
    .replace("env:", "env:\n            - {name: NAME, value: VALUE}")
    .replace("/etcd}", "/$(NAME)}");
  const upper = name.toUpperCase();
  expect(await exitOf({ "db.yaml.j2": text }, [upper, upper], ["a", "b"])).toBe(1);
});
