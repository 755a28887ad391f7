/** Fits the object store to both charts with which the operator may install it: MinIO's, and Silo's. */
import { firstSiloOperator, isSiloImage, siloStrategy } from "../../src/catalog/charts/silo.ts";
import { siloImage } from "../../src/catalog/stores/withdrawn-images.ts";
import type { Yaml } from "../../src/compiler/artifact.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { hasChartDefaults } from "../../src/ir/own-values.ts";
import { redirected } from "../../src/ir/registry.ts";
import type { Component, Deployment } from "../../src/ir/schema.ts";
import { valueAt } from "../../src/ir/value-keys.ts";
import { globalValues } from "../shared/charts/images.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import { slotOf } from "../shared/charts/slots.ts";
import { stopBeforeStart } from "../shared/charts/stores.ts";
import { ownClaimAnnotations } from "../shared/charts/workload.ts";

/** Only Silo's image starts under every release of the operator, so it replaces MinIO's unless the user chose one. */
export function withSiloImage({ deployment, origins }: Resolved): Deployment {
  const store = deployment.components.find((component) => slotOf(component)?.kind === "objects");
  if (store === undefined) return deployment;

  const { values = {} } = deployment.ownValues?.operator ?? {};
  const ownImage = valueAt(values, [
    "spec",
    "dependencies",
    "storage",
    "inCluster",
    "values",
    "image",
  ]);
  const isChosen =
    origins.spanOf(["components", store.name, "image"]) !== undefined || ownImage !== undefined;
  if (isChosen || hasChartDefaults(deployment, "operator")) return deployment;

  const image = redirected(siloImage, deployment);
  const components = deployment.components.map((one) => (one === store ? { ...one, image } : one));
  return { ...deployment, components };
}

/**
 * Returns the values that only the operator's object store gets. In `global`, MinIO's chart takes the names of pull
 * secrets, and Silo's takes objects. Both read `imagePullSecrets` alike, but indent a second item wrongly.
 */
export function objectStoreValues(component: Component, layout: Installation): Yaml {
  const { image, count } = component;
  const global = globalValues(layout);
  if (!isSiloImage(image)) return { global };

  const imagePullSecrets = layout.options.pullSecrets.map((name) => ({ name }));
  // Only MinIO's chart has this by default. The PVCs of several members come from a template, and Helm leaves those.
  const hasOwnClaim = count === 1 && ownClaimAnnotations(component, layout) !== undefined;
  return {
    persistence: hasOwnClaim ? { annotations: { "helm.sh/resource-policy": "keep" } } : undefined,
    ...(imagePullSecrets.length === 1 ? { imagePullSecrets } : { global }),
    [siloStrategy]: count > 1 ? undefined : stopBeforeStart,
  };
}

/** Returns the warning for the steps and for the end of a build, which cannot know the operator's version. */
export function warnOfSilo(layout: Installation): readonly string[] {
  const warning = `For a new object store, operator ${firstSiloOperator} and later`;
  return slotsOf(layout, "objects").flatMap(({ component }) => {
    if (!isSiloImage(component.image))
      return `${warning} need Silo's image instead of MinIO's. See \`milvusc explain operator\`.`;
    return layout.options.pullSecrets.length > 1
      ? `${warning} accept only one \`pull-secret\`.`
      : [];
  });
}
