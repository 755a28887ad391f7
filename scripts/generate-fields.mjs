/**
 * Writes a table of fields in src/catalog/generated/ from the JSON schema of the program that reads them:
 *
 *     node scripts/generate-fields.mjs compose PATH/docker-compose
 *     node scripts/generate-fields.mjs kubernetes KUBECONFIG
 *
 * Use the newest releases that .ci/install-tools names. test/oracles/check/ compares the tables with those.
 * update-catalog.mjs writes the operator's table.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parse } from "yaml";

const last = (reference) => reference.split(/[./]/).at(-1);
const capital = (word) => word.replace(/(?:^|_)(.)/g, (_, letter) => letter.toUpperCase());

/** JSON with one line for each field. `known` gives the types of a schema that is not to be followed, if there are any. */
function tableOf(roots, definitions, { known, isClosed }) {
  const names = new Map();
  const typesOf = (schema, name, key) => {
    const types = known(schema, key);
    if (types) return types;
    if (schema.$ref)
      return typesOf(definitions[schema.$ref.split("/").at(-1)], capital(last(schema.$ref)));
    const choices = schema.oneOf ?? schema.anyOf ?? schema.allOf;
    if (choices) return choices.flatMap((one) => typesOf(one, name));
    if (schema.enum) return schema.enum.filter(Boolean).map((word) => `=${word}`);
    return [schema.type ?? "any"].flat().flatMap((type) => {
      if (type === "array") return typesOf(schema.items, name).map((one) => `[]${one}`);
      if (type === "object") return mapOf(schema, name);
      return type !== "string" ? type : schema.format === "byte" ? "base64" : "text";
    });
  };
  const mapOf = (schema, name) => {
    const { properties, required = [], patternProperties = {}, additionalProperties } = schema;
    if (properties === undefined || !isClosed(schema)) {
      const values = properties
        ? {}
        : (Object.values(patternProperties)[0] ?? additionalProperties);
      return typesOf(values ?? {}, name).map((one) => `{}${one}`);
    }
    const fields = Object.keys(properties)
      .sort()
      .map((key) => {
        const types = typesOf(properties[key], name + capital(key), key);
        const field = required.includes(key) ? { types, isRequired: true } : { types };
        return `    "${key}": ${JSON.stringify(field)}`;
      })
      .join(",\n");
    // Types with a definition keep their name. Of equal ones without, the first names all.
    const id = definitions && isDefinition(schema) ? `${name} ${fields}` : fields;
    if (!names.has(id)) names.set(id, [name, fields]);
    return [names.get(id)[0]];
  };
  const isDefinition = (schema) => Object.values(definitions).includes(schema);
  for (const [name, schema] of Object.entries(roots)) typesOf(schema, name);
  const types = [...names.values()].map(([name, fields]) => `  "${name}": {\n${fields}\n  }`);
  return `{\n${types.sort().join(",\n")}\n}\n`;
}

/** The schema is a part of the program. */
export function composeTable(program) {
  const bytes = readFileSync(program);
  const title = bytes.indexOf('"Compose Specification"');
  const text = bytes.subarray(
    bytes.lastIndexOf('{\n  "$schema"', title),
    bytes.indexOf("\n}", title) + 2,
  );
  const schema = JSON.parse(text);
  const definitions = Object.fromEntries(
    Object.entries(schema.$defs).map(([name, type]) => [name, withParts(type, schema.$defs)]),
  );
  return tableOf({ File: schema }, definitions, {
    // The fields of these two change from release to release.
    known: (_, key) => ({ jobs: ["{}any"], pre_start: ["[]{}any"] })[key],
    isClosed: ({ additionalProperties, unevaluatedProperties }) =>
      (additionalProperties ?? unevaluatedProperties) === false,
  });
}

/** Returns the type with the fields of those that it includes, as a service has those of a container. */
function withParts({ allOf, ...type }, definitions) {
  if (allOf === undefined) return type;

  const parts = [...allOf.map(({ $ref }) => definitions[last($ref)]), type];
  const properties = Object.assign({}, ...parts.map((part) => part.properties));
  return { type: "object", ...type, properties };
}

const kinds = {
  "api/v1": "ConfigMap Namespace PersistentVolume PersistentVolumeClaim Pod Secret Service",
  "apis/apps/v1": "Deployment StatefulSet",
  "apis/batch/v1": "Job",
  "apis/networking.k8s.io/v1": "Ingress NetworkPolicy",
  "apis/autoscaling/v2": "HorizontalPodAutoscaler",
  "apis/policy/v1": "PodDisruptionBudget",
};

/** What the server writes, and what people seldom do: volume plugins that CSI drivers have replaced. */
const unfollowed =
  /Status$|^(?:ManagedFieldsEntry|EphemeralContainer|Windows\w+|VolumeProjection|PodFailurePolicy|SuccessPolicy)$|^(?!(?:ConfigMap|Secret|HostPath|EmptyDir|PersistentVolumeClaim|NFS|Local)VolumeSource)\w+VolumeSource$/;

/** `get` returns the answer of an API server for a path. */
export function kubernetesTable(get) {
  const schemasOf = (group) => JSON.parse(get(`/openapi/v3/${group}`)).components.schemas;
  const definitions = Object.assign({}, ...Object.keys(kinds).map(schemasOf));
  const roots = Object.values(kinds)
    .flatMap((names) => names.split(" "))
    .map((kind) => [kind, Object.entries(definitions).find(([name]) => last(name) === kind)[1]]);
  return tableOf(Object.fromEntries(roots), definitions, {
    known: ({ $ref = "" }, key) => {
      if (key === "stopSignal") return ["text"];
      return last($ref) === "Quantity" ? ["quantity"] : unfollowed.test(last($ref)) && ["{}any"];
    },
    isClosed: () => true,
  });
}

/** The operator's definition has copies of these types of Kubernetes. */
const copied = {
  affinity: "Affinity",
  env: "[]EnvVar",
  extraEnv: "[]EnvVar",
  imagePullSecrets: "[]LocalObjectReference",
  metadata: "ObjectMeta",
  resources: "ResourceRequirements",
  rollingUpdate: "RollingUpdateDeployment",
  status: "{}any",
  tolerations: "[]Toleration",
  toolResources: "ResourceRequirements",
  topologySpreadConstraints: "[]TopologySpreadConstraint",
  volumeMounts: "[]VolumeMount",
};

export function operatorTable(text) {
  const definition = parse(text);
  const { schema } = definition.spec.versions.find(({ name }) => name === "v1beta1");
  return tableOf({ Milvus: schema.openAPIV3Schema }, undefined, {
    known: (_, key) => copied[key] && [copied[key]],
    isClosed: (one) => !one["x-kubernetes-preserve-unknown-fields"],
  });
}

export const fileOf = (name) =>
  fileURLToPath(new URL(`../src/catalog/generated/${name}-fields.json`, import.meta.url));

const tables = {
  compose: composeTable,
  kubernetes: (kubeconfig) =>
    kubernetesTable((path) =>
      execFileSync("kubectl", ["--kubeconfig", kubeconfig, "get", "--raw", path], {
        maxBuffer: Infinity,
      }),
    ),
};

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [name, source] = process.argv.slice(2);
  if (Object.hasOwn(tables, name) && source) writeFileSync(fileOf(name), tables[name](source));
  else {
    process.stderr.write("usage: node scripts/generate-fields.mjs compose|kubernetes FILE\n");
    process.exitCode = 2;
  }
}
