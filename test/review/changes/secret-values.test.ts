/** A secret under any name appears in no report and in no plan. Known settings keep their values. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { changedFields } from "../../../src/operate/apply/fields.ts";
import { milvusc } from "../../support/command-line.ts";
import { compose, values } from "../repository/support.ts";

type Plant = (name: string, value: string) => string;

const deployment = (container: string, metadata = ""): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: milvus}
spec:
  template:
    metadata: {${metadata}}
    spec:
      containers: [{name: milvus, image: "milvusdb/milvus:v2.6.27", args: [milvus, run, standalone], ${container}}]
`;
const resource = (spec: string): string =>
  `{apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: {name: a}, spec: {${spec}}}`;
const variable: Plant = (name, value) => `[{name: ${name}, value: "${value}"}]`;

const plants: Readonly<Record<string, Plant>> = {
  "a variable of Milvus on Compose": (name, value) =>
    compose.replace("{ETCD_ENDPOINTS", `{${name}: ${value}, ETCD_ENDPOINTS`),
  "a variable of MinIO on Compose": (name, value) =>
    compose.replace("{MINIO_ROOT", `{MINIO_${name}: ${value}, MINIO_ROOT`),
  "a variable in a manifest": (name, value) => deployment(`env: ${variable(name, value)}`),
  "an annotation of a pod": (name, value) => deployment("", `annotations: {${name}: "${value}"}`),
  "a variable in Helm values": (name, value) =>
    `${values}standalone: {extraEnv: ${variable(name, value)}}`,
  "a key of user.yaml in Helm values": (name, value) =>
    `${values}extraConfigFiles: {user.yaml: "plugin: {${name}: ${value}}"}`,
  "a variable of the operator": (name, value) =>
    resource(`components: {env: ${variable(name, value)}}`),
  "a setting of the operator": (name, value) => resource(`config: {plugin: {${name}: ${value}}}`),
  "a variable in a cluster file": (name, value) =>
    `cluster a standalone < milvus 2.6.27; standalone { variables { ${name} "${value}" } } >`,
};

/** Words of real names, among them those that make a field look harmless elsewhere. */
const words = "KEY PAT CREDS PROD COHERE HOOK NAME HOST SIZE PORT LEVEL TYPE image tag user".split(
  " ",
);
const names = fc.oneof(
  fc
    .array(fc.constantFrom(...words), { minLength: 1, maxLength: 3 })
    .map((parts) => parts.join("_")),
  fc.stringMatching(/^X[A-Za-z0-9_]{2,20}$/),
);
const secrets = fc.constantFrom(
  ["Canary7Qold", "Canary8Znew"],
  ["sk-canary-old", "sk-canary-new"],
  ["73914462", "73914485"],
);
const leak = /canary|739144/i;

async function report(plant: Plant, name: string, texts: readonly string[], format: string) {
  const [old, now] = texts.map((text) => plant(name, text));
  const ending = old.startsWith("cluster ") ? "mvs" : "yaml";
  const files = { [`old.${ending}`]: old, [`new.${ending}`]: now };
  return await milvusc(["diff", ...Object.keys(files), "--format", format], { files });
}

test.each(Object.entries(plants))("diff hides %s", async (_, plant) => {
  const property = fc.property(names, secrets, async (name, texts) => {
    for (const format of ["pretty", "json", "markdown"]) {
      const { exit, output, errors } = await report(plant, name, texts, format);
      expect(exit, errors).toBe(0);
      expect(output).toMatch(/outage|restart/);
      expect(output + errors).not.toMatch(leak);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 12 });
});

test("a plan hides a value under any name that the user has chosen", async () => {
  const places = fc.constantFrom<(name: string, value: string) => unknown>(
    (name, value) => ({ environment: { [name]: value } }),
    (name, value) => ({ environment: { USER_YAML: `plugin: {${name}: ${value}}` } }),
    (name, value) => ({ labels: { [name]: value } }),
    (name, value) => ({ command: ["server", `--${name}`, value] }),
    (name, value) => ({ spec: { containers: [{ name: "a", env: [{ name, value }] }] } }),
    (name, value) => ({ metadata: { annotations: { [name]: value } } }),
    (name, value) => ({ data: { [name]: value } }),
    (name, value) => ({ data: { "user.yaml": `plugin: {${name}: ${value}}` } }),
    (name, value) => ({ pulsarv3: { broker: { configData: { [name]: value } } } }),
  );
  const property = fc.property(places, names, secrets, (place, name, [old, now]) => {
    const fields = changedFields(place(name, old), place(name, now));
    expect(fields).toHaveLength(1);
    expect(JSON.stringify(fields)).not.toMatch(leak);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test.each([
  "function.textEmbedding.providers.openai.url",
  "FUNCTION_TEXTEMBEDDING_PROVIDERS_OPENAI_URL",
  "TRACE_JAEGER_URL",
  "ETCD_DISCOVERY",
])(
  "diff hides the address in %s, although the name is known, because its path can be a token",
  async (name) => {
    const addresses = ["old", "new"].map((word) => `https://example.com/v1/canary${word}`);
    const { output } = await report(plants["a variable in a manifest"], name, addresses, "json");
    expect(output).toMatch(/outage|restart/);
    expect(output).not.toMatch(leak);
  },
);

test.each([
  ["LOG_LEVEL", "debug", "warn"],
  ["MILVUS_CONF_PROXY_MAXNAMELENGTH", "255", "300"],
  ["GOMEMLIMIT", "4GiB", "6GiB"],
  ["ANY_SWITCH", "false", "true"],
])("diff shows the values of %s", async (name, old, now) => {
  const plant = plants["a variable in a manifest"];
  const { output } = await report(plant, name, [old, now], "json");
  expect(output).toContain(`${old} -> ${now}`);
});
