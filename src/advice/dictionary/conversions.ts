/** Settings whose values have another shape in Kubernetes. Each function is a `convert` of the dictionary. */

import { readVariable } from "../../compiler/bind/hints.ts";
import {
  innerEntries,
  ownValues,
  plainWord,
  type Question,
} from "../../compiler/bind/surroundings.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import { locate } from "../../compiler/syntax/find.ts";
import { quoted } from "../../compiler/syntax/tokens.ts";
import { componentOf, fieldOf, readersOf, valuesOf } from "./question.ts";
import { asValue } from "./term.ts";

function fieldValue({ written }: Question, names: string): string | undefined {
  return ownValues(fieldOf(written, names))[0];
}

export const everyEffect =
  "`tolerate` matches every taint effect unless you specify one, as in `{ effect no-schedule }`.";

/** A list of tolerations, each as `dedicated=milvus:NoSchedule` or with its fields. */
export function toleration(question: Question): string | undefined {
  const { written } = question;
  const settings = written?.items.flatMap(splitTaints).flatMap((item) => {
    const one = { ...question, written: { ...written, items: [item] } };
    const words = valuesOf(one)
      .flatMap((value) => value.split(/[=:]/))
      .filter((word) => !/^(?:|Equal|Exists|(?:Prefer)?NoSchedule|NoExecute)$/.test(word));
    const [key = fieldValue(one, "key"), value = fieldValue(one, "value")] = words;
    return key ? `tolerate ${asValue(key)}${value ? ` ${asValue(value)}` : ""}` : [];
  });
  return [...new Set(settings)].join("; ") || undefined;
}

/** A value with an effect is a whole toleration, also without a `,` after it. */
function splitTaints(item: ast.Item): readonly ast.Item[] {
  const { values } = item;
  const areWhole = values.length > 1 && values.every(({ text }) => text.text.includes(":"));
  return areWhole ? values.map((value) => ({ ...item, values: [value] })) : [item];
}

/** `secret NAME key KEY`, or the fields of a reference. Any other value may be the password, and is not repeated. */
export function rootSecret(question: Question): string | undefined {
  const values = ownValues(question.written);
  const [first, ...others] = values;
  if (first === "env" && others.length === 1)
    return `root ${readVariable(others) ?? readVariable([`env ${others[0]}`]) ?? "env VARIABLE"}`;
  const variable = readVariable(first === "password" ? others : values);
  if (variable !== undefined) return `root ${variable}`;

  const given = first === "secret" ? others : /secret/i.test(question.word) ? values : [];
  const [name = fieldValue(question, "name secret secretName existingSecret"), ...rest] = given;
  const key = rest.at(-1) ?? fieldValue(question, "key");
  return name && `root secret ${asValue(name)}${key ? ` ${quoted(key)}` : ""}`;
}

export function placeHead(question: Question): string | undefined {
  const [component = componentOf(question) ?? "all"] = ownValues(question.written);
  return innerEntries(question.written).length > 0 ? `place ${asValue(component)}` : undefined;
}

export function authorizationSwitch(question: Question): string {
  const [choice = fieldValue(question, "enabled") ?? "on"] = valuesOf(question);
  return `authorization ${/^(?:off|false|no|disabled)$/.test(choice) ? "off" : "on"}`;
}

function monitorLabels({ word, written }: Question): readonly (readonly [string, string])[] {
  const labels = /labels$/i.test(word) ? written : fieldOf(written, "labels additionalLabels");
  const [key, value] = ownValues(labels).flatMap((one) => one.split("="));
  if (key && value) return [[key, value]];
  return innerEntries(labels).map((one) => [one.name.text, ownValues(one)[0] ?? ""]);
}

export function monitorSettings(question: Question): string | undefined {
  if (question.written === undefined) return undefined;
  const namespace = fieldValue(question, "namespace from");
  const settings = monitorLabels(question).map((pair) => `label ${pair.map(asValue).join(" ")}`);
  if (namespace) settings.unshift(`from ${asValue(namespace)}`);
  return settings.length === 0 ? "monitor" : `monitor { ${settings.join("; ")} }`;
}

export function chartMonitor(question: Question): string | undefined {
  const mayBeMeant = question.targets.includes("helm") || /monitor$/i.test(question.word);
  if (!mayBeMeant || !readersOf(question).includes("helm")) return undefined;
  const labels = monitorLabels(question).map(([key, value]) => `${key}: '${value}'`);
  const settings = Object.entries({
    enabled: "true",
    interval: duration(fieldValue(question, "interval") ?? ""),
    scrapeTimeout: duration(fieldValue(question, "scrapeTimeout") ?? ""),
    additionalLabels: labels.length > 0 && `{${labels.join(", ")}}`,
  }).flatMap(([key, value]) =>
    value ? `set metrics.serviceMonitor.${key} ${asValue(value)}` : [],
  );
  return `To use the Helm chart's ServiceMonitor instead, add \`target helm { ${settings.join("; ")} }\`.`;
}

/** `resources { requests { cpu 1 }; limits { cpu 2 } }`, or one of the two inner blocks. */
export function resourceRanges({ word, written }: Question): string | undefined {
  // `requests` and `limits` side by side get the same answer, because two halves of a range would conflict.
  const neighbours = written ? listNeighbours(written) : [];
  const blocks = ["request reservation", "limit"].map((names) => {
    const isSide = (name: string): boolean => names.split(" ").includes(plainWord(name));
    if (isSide(word)) return written;
    return fieldOf(written, names) ?? neighbours.find(({ name }) => isSide(name.text));
  });

  const settings = ["cpu", "memory"].flatMap((name) => {
    const [request = "", limit = ""] = blocks.map((block) => ownValues(fieldOf(block, name))[0]);
    const amount = request || limit ? `${request}..${limit}` : ownValues(fieldOf(written, name))[0];
    return amount === undefined ? [] : [`${name} ${amount}`];
  });
  return settings.join("; ") || undefined;
}

/** Returns the entries directly before and after this one in its block. */
function listNeighbours(written: ast.Entry): readonly ast.Entry[] {
  const scope = locate(written.span)?.scope;
  if (scope?.kind !== "block") return [];

  const index = scope.entries.indexOf(written);
  return [index - 1, index + 1].flatMap((place) => scope.entries[place] ?? []);
}

function scaledRole(question: Question): string {
  const component = componentOf(question) ?? "";
  return /^(?:proxy|\w+node|\w+coord)/.exec(component)?.[0] ?? "querynode";
}

export function replicaRange(question: Question): string {
  const numbers = valuesOf(question).flatMap((value) => value.match(/\d+/g) ?? []);
  if (/^max/i.test(question.word)) numbers.unshift("MIN");
  const [
    least = fieldValue(question, "min minReplicas") ?? "MIN",
    most = fieldValue(question, "max maxReplicas") ?? "MAX",
  ] = numbers;
  return `${scaledRole(question)} x${least}..${most}`.replace("MIN..MAX", "2..8");
}

export function replicaCount(question: Question): string {
  const [count = "3"] = valuesOf(question);
  return question.around[0]?.name === "storage"
    ? `storage ${componentOf(question)}(${count})`
    : `${scaledRole(question)} x${count}`;
}

export function storageClass(question: Question): string {
  const [name = "CLASS"] = valuesOf(question);
  return ["storage-class", componentOf(question) ?? [], asValue(name)].flat().join(" ");
}

export function spreadKind(question: Question): string {
  const key = fieldValue(question, "topologyKey") ?? valuesOf(question).join();
  // Every node has a host name, but not every node has a zone.
  return /zone/i.test(`${question.word} ${key}`) ? "spread zone" : "spread host";
}

export function sourceRanges(question: Question): string | undefined {
  const ranges = valuesOf(question).flatMap((value) => value.split(/, ?/));
  return ranges.length === 0 ? undefined : `source-ranges ${ranges.map(quoted).join(", ")}`;
}

export function serviceType(question: Question): string {
  const [given = fieldValue(question, "type") ?? "", port = fieldValue(question, "nodePort")] =
    valuesOf(question);
  const type = plainWord(given);
  if (type === "nodeport") return `service node-port ${port ?? 30530}`;
  return type === "clusterip" ? "service cluster-ip" : "service load-balancer";
}

/** Finds the role or the account anywhere in the statement, such as in a ServiceAccount's annotations. */
export function cloudIdentity({ written }: Question): string | undefined {
  const text = written?.span.source.text.slice(written.span.start, written.span.end) ?? "";
  const [role] = /"arn:aws[^"\n]*"/.exec(text) ?? [];
  const [account] = /"[^"\s]+\.gserviceaccount\.com"/.exec(text) ?? [];
  return role ? `identity aws ${role}` : account && `identity gcp ${account}`;
}

function duration(seconds: string): string {
  return /^\d+$/.test(seconds) ? `${seconds}s` : seconds;
}

export function stopTimeout(question: Question): string | undefined {
  const [seconds] = valuesOf(question);
  return seconds && `stop-timeout ${duration(seconds)}`;
}

const probeFields = {
  interval: "periodSeconds period interval",
  timeout: "timeoutSeconds timeout",
  retries: "failureThreshold",
  start: "initialDelaySeconds initialDelay",
};

export function probeTimes(question: Question): string | undefined {
  const settings = Object.entries(probeFields).flatMap(([name, fields]) => {
    const value = fieldValue(question, fields);
    return value === undefined ? [] : [`${name} ${name === "retries" ? value : duration(value)}`];
  });
  return settings.join("; ") || undefined;
}
