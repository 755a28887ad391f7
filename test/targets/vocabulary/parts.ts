/** The part of a target's output that deploys one component. */

import type { Component } from "../../../src/ir/schema.ts";
import { roleFields, slotOf } from "../../../targets/shared/charts/slots.ts";
import type { Tree } from "../k8s/manifests.ts";

function pick(tree: Tree, keys: string) {
  return keys.split(" ").map((key) => tree?.[key]);
}

/** A dependency's values. Each process of Pulsar has its own, beside the images and labels of all. */
function inSubchart(values: Tree, component: Component) {
  const slot = slotOf(component);
  return slot?.kind === "messages" ? pick(values, `images labels ${slot.parts.join(" ")}`) : values;
}

const mainParts: Readonly<Record<string, (main: Tree, component: Component) => unknown>> = {
  compose: ({ services }, { name }) =>
    Object.entries(services).filter(([key]) => key.startsWith(name)),
  helm: (values, component) => {
    const slot = slotOf(component);
    if (slot?.kind !== "role")
      return inSubchart(values[component.product.replace("pulsar", "pulsarv3")], component);
    return pick(
      values,
      `${slot.section} image labels annotations serviceAccount service livenessProbe volumeMounts`,
    );
  },
  operator: ({ spec: { components, dependencies } }, component) => {
    const { product, role } = component;
    if (product !== "milvus")
      return inSubchart(
        dependencies[product.replace("minio", "storage")]?.inCluster?.values,
        component,
      );
    const own = {
      image: components.image,
      probes: components.probes,
      ...components[roleFields[role] ?? ""],
    };
    return [own, components.serviceAccountName, dependencies.woodpecker];
  },
};

export function partOf(target: string, documents: readonly Tree[], component: Component): string {
  const objects = documents.filter(({ metadata }) =>
    [metadata?.name, metadata?.labels?.["app.kubernetes.io/component"]].includes(component.name),
  );
  return JSON.stringify([mainParts[target]?.(documents[0], component), objects]);
}
