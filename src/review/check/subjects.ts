/**
 * Notes on each finding the values that it is about. Its message may stay the same while they change, as when a load
 * balancer turns from internal to public. The values may be passwords, so only their hashes are kept.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { namesSecret } from "../../base/diagnostics/secrets/names.ts";
import { contentHash } from "../../base/text/hash.ts";
import { once } from "../../base/text/once.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { isWithin } from "../../compiler/syntax/find.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { TargetSetting } from "../../ir/schema.ts";
import { documentsOf, leavesIn } from "../../view/leaves.ts";
import { get, itemsAt, nodeOf, textAt, type YamlNode } from "../../view/node.ts";
import { currentText } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { isAboutOpenPort } from "./minor.ts";

/** These are as bad as the cluster is open, although they are about no port. */
const exposureCodes = ["default-root-password", "open-management-port", "enabled-introspection"];

/** Returns a finding of YAML files with its subjects. */
export function withYamlSubjects(finding: Diagnostic, view: View | undefined): Diagnostic {
  // Bindings also tell whether a port has become narrower, which is no news.
  const marked = finding.bindings?.length ? [] : spansOf(finding).map(markedText);
  if (view === undefined) return withSubjects(finding, marked);

  return withSubjects(finding, [
    ...marked,
    dependsOnExposure(finding) && listEntrances(finding, view),
    exposureCodes.includes(finding.code) && listPublishedPorts(view),
    /credential|password/.test(finding.code) && listLogins(view),
    finding.harm === "data" && listMounts(finding, view),
  ]);
}

/** Returns a finding of programs with its subjects. A template or a values file may serve any of the clusters. */
export function withProgramSubjects(
  finding: Diagnostic,
  clusters: readonly Resolved[],
): Diagnostic {
  const marked = spansOf(finding).map(markedText);
  if (!dependsOnExposure(finding)) return withSubjects(finding, marked);

  const { primary } = finding;
  const owners = clusters.filter(({ origins }) => isWithin(primary, origins.placeOf([])));
  const entrances = (owners.length > 0 ? owners : clusters).map(({ deployment }) => [
    deployment.publications.filter(
      ({ component }) => component === (finding.component ?? component),
    ),
    Object.values(deployment.targets).flat().filter(isEntranceSetting),
    listEntranceValues(nodeOf(deployment.ownValues ?? {}, primary)),
  ]);
  return withSubjects(finding, [...marked, ...entrances]);
}

function withSubjects(finding: Diagnostic, subjects: readonly unknown[]): Diagnostic {
  return { ...finding, subjects: subjects.map((subject) => contentHash(JSON.stringify(subject))) };
}

function dependsOnExposure(finding: Diagnostic): boolean {
  return isAboutOpenPort(finding) || exposureCodes.includes(finding.code);
}

function spansOf({ primary, labels }: Diagnostic): readonly Span[] {
  return [primary, ...labels.map(({ span }) => span)];
}

/** Returns the first line of the marked words, without quotes. A key comes with its value, unless that is a section. */
function markedText(span: Span): string {
  const [words = ""] = textOfSpan(span).split("\n");
  const [value = ""] = /^[:=] *[^\s{#][^\n,]*/.exec(span.source.text.slice(span.end)) ?? [];
  return (words + value).replace(/ #.*|["'\s]/g, "");
}

function isEntranceSetting({ name, arguments: { kind } }: TargetSetting): boolean {
  if (name === "annotate") return kind !== "pod";
  return ["service", "ingress", "gateway", "clients", "network-policies"].includes(name);
}

const entranceKey = /^(?:service(?:Type|Annotations)?|ingress|route|hostNetwork)$/;
const entranceKind = /^(?:Service|Ingress|\w*Route)$/;
const parsed = once(documentsOf);

/** Returns the values of the chart or the operator that say who can connect. */
function listEntranceValues(root: YamlNode): readonly string[] {
  return leavesIn(root)
    .filter(({ path }) => path.some((key) => entranceKey.test(key)))
    .map(({ id, value }) => `${id} ${value}`)
    .sort();
}

/** Returns the values of the Services and routes that the finding marks, or that lead to the cluster. */
function listEntrances(finding: Diagnostic, view: View): readonly string[] {
  if (view.target === "compose") return [];

  const hosts = view.workloads.flatMap((workload) => workload.hosts);
  const namesHost = (object: YamlNode): boolean =>
    leavesIn(object).some(({ path, value }) => path.at(-1) === "name" && hosts.includes(value));
  const marked = spansOf(finding).flatMap(({ source, start }) =>
    parsed(source).filter(({ at }) => at.start <= start && start < at.end),
  );

  const ofObjects = [...marked, ...itemsAt(view.root).filter(namesHost)]
    .filter((object) => entranceKind.test(textAt(object, "kind") ?? ""))
    .flatMap((object) =>
      [get(object, "metadata", "annotations"), get(object, "spec")]
        .flatMap((part) => leavesIn(part))
        .map(({ id, value }) => `${textAt(object, "metadata", "name")} ${id} ${value}`),
    );
  return [...ofObjects.sort(), ...(view.values ? listEntranceValues(view.root) : [])];
}

function listPublishedPorts({ workloads }: View): readonly string[] {
  return workloads
    .filter(({ product }) => product === "milvus")
    .flatMap(({ ports }) => ports)
    .map(({ via, address, target }) => `${via} ${currentText(address)} ${target}`)
    .sort();
}

/** Returns both ends of each login, with the values of `.env`. */
function listLogins({ workloads, stores }: View): readonly string[] {
  const variables = workloads
    .flatMap((workload) => [...workload.variables])
    .filter(([name]) => namesSecret(name))
    .map(([name, { value }]) => `${name} ${value.text} ${currentText(value)}`);
  const logins = [...stores, ...workloads].flatMap(({ product, login }) =>
    login ? `${product} ${currentText(login.user)} ${currentText(login.password)}` : [],
  );
  return [...new Set([...variables, ...logins])].sort();
}

function listMounts({ component }: Diagnostic, { workloads }: View): readonly string[] {
  return workloads
    .filter((workload) => workload.component === component)
    .flatMap(({ mounts }) => mounts.map(({ kind, path }) => `${kind} ${path}`))
    .sort();
}
