/** Where a decompiled program is not what the files say: it has one kind of each component, and our defaults. */

import { chartVariables } from "../../advice/yaml-rules/view-queries.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { productOf } from "../../catalog/products.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Component } from "../../ir/schema.ts";
import { etcdOption } from "../../view/cluster/commands.ts";
import { decidesKey } from "../../view/cluster/settings.ts";
import { isSameValue, known } from "../../view/value.ts";
import type { Setting, Variable, View, Workload } from "../../view/view.ts";

/** By product, the values of a subchart that it passes on as variables. */
const variablesOfValues: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  etcd: { autoCompactionRetention: "ETCD_AUTO_COMPACTION_RETENTION" },
  kafka: { maxMessageBytes: "KAFKA_MESSAGE_MAX_BYTES" },
};

/** The same view, in which installed stores have those variables, because the rules know only variables. */
export function withValuesAsVariables(view: View): View {
  const workloads = view.workloads.map((workload) => {
    const { product = "", values, variables } = workload;
    const added = Object.entries(variablesOfValues[product] ?? {}).flatMap(([key, name]) => {
      const { text = "", at } = values?.value(key) ?? {};
      // Kafka's chart wants a `_` before a large number.
      return at ? [[name, { value: known(text.replace(/^_/, ""), at), at }] as const] : [];
    });
    return added.length === 0
      ? workload
      : { ...workload, variables: new Map<string, Variable>([...added, ...variables]) };
  });
  return { ...view, workloads };
}

/** The workloads that the program of a view does not stand for, because an earlier one says something else. */
export function unrepresented(view: View): readonly Workload[] {
  const running = view.workloads.filter(({ count, isTask }) => count > 0 && !isTask);
  const kinds = uniqueBy(running, (one) =>
    JSON.stringify([
      one.component,
      [one.image, ...Object.values(one.limits)].map((value) => value?.text),
      [...one.variables].map(([name, { value }]) => [name, value.text]),
      one.ports.map(({ target, published, address }) => [target, published?.text, address?.text]),
      one.mounts.map(({ size }) => size?.text),
      ownSettings(view, one).map(([name, { value }]) => [name, value.text]),
    ]),
  );
  const firsts = uniqueBy(kinds, ({ component }) => component);
  return kinds.filter((one) => !firsts.includes(one) || ownSettings(view, one).length > 0);
}

/** The same view, in which a workload stands for its component, and its values win over those of other roles. */
export function ledBy(view: View, leader: Workload): View {
  const workloads = [leader, ...view.workloads.filter((one) => one !== leader)];
  return {
    ...view,
    workloads,
    settings: new Map([...view.settings, ...ownSettings(view, leader)]),
  };
}

function ownSettings(
  { settings, roleSettings, workloads }: View,
  role: Workload,
): [string, Setting][] {
  return [...(roleSettings?.get(role.name) ?? [])].flatMap(([key, own]): [string, Setting][] => {
    if (!decidesKey(role, key, workloads)) return [];
    const common = settings.get(key);
    if (common?.from !== own.from || own.value.kind === "unknown") return [];
    return isSameValue(common.value, own.value) ? [] : [[key, { ...own, key: common.key }]];
  });
}

/** Takes out the sizes and the variables of stores that only milvusc would set, so that no finding rests on them. */
export function withoutDefaults(resolved: Resolved, { workloads }: View): Resolved {
  const components = resolved.deployment.components.map((component) => {
    const workload =
      workloads.find((one) => one.component === component.name) ??
      workloads.find((one) => one.product === component.group);
    return workload ? asWritten(component, workload) : component;
  });
  return { ...resolved, deployment: { ...resolved.deployment, components } };
}

function asWritten(component: Component, workload: Workload): Component {
  const { requirements, volumes, variables, product } = component;
  const { limit, ...unlimited } = requirements.memory;
  const hasSize = workload.mounts.some(({ size }) => size !== undefined);
  // The variables of an object store are its login, whose default is that of the server too.
  const isTuned = ["metadata", "queue"].includes(productOf(product)?.kind ?? "");
  return {
    ...component,
    requirements: workload.limits.memory ? requirements : { ...requirements, memory: unlimited },
    volumes: hasSize ? volumes : volumes.map((one) => ({ ...one, sizeBytes: Infinity })),
    variables: isTuned ? variables.filter((one) => isSet(one, workload)) : variables,
  };
}

function isSet({ name, value }: Component["variables"][number], workload: Workload): boolean {
  const { variables, product } = workload;
  const flag = name
    .replace(/^ETCD_/, "")
    .toLowerCase()
    .replaceAll("_", "-");
  return (
    variables.has(name) ||
    variables.has(name.replace("PULSAR_PREFIX_", "")) ||
    (product === "etcd" && etcdOption(workload, flag) !== undefined) ||
    chartVariables(workload)[name] === value
  );
}
