/** The data check on Kubernetes: its script and its record are ConfigMaps. */
import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import {
  checkPrefix,
  checkVariables,
  dataCheckModeOf,
  isChecked,
  storeParts,
} from "../../src/ir/data-check.ts";
import { hasOwnData, storedData } from "../../src/ir/data-line.ts";
import type { Component, Deployment, Variable } from "../../src/ir/schema.ts";
import { afreshName, checkScript } from "../shared/data-check/script.ts";
import type { Layout } from "../shared/kubernetes/layout.ts";
import { type KubernetesObject, keptAnnotations, object } from "../shared/kubernetes/objects.ts";
import { literal } from "../shared/kubernetes/text.ts";

const recordName = "data-check";
const scriptName = "data-check-script";
const [folder, file] = ["/data-check", "data-check.sh"];

function hasCheck(deployment: Deployment): boolean {
  const hasWork = hasOwnData(deployment) || storeParts(deployment).includes("objects");
  return deployment.dataCheck !== "off" && hasWork;
}

export function dataCheckObjects(layout: Layout): readonly KubernetesObject[] {
  const { deployment, namespace } = layout;
  if (!hasCheck(deployment)) return [];
  const script = checkScript(deployment, { kind: "k8s", namespace });
  const record = {
    annotations: keptAnnotations(layout),
    immutable: true,
    data: { is: storedData(deployment) },
  };
  return [
    ...(hasOwnData(deployment) ? [object("ConfigMap", recordName, layout, record)] : []),
    object("ConfigMap", scriptName, layout, { data: { [file]: script } }),
  ];
}

/** What the check adds to a container and its pod. */
interface Added {
  /** The words before the container's command. */
  readonly words: readonly string[];
  readonly variables: readonly Variable[];
  readonly environment: readonly Yaml[];
  readonly mounts: readonly Yaml[];
  readonly volumes: readonly Yaml[];
}

export function dataCheck(component: Component, { deployment }: Layout): Added {
  if (!isChecked(component, deployment) || !hasCheck(deployment))
    return { words: [], variables: [], environment: [], mounts: [], volumes: [] };
  // Optional, so that a missing ConfigMap stops no healthy cluster.
  const from = (variable: string, name: string, key: string, after: string): Yaml => ({
    name: noted(checkPrefix + variable, { after }),
    valueFrom: { configMapKeyRef: noted({ name, key, optional: true }, { flow: true }) },
  });
  const record = [
    { name: `${checkPrefix}STORES`, value: literal(storedData(deployment)) },
    from("RECORDED", recordName, "is", "the data stores that this cluster was started with"),
  ];
  return {
    words: ["bash", `${folder}/${file}`],
    variables: checkVariables(dataCheckModeOf(component, deployment), deployment),
    environment: [
      ...(hasOwnData(deployment) ? record : []),
      from(
        "AFRESH",
        afreshName,
        "newest",
        "only exists after you accept a refusal of the data check",
      ),
    ],
    mounts: [{ name: scriptName, mountPath: folder, readOnly: true }],
    volumes: [{ name: scriptName, configMap: { name: scriptName } }],
  };
}
