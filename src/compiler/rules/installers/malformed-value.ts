import { longestStatefulName, reservedPrefix, unquotedTexts } from "../../catalog/charts/traps.ts";
import { parseQuantity } from "../../model/quantity.ts";
import { isQuoted, type Section } from "../../read/kubernetes/section.ts";
import { isEmpty } from "../../read/kubernetes/unread-keys.ts";
import { flagAt, get } from "../../read/node.ts";
import { storeOf } from "../../read/view.ts";
import { defineFileRule } from "../rule.ts";
import { quoteHelp } from "../view-queries.ts";
import type { ViewContext } from "../yaml.ts";
import { values } from "../yaml-examples.ts";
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

const refused = "Kubernetes refuses the object that is made from this value.";
const unreadable = "Milvus gets another value, or cannot read its configuration and exits.";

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
    says: "is a string, and Helm takes any non-empty string as true",
    help: "Write `false` without quotes.",
    why: "The chart deploys what the file wants to turn off.",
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
      `Write one value${own.defaults() === "" ? "" : `, such as \`${own.defaults()}\``}.`,
    why: "The template takes it as a switch that is on, or prints it as `map[…]` or `[…]`.",
    movesData: isAboutData,
  },
  {
    in: ["chart", "etcd", "kafka"],
    at: /^(?:attu\.)?ingress\.(?:rules|tls)$|^image\.(?:all\.)?pullSecrets$|^persistence\.accessModes$/,
    when: ({ node }) => !node.items && !isEmpty(node),
    says: "must be a list",
    help: "Start each entry with `- `.",
    why: "Helm fails to render the chart, or Kubernetes refuses the result.",
  },
  {
    in: ["chart"],
    at: /^(?:(?:image\.all|attu\.image)\.pullSecrets|attu\.ingress\.hosts)\.\*$/,
    when: ({ node }) => node.fields,
    says: "must list plain names",
    help: "Write `- NAME` for each entry.",
    why: "The chart prints the entry as `map[…]`, which names nothing.",
  },
  {
    in: ["chart"],
    at: /^ingress\.rules\.\*$/,
    when: (found) => isUsed(found) && !get(found.node, "pathType"),
    says: 'has an entry without "pathType"',
    help: "Give each entry `host`, `path` and `pathType`, side by side.",
    why: refused,
  },
  {
    in: ["pods", ...stores],
    at: /(?:nodeSelector|[lL]abels|[aA]nnotations|configData)\./,
    when: (found) => /^(?:number|boolean)$/.test(typeof found.node.value) && isInTextMap(found),
    says: "must be text",
    help: quoteHelp,
    why: refused,
  },
  {
    in: ["pods", "operator", ...stores],
    at: /^(?:(?:log\.)?persistence(?:\.persistentVolumeClaim)?|\w+\.volumes\.\w+)\.size$|Claim\.spec\..*\.storage$/,
    when: ({ text }) => !isQuantity(text),
    says: "is not a size",
    help: "Write sizes as `20Gi`.",
    why: refused,
  },
  {
    in: ["pods", ...stores],
    at: /^(?:persistence(?:\.persistentVolumeClaim)?\.size|resources\.limits\.memory)$/,
    when: ({ text }) => /^\d{1,5}$/.test(text),
    says: "has no unit, so it counts bytes",
    help: "Write sizes as `20Gi`.",
    why: "The pod gets almost nothing, and does not start.",
  },
  {
    in: ["pods", "minio"],
    at: /^persistence\.(?:persistentVolumeClaim\.)?subPath$/,
    when: ({ text }) => text.startsWith("/"),
    says: "must be a relative path",
    help: "Remove the first slash.",
    why: refused,
  },
  {
    in: ["pulsar"],
    at: /volumes\.\w+\.storageClass$/,
    when: ({ text }) => text !== "",
    says: "describes a new storage class, and must be a map",
    help: "Write `storageClassName` to use a class that exists.",
    why: "Helm fails to render the chart.",
  },
  {
    in: ["chart", "minio"],
    at: /^service\.nodePort$/,
    when: ({ text, above }) =>
      above.value("type")?.text === "NodePort" &&
      Number(text) > 0 &&
      (Number(text) < 30000 || Number(text) > 32767),
    says: "is outside the range of node ports, 30000 to 32767",
    help: "Use a port of that range, unless the Kubernetes cluster has another range.",
    why: refused,
  },
  {
    in: ["chart", ...stores],
    at: /^(?:image\.all|attu\.image|image|images\.\w+)\.repository$/,
    when: ({ text, above }) => /:[^/]+$/.test(text) && (above.defaults("repository") ?? "") !== "",
    says: "has a tag, and the chart adds another one",
    help: "Write the tag as `tag`.",
    why: "The name of the image is invalid, so the pod does not start.",
  },
  {
    in: ["etcd", "kafka"],
    at: /^image\.repository$/,
    when: ({ text, above, scope, view }) =>
      /^[^/]*[.:][^/]*\//.test(text) &&
      (above.take("registry")?.value ?? "docker.io") === "docker.io" &&
      ![scope, view.values].some((one) => one?.value("global", "imageRegistry")),
    says: "has a registry, and the chart puts docker.io before it",
    help: "Write the registry as `registry`.",
    why: "No such image can be pulled.",
  },
  {
    in: ["chart"],
    at: unquoted,
    when: (found) =>
      isUsed(found) &&
      /^(?:[*&@%!`[{,#|>]|[-?] |0\d+$)|: | #|:$/.test(found.text) &&
      !found.text.includes("{{"),
    says: "changes its meaning in YAML, and the chart writes it without quotes",
    help: "Use a value of letters, digits and `-_./+=` that starts with a letter.",
    why: unreadable,
  },
  {
    in: ["chart"],
    at: /^(?:minio|externalS3)\.(?:access|secret)Key$/,
    when: (found) => isUsed(found) && /^\$\{\w+\}$|^\$\(\w+\)$/.test(found.text),
    says: "names a variable, which neither Helm nor Milvus fills in",
    help: "Unless a script replaces it, set MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY in `extraEnv`.",
    why: "Milvus logs in with this very text.",
  },
  {
    in: ["minio"],
    at: /^(?:access|secret)Key$/,
    when: ({ node, view }) => view.chart && typeof node.value === "number" && node.value >= 1e6,
    says: "is a number, which Helm writes as 1.2e+07",
    help: quoteHelp,
    why: "MinIO takes that text, and Milvus the number, so authentication fails.",
  },
  {
    in: ["chart"],
    at: /^extraConfigFiles\.user\.yaml$/,
    when: ({ unread, node, text }) =>
      (/^\s*[^#\s]/m.test(text) && !/^[^#]*:/m.test(text)) ||
      unread.some(({ at, cause }) => cause?.kind === "file" && at === node.keyAt),
    says: "is not a valid map in YAML",
    help: "Check the indentation and the quotes of the text.",
    why: "Milvus cannot read its configuration.",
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
    says: 'has "blob.", which Milvus adds itself for Azure, with the account',
    help: "Write only the suffix, such as `core.windows.net`.",
    why: "Milvus connects to a name that does not exist.",
  },
  {
    in: ["chart", "operator"],
    at: /^(?:externalEtcd|dependencies\.etcd)\.endpoints\.\*$/,
    when: ({ text, view }) =>
      storeOf(view, "metadata")?.placement === "external" && /^[\w.-]+$|:2380$/.test(text),
    says: "has an address without etcd's client port",
    help: "Write HOST:2379.",
    why: "Milvus cannot connect to etcd, and exits.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.etcd\.endpoints\.\*$/,
    when: ({ text }) => text.startsWith("["),
    says: "has an IPv6 address, which the operator writes into YAML without quotes",
    help: "Use a host name.",
    why: "The operator fails to write Milvus' configuration, and deploys no Milvus.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.pulsar\.endpoint$/,
    when: ({ text, above }) =>
      above.isOn("external") && text !== "" && !/^[^/]+:\d+$|\$/.test(text),
    says: "is not HOST:PORT",
    help: "Write host and port without a scheme, such as `pulsar:6650`.",
    why: "The operator takes the whole text as the host, and assumes port 80.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:etcd|pulsar)\.inCluster\.chartVersion$/,
    when: ({ text }) => !/^(?:|etcd-v[68]|pulsar-v[23])$/.test(text),
    says: "names no chart of the operator",
    help: "Write `etcd-v6` or `etcd-v8`, `pulsar-v2` or `pulsar-v3`.",
    why: "The operator installs etcd-v8 or pulsar-v2 instead.",
  },
  {
    in: ["operator"],
    at: /^components\.rollingMode$/,
    when: ({ text }) => !/^[023]$/.test(text),
    says: "must be 2 or 3",
    help: "Remove it to get the default.",
    why: "The operator's webhook refuses the resource.",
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
    help: ({ own }) => `Write keys below it, such as \`${keyBelow(own)}\`.`,
    why: "Helm fails to render the chart.",
    movesData: isAboutData,
  },
  {
    in: ["chart"],
    at: /^livenessProbe\.successThreshold$/,
    when: (found) => isUsed(found) && isChanged(found),
    says: "must be 1",
    help: "Remove it.",
    why: refused,
  },
  {
    in: ["operator"],
    at: /^config\.minio\.use(?:SSL|IAM)$/,
    when: ({ node }) => isQuoted(node) && flagAt(node),
    says: "is a string, which the operator takes as false",
    help: "Write `true` without quotes.",
    why: "The operator's own test of the store fails, so it never deploys Milvus.",
  },
  {
    in: ["operator"],
    at: /^components\.(?:\w+\.)?image$/,
    when: ({ text }) => /^v?\d+\.\d+[^:/]*$/.test(text),
    says: "is only a tag",
    help: ({ text }) => `Write \`milvusdb/milvus:${text}\`.`,
    why: "No such image can be pulled.",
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
    [!/^[a-z][a-z\d-]*$/.test(text), "cannot start the name of a Service"],
    [
      text.startsWith(reservedPrefix),
      "gives all pods variables that Milvus and MinIO read as their settings",
    ],
    [
      longest.length > longestStatefulName && view.workloads.some((one) => one.values),
      `is too long for the StatefulSet ${longest}`,
    ],
  ];
  const [, problem] = problems.find(([applies]) => applies) ?? [];
  const help = `Use a short name of a-z, 0-9 and hyphens that does not start with "${reservedPrefix}".`;
  if (problem) report("found", { at, params: { key: text, problem }, help });
}

export const malformedValue = defineFileRule({
  code: "malformed-value",
  severity: "warning",
  harm: "start",
  isLocal: true,
  summary:
    "a Helm value or a field of the operator's resource has a form that its reader does not take",
  why: "The chart or the operator checks no values, so the mistake shows only when the pods fail.",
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
