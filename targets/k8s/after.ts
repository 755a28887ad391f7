/**
 * Enforces `after` through DNS: the name of a headless Service resolves only while it has a ready pod. So no network
 * policy opens a port for the wait. The only port of some roles is the one that accepts management requests.
 */

import { takeName } from "../../src/compiler/target.ts";
import type { Component, StartDependency } from "../../src/ir/schema.ts";
import type { Layout } from "../shared/kubernetes/layout.ts";
import { type KubernetesObject, object } from "../shared/kubernetes/objects.ts";
import { labelsOf, selector } from "./names.ts";

/** It has no `${…}`, which Flux would replace. */
export const waitForNames = `for name in "$@"; do
  until getent hosts "$name" >/dev/null; do
    echo "waiting for $name"
    sleep 2
  done
done`;

/** Returns the names that must resolve before a pod of `waiter` starts. */
export function listAwaitedNames(waiter: string, layout: Layout): readonly string[] {
  return listAddedWaits(layout)
    .filter(({ component }) => component === waiter)
    .map((wait) => nameReadyService(wait.for, layout));
}

/** Returns the headless Service of a component that others wait for, or nothing. */
export function readyServices(component: Component, layout: Layout): readonly KubernetesObject[] {
  if (!listAddedWaits(layout).some((wait) => wait.for === component.name)) return [];
  return [
    object("Service", nameReadyService(component.name, layout), layout, {
      labels: labelsOf(component, layout),
      spec: { clusterIP: "None", selector: selector(component, layout) },
    }),
  ];
}

/** An `after` that repeats a derived wait changes nothing. */
function listAddedWaits({ deployment }: Layout): readonly StartDependency[] {
  const waits = deployment.startDependencies;
  const isDerived = (wait: StartDependency): boolean =>
    waits.some((one) => !one.isWritten && one.component === wait.component && one.for === wait.for);
  return waits.filter((wait) => wait.isWritten && !isDerived(wait));
}

/** A suffix could give the name of a group's nodes, such as `querynode-ready`. */
function nameReadyService(component: string, { deployment }: Layout): string {
  const aliases = deployment.components.flatMap(({ aliases }) => aliases);
  return takeName(`ready-${component}`, new Set(aliases));
}
