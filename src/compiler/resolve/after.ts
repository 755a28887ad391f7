/** Reads the `after` settings, which add to the start order of the catalog. */

import { writeFix } from "../../base/diagnostics/define.ts";
import type { RoleName } from "../../catalog/lines.ts";
import { productOf } from "../../catalog/products.ts";
import { waitPath } from "../../ir/origins.ts";
import type { Component, Dependency, StartDependency } from "../../ir/schema.ts";
import { type Body, type BoundValue, enabled, valuesOf } from "../bind/bound.ts";
import type { DeployContext } from "./context.ts";
import { findComponents, reportUnknownComponent } from "./networks.ts";

interface Parts {
  readonly components: readonly Component[];
  readonly dependencies: readonly Dependency[];
}

/** Returns the waits that the block of `group` states. A product such as Pulsar waits with all its components. */
export function readAfter(
  context: DeployContext,
  group: string,
  settings: Body | undefined,
  parts: Parts,
): readonly StartDependency[] {
  const after = settings && enabled(settings, "after");
  if (after === undefined) return [];
  const waiters = parts.components.filter((component) => component.group === group);

  const awaited = new Map<string, BoundValue>();
  for (const value of valuesOf(after, "components")) {
    const named = findComponents(parts.components, value.text);
    if (named.length === 0) reportAbsent(context, value, parts);

    // `all` and `roles` mean the others that keep running. The rules report a name that leaves none.
    const others = named.filter((other) => other.group !== group && other.schedule === undefined);
    for (const { name } of others.length > 0 ? others : named) awaited.set(name, value);
  }

  return waiters.flatMap(({ name: component }) => {
    context.record.written(["startDependencies", component], after.words);
    return [...awaited].map(([name, { span }]): StartDependency => {
      const wait = { component, for: name, until: "ready", isWritten: true } as const;
      context.record.written(waitPath(wait), span);
      return wait;
    });
  });
}

function reportAbsent(context: DeployContext, value: BoundValue, parts: Parts): void {
  const { text: name, span: at } = value;
  const place = { at, params: { name } };

  const store = parts.dependencies.find(({ product }) => product === name);
  if (store !== undefined) {
    const where = store.placement === "external" ? "is external" : "runs inside Milvus";
    const help = `Remove it from \`after\`, which can only wait for this cluster's containers, and ${name} ${where}.`;
    context.report("unknown-component", "unknown", { ...place, help });
    return;
  }

  const meant = findSubstitutes(context, name, parts).join(", ");
  if (meant === "") reportUnknownComponent(context, parts.components, value, "roles");
  else
    context.report("unknown-component", "unknown", {
      ...place,
      help: `Wait for the component that does this job in this cluster: \`after ${meant}\`.`,
      fixes: [writeFix(at, meant, false)],
    });
}

/** Returns the components that do the work of `name`, such as mixcoord for rootcoord, or Kafka for Pulsar. */
function findSubstitutes(
  { line }: DeployContext,
  name: string,
  { components, dependencies }: Parts,
): readonly string[] {
  const groups = [...new Set(components.map(({ group }) => group))];
  const keep = (...names: (string | undefined)[]) => groups.filter((one) => names.includes(one));

  const successor = keep(line.successors[name as RoleName]);
  if (successor.length > 0) return successor;
  if (/coord/.test(name)) return groups.filter((group) => group.endsWith("coord"));
  if (["milvus", "proxy", "standalone"].includes(name)) return keep("proxy", "standalone");

  const stores = dependencies.filter(
    ({ kind }) => name === "storage" || kind === productOf(name)?.kind,
  );
  return keep(...stores.map(({ product }) => product));
}
