/** The Milvus operator: a custom resource, and objects that the operator does not support. */
import { type Artifact, type Yaml, yamlFile } from "../../src/emit/artifact.ts";
import { changeLine, instructions } from "../../src/emit/kubernetes/header.ts";
import { withMetadata } from "../../src/emit/kubernetes/objects.ts";
import { checkShared } from "../../src/emit/kubernetes/support.ts";
import type { Target } from "../../src/emit/target.ts";
import { externalOf } from "../../src/model/queries.ts";
import type { Deployment } from "../../src/model/schema.ts";
import { once } from "../../src/text/once.ts";
import { additional, components } from "./components.ts";
import { config } from "./config.ts";
import { chartImages, dependencies, secretOf } from "./dependencies.ts";
import { type Layout, layOut } from "./layout.ts";
import { fieldOf } from "./names.ts";
import { summary } from "./summary.ts";
import { checkSupport } from "./support.ts";

/** The first version with `topologySpreadConstraints` (config/crd/bases/milvus.io_milvuses.yaml). */
const oldestOperator = "1.3.6";
/** The first version that reads Kafka's login from a Secret. */
const firstWithKafkaLogin = "1.3.8";

const resourceFile = "milvus.yaml";
const servicesFile = "services.yaml";

const layoutOf = once((deployment: Deployment) => layOut(deployment, summary.name));

export const operator: Target = {
  ...summary,
  supports: (input) => {
    const layout = layoutOf(input.deployment);
    return [
      ...checkSupport(input, layout),
      ...checkShared(input, layout, {
        emitted: () => additional(layout),
        hasPodField: (_, component) => fieldOf(component) !== undefined,
      }),
    ];
  },
  emit: (input): readonly Artifact[] => {
    const layout = layoutOf(input.deployment);
    return [
      yamlFile(resourceFile, resourceHeader(layout), [resource(layout)]),
      ...extraFile(layout),
    ];
  },
  chartImages: (input) => chartImages(layoutOf(input.deployment)),
};

function resourceHeader(layout: Layout): readonly string[] {
  const needed = secretOf(layout, "queue") ? firstWithKafkaLogin : oldestOperator;
  return [
    `Needs the Milvus operator (zilliztech/milvus-operator ${needed} or later) in the cluster.`,
    `Before: kubectl create namespace ${layout.namespace}`,
    ...(externalOf(layout.deployment, "objects") === undefined
      ? []
      : ["Before: create the bucket. The operator does not start Milvus without it."]),
    `Start:  kubectl apply -f ${resourceFile}`,
    ...(additional(layout).length === 0 ? [] : [`Also:   kubectl apply -f ${servicesFile}`]),
    changeLine,
    ...instructions(layout, `milvus ${layout.name}`),
  ];
}

/** services.yaml, if any objects are needed besides the Milvus resource. */
function extraFile(layout: Layout): readonly Artifact[] {
  const documents = withMetadata(additional(layout), layout);
  if (documents.length === 0) return [];
  const header = `Apply in addition to the resource ${layout.name}: kubectl apply -f ${servicesFile}`;
  return [yamlFile(servicesFile, [header], documents)];
}

function resource(layout: Layout): Yaml {
  const { mode } = layout.deployment;
  return {
    apiVersion: "milvus.io/v1beta1",
    kind: "Milvus",
    metadata: { name: layout.name, namespace: layout.namespace, labels: layout.labels },
    spec: {
      mode: mode === "standalone" ? mode : "cluster",
      components: components(layout),
      dependencies: dependencies(layout),
      config: config(layout),
    },
  };
}
