import {
  longestStatefulName,
  reservedPrefix,
  unquotedTexts,
} from "../../../catalog/charts/traps.ts";
import { parseQuantity } from "../../../ir/quantity.ts";
import { isQuoted, type Section } from "../../../view/kubernetes/section.ts";
import { isEmpty } from "../../../view/kubernetes/unread-keys.ts";
import { flagAt, get } from "../../../view/node.ts";
import { storeOf } from "../../../view/view.ts";
import { values } from "../../rules/yaml-examples.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { quoteHelp } from "../view-queries.ts";
import {
  type Found,
  isAboutData,
  isChanged,
  messages,
  reportTraps,
  setting,
  stores,
  type Trap,
} from "./traps.ts";

const refused = "Kubernetes will reject the object that is generated from this value.";
const unreadable =
  "Milvus will read a different value, or will fail to read its configuration and exit.";

const unquoted = new RegExp(
  `^(?:${unquotedTexts.map(([section, keys]) => `${section}(?:\\.sasl)?\\.(?:${keys.join("|")})`).join("|")})$`,
);

function isUsed({ scope, path: [section = ""] }: Found): boolean {
  return scope.isOn(section, "enabled");
}

/** The sections of the stores are scopes of their own, if they are deployed. */
function isStore([section = ""]: readonly string[]): boolean {
  return stores.some((name) => section.startsWith(name));
}

/** A key whose default shows that the value above it is a map. */
function keyBelow(own: Section): string | undefined {
  return ["enabled", "type", "repository", "pullPolicy"].find(
    (key) => own.defaults(key) !== undefined,
  );
}

/** Whether the value is in a map of strings that the chart prints as it is. */
function isInTextMap({ path, scope, view }: Found): boolean {
  const [map = "", sections] = [path.at(-2), path.slice(0, -2)];
  const isOfStore = view.workloads.some(({ values }) => values === scope);
  // Each role is a scope of its own, but the processes of a store are not.
  const isProcess =
    isOfStore && /^(?:zookeeper|bookkeeper|broker|proxy|autorecovery)$/.test(path[0] ?? "");
  const object = sections.slice(isProcess ? 1 : 0).join(".");
  return (
    /^(?:nodeSelector|configData|(?:pod|common)?(?:labels|annotations))$/i.test(map) &&
    /^(?:|service|ingress|serviceAccount|persistence(?:\.persistentVolumeClaim)?)$/.test(object) &&
    (sections.length === 0 || scope.take(...sections, "enabled")?.value !== false)
  );
}

const traps: readonly Trap[] = [
  {
    in: ["chart"],
    at: /^(?!\w+\.(?:\w+\.)*(?:configData|\*))(?:\w+\.)+(?:enabled|create)$/,
    when: ({ node }) => isQuoted(node) && flagAt(node) === false,
    says: "is a string, and Helm treats any non-empty string as true",
    help: "Use `false` without quotes.",
    why: "The chart will deploy the thing that you meant to turn off.",
    isHarmless: true,
    movesData: isAboutData,
  },
  {
    in: ["chart", ...stores],
    at: /^[\w.]+$/,
    // Subcharts take a map for many keys whose default is an empty text.
    when: ({ node, own, path, view, scope }) =>
      typeof node.value === "object" &&
      !isEmpty(node) &&
      own.defaults() !== undefined &&
      (scope === view.values
        ? !isStore(path)
        : own.defaults() !== "" && !/^(?:monitoring|extra)/.test(path[0] ?? "")),
    says: ({ node }) => `must be a single value, not a ${node.items ? "list" : "map"}`,
    help: ({ own }) =>
      `Use a single value${own.defaults() === "" ? "" : `, such as \`${own.defaults()}\``}.`,
    why: "The chart's template will treat it as true, or print it as `map[…]` or `[…]`.",
    movesData: isAboutData,
  },
  {
    in: ["chart", "etcd", "kafka"],
    at: /^(?:attu\.)?ingress\.(?:rules|tls)$|^image\.(?:all\.)?pullSecrets$|^persistence\.accessModes$/,
    when: ({ node }) => !node.items && !isEmpty(node),
    says: "must be a list",
    help: "Start each entry with `- `.",
    why: "Helm will fail to render the chart, or Kubernetes will reject the result.",
  },
  {
    in: ["chart"],
    at: /^(?:(?:image\.all|attu\.image)\.pullSecrets|attu\.ingress\.hosts)\.\*$/,
    when: ({ node }) => node.fields,
    says: "must be a list of plain names",
    help: "Use `- NAME` for each entry.",
    why: "The chart will print the entry as `map[…]`, which isn't a valid name.",
  },
  {
    in: ["chart"],
    at: /^ingress\.rules\.\*$/,
    when: (found) => isUsed(found) && !get(found.node, "pathType"),
    says: 'has an entry without "pathType"',
    help: "Give each entry `host`, `path` and `pathType`, all at the same level.",
    why: refused,
  },
  {
    in: ["pods", ...stores],
    at: /(?:nodeSelector|[lL]abels|[aA]nnotations|configData)\./,
    when: (found) => /^(?:number|boolean)$/.test(typeof found.node.value) && isInTextMap(found),
    says: "must be a string",
    help: quoteHelp,
    why: refused,
  },
  {
    in: ["pods", "operator", ...stores],
    at: /^(?:(?:log\.)?persistence(?:\.persistentVolumeClaim)?|\w+\.volumes\.\w+)\.size$|Claim\.spec\..*\.storage$/,
    when: ({ text }) => !isQuantity(text),
    says: "isn't a valid size",
    help: "Use a size such as `20Gi`.",
    why: refused,
  },
  {
    in: ["pods", ...stores],
    at: /^(?:persistence(?:\.persistentVolumeClaim)?\.size|resources\.limits\.memory)$/,
    when: ({ text }) => /^\d{1,5}$/.test(text),
    says: "has no unit, so it is a number of bytes",
    help: "Use a size such as `20Gi`.",
    why: "The pod will get almost no space or memory, and won't start.",
  },
  {
    in: ["pods", "minio"],
    at: /^persistence\.(?:persistentVolumeClaim\.)?subPath$/,
    when: ({ text }) => text.startsWith("/"),
    says: "must be a relative path",
    help: "Remove the leading slash.",
    why: refused,
  },
  {
    in: ["pulsar"],
    at: /volumes\.\w+\.storageClass$/,
    when: ({ text }) => text !== "",
    says: "defines a new storage class, so it must be a map",
    help: "To use an existing storage class, set `storageClassName` instead.",
    why: "Helm will fail to render the chart.",
  },
  {
    in: ["chart", "minio"],
    at: /^service\.nodePort$/,
    when: ({ text, above }) =>
      above.value("type")?.text === "NodePort" &&
      Number(text) > 0 &&
      (Number(text) < 30000 || Number(text) > 32767),
    says: "is outside the default node port range, 30000 to 32767",
    help: "Use a port in that range, unless your Kubernetes cluster is configured with a different range.",
    why: refused,
  },
  {
    in: ["chart", ...stores],
    at: /^(?:image\.all|attu\.image|image|images\.\w+)\.repository$/,
    when: ({ text, above }) => /:[^/]+$/.test(text) && (above.defaults("repository") ?? "") !== "",
    says: "includes a tag, and the chart will append another one",
    help: "Move the tag into `tag`.",
    why: "The image name will be invalid, so the pod won't start.",
  },
  {
    in: ["etcd", "kafka"],
    at: /^image\.repository$/,
    when: ({ text, above, scope, view }) =>
      /^[^/]*[.:][^/]*\//.test(text) &&
      (above.take("registry")?.value ?? "docker.io") === "docker.io" &&
      ![scope, view.values].some((one) => one?.value("global", "imageRegistry")),
    says: "includes a registry, and the chart will put docker.io in front of it",
    help: "Move the registry into `registry`.",
    why: "The resulting image doesn't exist, so it can't be pulled.",
  },
  {
    in: ["chart"],
    at: unquoted,
    when: (found) =>
      isUsed(found) &&
      /^(?:[*&@%!`[{,#|>]|[-?] |0\d+$)|: | #|:$/.test(found.text) &&
      !found.text.includes("{{"),
    says: "needs quotes in YAML, but the chart writes it without them",
    help: "Use a value that starts with a letter and only contains letters, digits and `-_./+=`.",
    why: unreadable,
  },
  {
    in: ["chart"],
    at: /^(?:minio|externalS3)\.(?:access|secret)Key$/,
    when: (found) => isUsed(found) && /^\$\{\w+\}$|^\$\(\w+\)$/.test(found.text),
    says: "refers to a variable, which neither Helm nor Milvus will expand",
    help:
      "Unless your own script replaces it, set MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY " +
      "in `extraEnv` instead.",
    why: "Milvus will use the literal text as its credential.",
  },
  {
    in: ["minio"],
    at: /^(?:access|secret)Key$/,
    when: ({ node, view }) => view.chart && typeof node.value === "number" && node.value >= 1e6,
    says: "is a number, which Helm will write in scientific notation, such as 1.2e+07",
    help: quoteHelp,
    why: "MinIO will get that notation while Milvus gets the number, so authentication will fail.",
  },
  {
    in: ["chart"],
    at: /^extraConfigFiles\.user\.yaml$/,
    when: ({ unread, node, text }) =>
      (/^\s*[^#\s]/m.test(text) && !/^[^#]*:/m.test(text)) ||
      unread.some(({ at, cause }) => cause?.kind === "file" && at === node.keyAt),
    says: "doesn't contain a valid YAML map",
    help: "Check the indentation and quotes in this text.",
    why: "Milvus won't be able to read its configuration.",
  },
  {
    in: ["chart", "operator"],
    at: /^(?:externalS3\.host|dependencies\.storage\.endpoint)$/,
    // A variable may replace the address.
    when: (found) =>
      setting(found, "minio.cloudProvider") === "azure" &&
      [found.text, setting(found, "minio.address") || found.text].every((one) =>
        /\bblob\./.test(one),
      ),
    says: 'contains "blob.", but for Azure, Milvus adds that and the account name itself',
    help: "Use only the suffix, such as `core.windows.net`.",
    why: "Milvus will try to connect to a host name that doesn't exist.",
  },
  {
    in: ["chart", "operator"],
    at: /^(?:externalEtcd|dependencies\.etcd)\.endpoints\.\*$/,
    when: ({ text, view }) =>
      storeOf(view, "metadata")?.placement === "external" && /^[\w.-]+$|:2380$/.test(text),
    says: "has an address that doesn't use etcd's client port",
    help: "Use the form HOST:2379.",
    why: "Milvus won't be able to connect to etcd, and will exit.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.etcd\.endpoints\.\*$/,
    when: ({ text }) => text.startsWith("["),
    says: "has an IPv6 address, which the operator writes into YAML without quotes",
    help: "Use a host name.",
    why: "The operator will fail to write the Milvus configuration, and won't deploy Milvus.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.pulsar\.endpoint(?:s\.\*)?$/,
    when: ({ text, scope }) =>
      scope.isOn("dependencies", "pulsar", "external") &&
      text !== "" &&
      !/^[^/]+:\d+$|\$/.test(text),
    says: "isn't in the form HOST:PORT",
    help: "Give the host and port without a scheme, such as `pulsar:6650`.",
    why: "The operator will treat the whole value as the host name, and use port 80.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:etcd|pulsar)\.inCluster\.chartVersion$/,
    when: ({ text }) => !/^(?:|etcd-v[68]|pulsar-v[23])$/.test(text),
    says: "isn't a chart version that the operator knows",
    help: "Use `etcd-v6` or `etcd-v8` for etcd, and `pulsar-v2` or `pulsar-v3` for Pulsar.",
    why: "The operator will install etcd-v8 or pulsar-v2 instead.",
  },
  {
    in: ["operator"],
    at: /^components\.rollingMode$/,
    when: ({ text }) => !/^[023]$/.test(text),
    says: "must be 2 or 3",
    help: "Remove this value to use the default.",
    why: "The operator's webhook will reject the resource.",
  },
  {
    in: ["chart", ...stores],
    at: /^[\w.]+$/,
    when: ({ node, own, path, scope, view }) =>
      typeof node.value !== "object" &&
      node.value !== "" &&
      !(scope === view.values && isStore(path)) &&
      own.defaults() === undefined &&
      keyBelow(own),
    says: "must be a map",
    help: ({ own }) => `Put keys under it, such as \`${keyBelow(own)}\`.`,
    why: "Helm will fail to render the chart.",
    movesData: isAboutData,
  },
  {
    in: ["chart"],
    at: /^livenessProbe\.successThreshold$/,
    when: (found) => isUsed(found) && isChanged(found),
    says: "must be 1",
    help: "Remove this value.",
    why: refused,
  },
  {
    in: ["operator"],
    at: /^config\.minio\.use(?:SSL|IAM)$/,
    when: ({ node }) => isQuoted(node) && flagAt(node),
    says: "is a string, which the operator treats as false",
    help: "Use `true` without quotes.",
    why: "The operator's health check of the store will fail, so it will never deploy Milvus.",
  },
  {
    in: ["operator"],
    at: /^components\.(?:\w+\.)?image$/,
    when: ({ text }) => /^v?\d+\.\d+[^:/]*$/.test(text),
    says: "is only a tag, not a full image name",
    help: ({ text }) => `Use \`milvusdb/milvus:${text}\`.`,
    why: "The resulting image doesn't exist, so it can't be pulled.",
  },
];

function isQuantity(text: string): boolean {
  return parseQuantity(text) !== undefined || /^$|\$|\{\{/.test(text);
}

/** The name of the release or resource starts the names of all Services and StatefulSets. */
function checkName({ view, report }: ViewContext<typeof messages>): void {
  const { text = "", at, kind } = view.place.release ?? {};
  // `invalid-field` reports what is no name at all.
  if (view.values === undefined || kind !== "known" || at === undefined || /[^a-z\d.-]/.test(text))
    return;
  const queue = view.workloads.find(({ product }) => product === "pulsar");
  const longest = `${text}-${queue ? `${queue.name}-zookeeper` : "etcd"}`;
  const problems: readonly (readonly [boolean, string])[] = [
    [
      !/^[a-z][a-z\d-]*$/.test(text),
      "can't be the release name, because Service names can't start with it",
    ],
    [
      text.startsWith(reservedPrefix),
      "can't be the release name, because every pod would get environment variables that Milvus and MinIO " +
        "mistake for settings",
    ],
    [
      longest.length > longestStatefulName && view.workloads.some((one) => one.values),
      `is too long for a release name, given the StatefulSet name ${longest}`,
    ],
  ];
  const [, problem] = problems.find(([applies]) => applies) ?? [];
  const help = `Use a short name with only a-z, 0-9 and hyphens that doesn't start with "${reservedPrefix}".`;
  if (problem) report("found", { at, params: { key: text, problem }, help });
}

export const malformedValue = defineFileRule({
  code: "malformed-value",
  severity: "warning",
  harm: "start",
  isLocal: true,
  summary: "a Helm value or a Milvus Operator field has the wrong format",
  why: "The Helm chart and the operator don't validate values, so you'll only notice the mistake when pods fail.",
  help: "Correct the value.",
  source:
    "zilliztech/milvus-helm charts/milvus/templates, #95; zilliztech/milvus-operator pkg/controllers",
  messages,
  examples: {
    wrong: values('pulsarv3: { enabled: "false" }', "minio: { mode: standalone }"),
    right: values(
      "pulsarv3: { enabled: false }",
      "woodpecker: { enabled: true }",
      "minio: { mode: standalone }",
    ),
  },
  check(context) {
    reportTraps(traps, context);
    checkName(context);
  },
});
