/** The report of a Compose import on one screen. It leaves out only what is known to be routine. */

import { counted, listed } from "../../base/text/lists.ts";
import { itemsAt } from "../../view/node.ts";
import { currentText } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { accountsOf, rows } from "./accounts.ts";
import { interfaceOf } from "./differences.ts";
import type { Note } from "./draft.ts";
import { type Difference, type Entry, replacedWorkloads, successorOf } from "./ledger.ts";
import { linesOf } from "./report.ts";

/** The comparison of the stores has shown that these lead to the same data, and only the cluster reads them. */
const insideCluster = [
  /^(?:command|hostname|volumes .*)$/,
  /^(?:mq\.type|etcd\.endpoints|minio\.address|minio\.port)$/,
  /^--(?:data-dir|name|advertise-client-urls)$/,
];

/** These have no effect, stay in the old file, or have a line of their own. */
const idleField = /^(?:version$|x-|expose |profiles |networks\..*\.external\b)/;

function isRoutine({ before, after }: Difference): boolean {
  if (before?.covered ?? after?.covered) return true;

  if (after !== undefined && isSameToday(before ?? after.standard, after)) return true;

  const isInside = after !== undefined && insideCluster.some((name) => name.test(after.name));
  if (before === undefined) return isInside || after?.name === "stop_grace_period";
  if (after === undefined) return idleField.test(before.name);
  return isInside || after.value.text === `docker.io/${before.value.text}`;
}

/** Whether a variable has got a default without effect, or Milvus takes its old login from the store's variable. */
function isSameToday(before: Entry["standard"], after: Entry): boolean {
  if (after.value.text.replaceAll(":-}", "}") === before?.value.text) return true;
  if (after.name.startsWith("ports "))
    return after.value.text.replace(/:-\d+\}/, "}") === before?.value.text;

  const isLogin = /^minio\.(?:accessKeyID|secretAccessKey)$/.test(after.name);
  return isLogin && currentText(after.value) === currentText(before?.value);
}

export function summarizeStays(before: View, after: View): string[] {
  const namesOf = (view: View): Readonly<Record<string, readonly string[]>> => {
    const { "published ports": ports = [], networks = [] } = interfaceOf(view);
    const services = view.workloads.map(({ name }) => name);
    const containers = view.workloads.flatMap(
      ({ containerName }) => currentText(containerName) || [],
    );
    return { services, containers, ports, networks };
  };
  const now = namesOf(after);
  const kept = Object.entries(namesOf(before)).map(
    ([title, names]) => [title, names.filter((name) => now[title]?.includes(name))] as const,
  );
  const data = before.stores.flatMap(({ disks }) =>
    disks.map(({ source }) => currentText(source) || source.text),
  );

  const lists = [...kept, ["data", data] as const]
    .filter(([, names]) => names.length > 0)
    .map(([title, names]) => `${title} ${[...new Set(names)].join(", ")}`);
  const project = `project ${currentText(before.place.project)}`;
  return rows([`Milvus ${currentText(before.milvus)}`, project, ...lists], "; ");
}

/** `variables` have the passwords that the files had as text, about which the report has a line of its own. */
export function summarizeChanges(
  [before, after]: readonly [View, View],
  differences: readonly Difference[],
  variables: readonly string[],
): string[] {
  const isPassword = (difference: Difference): boolean =>
    variables.some((name) => difference.after?.value.text === `\${${name}}`);
  const { changed } = accountsOf(
    differences.filter((entry) => !isRoutine(entry) && !isPassword(entry)),
  );
  const limits = differences.flatMap(({ subject, before: old, after: now }) =>
    !old && now?.name.endsWith("limits.memory") ? `${subject} ${now.value.text}` : [],
  );
  const unconfined = differences.flatMap(({ subject, before: old, after: now }) =>
    !old && now?.name.endsWith("seccomp:unconfined") ? subject : [],
  );
  const replaced = replacedWorkloads(before, after);
  const left = before.workloads.filter((service) => !replaced.includes(service));
  const added = after.workloads.filter(
    ({ component, isTask }) => !isTask && !replaced.some((old) => old.component === component),
  );

  const profiles = replaced
    .filter((old) => itemsAt(successorOf(old, before, after)?.node, "profiles").length === 0)
    .flatMap(({ node }) => itemsAt(node, "profiles"));

  const lists = Object.entries({
    "Milvus will start even without these Compose profiles": [
      ...new Set(profiles.map(({ value }) => value)),
    ],
    "new memory limits": limits,
    "services that will use seccomp:unconfined": unconfined,
    "new services": added.map(({ name }) => name),
    "services that aren't in the cluster file": left.map(({ name }) => name),
  }).flatMap(([title, items]) => (items.length > 0 ? `${title}: ${items.join(", ")}` : []));
  return [
    "Milvus will restart once, and will then use milvusc's health checks, startup order, " +
      "log rotation and startup data check",
    ...rows([...changed, ...lists], "; "),
  ];
}

export function summarizeLosses(
  differences: readonly Difference[],
  others: readonly Note[],
): string[] {
  const losses = differences.filter(
    (entry) => !isRoutine(entry) && entry.after === undefined && entry.before?.value.at,
  );
  const fields = losses.filter(({ before }) => before?.idle === undefined);
  const ofFields = [...Map.groupBy(fields, ({ before }) => before?.name)].map(([name, group]) => {
    const subjects = listed([...new Set(group.map(({ subject }) => subject))]);
    return subjects === "" ? `${name}` : `${name} of ${subjects}`;
  });
  const ofIdle = [...Map.groupBy(losses, ({ before }) => before?.idle)].flatMap(([why, group]) =>
    why === undefined ? [] : `${why}: ${group.length}`,
  );
  return [...linesOf(others), ...rows([...ofFields, ...ofIdle], "; ")];
}

const mostLines = 6;

/** Returns the first lines of a long section, and says how many more there are. */
export function shortened(lines: readonly string[]): readonly string[] {
  if (lines.length <= mostLines + 1) return lines;
  return [...lines.slice(0, mostLines), `and ${counted(lines.length - mostLines, "more line")}`];
}
