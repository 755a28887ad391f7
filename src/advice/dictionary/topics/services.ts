/** The words for what stands beside Milvus: existing stores, monitors, the web UI and backups. */
import { isUndeployable, roleNames } from "../../../catalog/products.ts";
import { zeroReplicas } from "../../../compiler/bind/hints.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Answer } from "../advice.ts";
import { asValue } from "../term.ts";
import { answerPorts } from "./access.ts";
import { type Clause, findBlock, findValueAfter, isStore, shapes, type Topic } from "./topic.ts";

const externalWords = "external existing managed endpoints address url host brokers bucket region";

export const serviceTopics: readonly Topic[] = [
  { words: externalWords, takes: `${externalWords} port`, answer: answerExternal },
  {
    words: "monitor monitoring observability",
    takesComponents: true,
    answer: ({ values }) =>
      values.every((value) => /^(?:prometheus|grafana|alertmanager|true|enabled)$/.test(value))
        ? {
            paths: [["monitor"]],
            notes: [
              "On Compose, this sets up Prometheus and Grafana, with a dashboard and alerts. On Kubernetes, " +
                "it generates objects for the Prometheus Operator, which you install yourself.",
            ],
          }
        : undefined,
  },
  { words: "disable", answer: answerDisable },
  {
    words: "compose docker helm k8s kubernetes operator",
    answer: ({ values }) =>
      values.length > 0
        ? undefined
        : {
            paths: [],
            notes: [
              "Choose the output format on the command line: `milvusc build --target TARGET`.",
            ],
          },
  },
  {
    words: "ui gui dashboard",
    takes: "port",
    answer: ({ values, component = "attu" }) => {
      const port = values.find((value) => /^\d+$/.test(value)) ?? 3000;
      return component === "attu"
        ? { paths: [["attu"], [`expose attu 127.0.0.1:${port}`]], notes: [] }
        : undefined;
    },
  },
  {
    words: "backups",
    takes:
      "keep schedule cron retention retain bucket credentials secret external every hourly daily nightly weekly",
    takesComponents: true,
    answer: answerBackup,
  },
];

function answerExternal(clause: Clause): Answer | undefined {
  const { word, values, component } = clause;
  if (component === undefined || !isStore(component)) {
    const isListening =
      /^(?:host|address)$/.test(word) && values.some((value) => /^[\d.:]+$/.test(value));
    return isListening ? answerPorts(clause) : undefined;
  }

  const words = [word, ...values];
  const bucket =
    findValueAfter(/^bucket/, words) ?? /\bs3:\/\/([\w.-]+)/.exec(words.join(" "))?.[1];
  const region = findValueAfter(/^region/, words);
  if (word === "bucket" && bucket && values.length === 1 && !isUndeployable(component))
    return { paths: [["config", `minio.bucketName ${asValue(bucket)}`]], notes: [] };

  // A URL may have a login, which is not repeated.
  const addresses = values.flatMap((value) => /[\w.-]+:\d+(?=\/?$)/.exec(value)?.[0] ?? []);
  const kind = component === "minio" ? "s3" : component;
  const head = `external ${kind} ${addresses.map(quoted).join(", ") || '"HOST:PORT"'}`;
  const settings = [
    ...(isUndeployable(kind) ? [`bucket ${asValue(bucket ?? "BUCKET")}`] : []),
    ...(region ? [`region ${asValue(region)}`] : []),
  ];
  return { paths: [[head], ...settings.map((setting) => [head, setting])], notes: [] };
}

function answerDisable({ component }: Clause): Answer | undefined {
  if (component === undefined) return undefined;
  if (roleNames.includes(component)) return { paths: [], notes: [zeroReplicas] };
  if (isStore(component))
    return {
      paths: [],
      notes: ["Specify the product to use instead, in `storage` or `external`."],
    };
  return { paths: [[`${findBlock(component)[0]} off`]], notes: [] };
}

export const schedules = new Map([
  ["hourly", "0 * * * *"],
  ["daily", "0 2 * * *"],
  ["nightly", "0 2 * * *"],
  ["weekly", "0 2 * * 0"],
]);

function answerBackup({ values, target }: Clause): Answer | undefined {
  if (values.some((value) => shapes.off.test(value))) return undefined;
  const hours = findValueAfter(/^every$/, values)?.match(/^(?:[123468]|12)(?=h)/);
  const [schedule = hours ? `0 */${hours} * * *` : "SCHEDULE"] = values.flatMap(
    (value) => schedules.get(value) ?? (value.includes(" *") ? value : []),
  );
  const keep = findValueAfter(/^(?:keep|ret)/, values)?.match(/^\d+(?=d?$)/);
  const folder = values.find((value) => /^[.~]*\//.test(value)) ?? "~/milvus-backups";

  const head = `backup ${quoted(schedule)}`;
  const isForKubernetes = target !== undefined && target !== "compose";
  const hasBucket = isForKubernetes || values.some((value) => /^s3|^bucket$/.test(value));
  const place = hasBucket ? writeBucket(values) : quoted(folder);
  const notes = [
    ...(schedule === "SCHEDULE"
      ? ['The schedule uses cron syntax. For example, "0 2 * * *" means every day at 02:00.']
      : []),
    ...(hasBucket || target ? [] : [`Kubernetes needs \`to ${writeBucket([])}\` instead.`]),
  ];
  return { paths: [[head, `to ${place}`], ...(keep ? [[head, `keep ${keep}`]] : [])], notes };
}

function writeBucket(values: readonly string[]): string {
  const address = values.find((value) => /^[a-z][\w.-]*:\d+$/.test(value)) ?? "HOST:PORT";
  const bucket =
    findValueAfter(/^bucket$/, values) ?? /\bs3:\/\/([\w.-]+)/.exec(values.join(" "))?.[1];
  const secret = findValueAfter(/^secret$/, values);

  const login = secret === undefined ? "" : `; credentials secret ${asValue(secret)}`;
  return `s3 ${quoted(address)} { bucket ${asValue(bucket ?? "BUCKET")}${login} }`;
}
