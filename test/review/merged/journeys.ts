/** Generated values are imported and then edited, as their owner would: also by following each `help:`. */
import * as fc from "fast-check";
import { parse } from "yaml";
import { textOfSpan } from "../../../src/base/text/source.ts";
import { build, importDeployment } from "../../../src/index.ts";
import { dependencyOf } from "../../../src/ir/queries.ts";
import { valueEntries } from "../../../src/ir/value-keys.ts";
import { generatedValues } from "../import/generated-values.ts";

export const place = { release: "shop", namespace: "search", chart: "5.0.19" };

const inCluster = (statement) => (text) => text.replace(/^ {2}target helm/m, `  ${statement}\n$&`);
const inTarget = (setting) => (text) => text.replace(/^ {4}out .*/m, `$&\n    ${setting}`);
const withAuthorization = (statement) => (text) =>
  inCluster(statement)(text.replace(/^ {2}authorization (?:.*\{\n[^}]*\}|.*)\n/m, ""));
const clientOf = (text) => (/^cluster \S+ standalone/m.test(text) ? "standalone" : "proxy");
/** A later `set` replaces an earlier one, as its owner would edit that line. */
const own = (key, value) => (text) =>
  text.includes(`set "${key}"`) ? text : inTarget(`set "${key}" ${value}`)(text);
const variable = (name, value) => (text) =>
  own(`${clientOf(text)}.extraEnv`, `"[{name: ${name}, value: '${value}'}]"`)(text);
const login = "COMMON_SECURITY_AUTHORIZATIONENABLED";

const edits = {
  "turn on authorization": withAuthorization("authorization on"),
  "turn off authorization": withAuthorization("authorization off"),
  "move the root password to a Secret": (text) =>
    withAuthorization('authorization on { root secret "root" }')(text).replace(
      / "extraConfigFiles\[user\.yaml\][^"]*"(?=(?: "[^"]*")*\n)(?<=passwords .*)/,
      "",
    ),
  "omit the variable of authorization": (text) =>
    inTarget(`omit "${clientOf(text)}.extraEnv.${login}" "true"`)(
      withAuthorization("authorization on")(text),
    ),
  "add a key": inCluster("config { proxy.maxFieldNum 128 }"),
  "name another root path": inCluster("config { etcd.rootPath other }"),
  "name another patch": (text) => text.replace(/milvus 2\.6\.\d+/, "milvus 2.6.20"),
  "drop the chart's defaults": (text) => text.replace(/^ +defaults chart\n/m, ""),
  "drop an omit": (text) => text.replace(/^ +omit .*\n/m, ""),
  "drop user.yaml": (text) => text.replace(/^ +set "extraConfigFiles.*(?:\n +".*)*\n/m, ""),
  "turn authorization on in a variable": variable(login, "true"),
  "turn authorization off in a variable": variable(login, "false"),
  "set a bucket in a variable": variable("MINIO_BUCKETNAME", "other"),
  "set another tag": own("image.all.tag", "v2.6.10"),
  "set another bucket": own("minio.bucketName", "other"),
  "set another root path": own("externalS3.rootPath", "other"),
  "turn Kafka on": own("kafka.enabled", "true"),
  "set another queue": own("standalone.messageQueue", "pulsar"),
};

export const journeys = fc.record({
  values: generatedValues("pulsarv3"),
  steps: fc.array(fc.constantFrom(...Object.keys(edits)), { minLength: 2, maxLength: 3 }),
});

export async function imported(values) {
  return (await importDeployment([{ name: "values.yaml", text: values }], place)).program;
}

/** The programs that result from each way that the help of a diagnostic offers. */
function followed(text, { help = "", primary }) {
  const statement = textOfSpan(primary);
  const without = text.slice(0, primary.start) + text.slice(primary.end);
  const isRemovable = /^(?:omit|set) /.test(statement) && /[Rr]emove (?:it|this)/.test(help);

  const written = [...help.matchAll(/\b(?:write|add|use|set) `([^`]+)`/gi)].flatMap(([, words]) => {
    if (words.startsWith("omit ")) return inTarget(words)(text);
    if (words.startsWith("authorization ")) return withAuthorization(words)(text);
    return words.startsWith("milvus ") ? text.replace(/milvus \d\S+/, words) : [];
  });
  return [...(isRemovable ? [without] : []), ...written];
}

/** Each program on the journey that builds, with its values. `refusals` counts the others. */
export async function travel({ values, steps }) {
  const stops = [];
  let refusals = 0;

  /** Returns a program that builds, if this one or a help leads to one. */
  async function visit(text, helpsLeft) {
    const { files, diagnostics, resolved } = await build([{ name: "cluster.mvs", text }], {
      targets: ["helm"],
    });
    const error = diagnostics.find(({ severity }) => severity === "error");
    if (error === undefined) {
      stops.push({ text, output: files[0].text, deployment: resolved[0].deployment });
      return text;
    }

    refusals += 1;
    let way: string | undefined;
    for (const next of helpsLeft > 0 ? followed(text, error) : [])
      way = (await visit(next, helpsLeft - 1)) ?? way;
    return way;
  }

  const start = await imported(values);
  if (start === undefined) return { stops, refusals, isBuilt: undefined };
  let text = await visit(start, 0);
  const isBuilt = text !== undefined;
  for (const step of isBuilt ? steps : []) text = (await visit(edits[step](text), 2)) ?? text;
  return { stops, refusals, isBuilt };
}

export function statedFacts(deployment) {
  const { authorization, milvusVersion, dataNames } = deployment;
  return {
    authorization,
    version: milvusVersion,
    queue: dependencyOf(deployment, "queue").product,
    isS3: dependencyOf(deployment, "objects").placement === "external",
    rootPath: dataNames.metadataPrefix,
    bucket: dataNames.bucket,
    objectPath: dataNames.objectPrefix,
  };
}

/** The same facts as Milvus sees them: a variable beats user.yaml, which beats the chart's default.yaml. */
export function runningFacts({ image, variables, files, isStandalone }) {
  const reduced = (name) => name.toLowerCase().replace(/[._]/g, "");
  const settings = new Map([
    ...files
      .flatMap((file) => valueEntries(file))
      .map(([path, value]) => [reduced(path.join("")), value]),
    ...variables.map(({ name, value }) => [reduced(name), value]),
  ]);
  const read = (key, usual = "") => String(settings.get(reduced(key)) ?? usual);
  return {
    authorization: read("common.security.authorizationEnabled") === "true",
    version: image.split(":v").at(-1),
    // The chart writes no type for a queue that it does not deploy. A standalone then takes RocksMQ.
    queue: read("mq.type", isStandalone ? "rocksmq" : ""),
    isS3: read("minio.address").startsWith("s3.example.com"),
    rootPath: read("etcd.rootPath", "by-dev"),
    bucket: read("minio.bucketName"),
    objectPath: read("minio.rootPath"),
  };
}

export const parsed = (text) => parse(text ?? "", { version: "1.1", uniqueKeys: false }) ?? {};

/**
 * What chart 5.0.19 gives to the role that serves clients, without the compiler's reader. It follows
 * templates/config.tpl, and test/oracles/charts/own-values.test.ts holds it against the real chart.
 */
export function modelled(output) {
  const values = parsed(output);
  const isOn = (section, usual = false) => values[section]?.enabled ?? usual;
  const isCluster = isOn("cluster", true);
  const inner = isCluster ? undefined : (values.standalone?.messageQueue ?? "woodpecker");

  const queues = [
    [["rocksmq", "natsmq", "woodpecker"].includes(inner), inner],
    [isOn("externalKafka") || isOn("kafka"), "kafka"],
    [isOn("externalPulsar") || isOn("pulsar"), "pulsar"],
    [isOn("woodpecker"), "woodpecker"],
    [isOn("pulsarv3", true), "pulsar"],
  ];
  const { host, bucketName, rootPath } = isOn("externalS3")
    ? values.externalS3
    : { bucketName: "milvus-bucket", rootPath: "file", ...values.minio };
  const defaults = {
    mq: { type: queues.find(([isChosen]) => isChosen)?.[1] },
    minio: { address: host, bucketName, rootPath },
  };

  return {
    image: `milvus:${values.image?.all?.tag ?? "v2.6.15"}`,
    isStandalone: !isCluster,
    variables: values[isCluster ? "proxy" : "standalone"]?.extraEnv ?? [],
    files: [defaults, parsed(values.extraConfigFiles?.["user.yaml"])],
  };
}
