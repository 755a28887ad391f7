/** Fields that the language has no setting for, and where each target takes them. */
import { podFields } from "../../../grammar/pod-fields.ts";
import { roleNames } from "../../catalog/products.ts";
import { plainWord, type Question } from "../../compiler/bind/surroundings.ts";
import { componentOf, readersOf, targetOf, valuesOf } from "./question.ts";
import { asValue } from "./term.ts";

/** The object that has some fields, and their path in it. */
interface FieldGroup {
  readonly object: string;
  readonly path: string;
  readonly fields: string;
}

const unmodelledPodFields = podFields.filter((row) => !row.setting && !row.hasStatement);

const workload = "Deployment or StatefulSet";

const groups: readonly FieldGroup[] = [
  {
    object: workload,
    path: "spec.template.spec",
    fields: unmodelledPodFields.map(({ field }) => field).join(" "),
  },
  {
    object: workload,
    path: "spec.template.spec.containers[0]",
    fields:
      "args command containerSecurityContext imagePullPolicy lifecycle resizePolicy terminationMessagePolicy " +
      "volumeDevices volumeMounts workingDir",
  },
  {
    object: "Deployment",
    path: "spec",
    fields: "minReadySeconds paused progressDeadlineSeconds revisionHistoryLimit strategy",
  },
  {
    object: "Service",
    path: "spec",
    fields:
      "allocateLoadBalancerNodePorts clusterIP externalIPs externalTrafficPolicy healthCheckNodePort " +
      "internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerIP publishNotReadyAddresses " +
      "sessionAffinity sessionAffinityConfig trafficDistribution",
  },
  { object: "Ingress", path: "spec", fields: "defaultBackend" },
];

/** Other words that lead to a field, such as its own fields. */
const otherWords: Readonly<Record<string, string | undefined>> = {
  ...Object.fromEntries(unmodelledPodFields.map((row) => [row.field, row.otherWords])),
  containerSecurityContext:
    "readOnlyRootFilesystem capabilities allowPrivilegeEscalation privileged",
  imagePullPolicy: "pullPolicy",
  lifecycle: "preStop postStart",
  strategy: "updateStrategy rollingUpdate maxSurge",
};

/** The chart's key for a field of Milvus. `ROLE` is the section of a role. */
export const chartKeys: Readonly<Record<string, string>> = {
  affinity: "ROLE.affinity",
  securityContext: "ROLE.securityContext",
  containerSecurityContext: "ROLE.containerSecurityContext",
  strategy: "ROLE.strategy",
  heaptrack: "ROLE.heaptrack",
  profiling: "ROLE.profiling",
  imagePullPolicy: "image.all.pullPolicy",
  clusterIP: "service.clusterIP",
  loadBalancerIP: "service.loadBalancerIP",
  portName: "service.portName",
};

/** The operator's field below `spec.components`. */
export const operatorKeys: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    unmodelledPodFields.flatMap(({ field, operatorKey }) =>
      operatorKey ? [[field, `ROLE.${operatorKey}`]] : [],
    ),
  ),
  command: "ROLE.commands",
  imagePullPolicy: "ROLE.imagePullPolicy",
  paused: "ROLE.paused",
  containerSecurityContext: "ROLE.securityContext",
  strategy: "ROLE.rollingUpdate",
  enableRollingUpdate: "enableRollingUpdate",
  imageUpdateMode: "imageUpdateMode",
  rollingMode: "rollingMode",
  runWithSubProcess: "ROLE.runWithSubProcess",
  toolImage: "toolImage",
  toolResources: "ROLE.toolResources",
  additionalPort: "ROLE.additionalPort",
  serviceIPFamilyPolicy: "ROLE.serviceIPFamilyPolicy",
};

/** Settings that do a part of a field's job. */
const alternatives: Readonly<Record<string, string>> = {
  affinity:
    "`place` selects nodes by their labels, and `spread` keeps replicas on different nodes or zones.",
  securityContext: "On OpenShift, add `user-ids assigned` to the `target` block.",
};

let fieldsByWord: ReadonlyMap<string, string> | undefined;

/** Returns the field that a word means, in any spelling. */
export function fieldNamed(word: string): string | undefined {
  fieldsByWord ??= new Map(
    groups
      .flatMap(({ fields }) => fields.split(" "))
      .concat(Object.keys({ ...chartKeys, ...operatorKeys }))
      .flatMap((field) =>
        [field, ...(otherWords[field]?.split(" ") ?? [])].map((one) => [plainWord(one), field]),
      ),
  );
  return fieldsByWord.get(plainWord(word));
}

/** Undefined if the word is none of these fields. */
export function helpForUnmodelled(question: Question): string | undefined {
  const field = fieldNamed(question.word);
  if (field === undefined) return undefined;
  const group = groups.find(({ fields }) => fields.split(" ").includes(field));
  const mayBeCompose =
    targetOf(question) === undefined && /^(?:command|args|workingDir|imagePullPolicy)$/.test(field);
  const targets = group
    ? [...(mayBeCompose ? ["compose"] : []), ...readersOf(question)]
    : [field in chartKeys ? "helm" : "operator"];
  const ways = targets.map((target) => {
    const way = wayToSet(field, group, target, question);
    return targets.length === 1
      ? way
      : `With ${toolNames[target]}, ${way.replace(/^./, (first) => first.toLowerCase())}`;
  });
  const help = `milvusc has no setting for this. ${ways.join(". ")}. See \`milvusc explain own-settings\`.`;
  return [help, alternatives[field] ?? []].flat().join(" ");
}

const toolNames: Readonly<Record<string, string>> = {
  compose: "Compose",
  k8s: "manifests",
  helm: "Helm",
  operator: "the operator",
};

/** The fields that take one word, and no list or mapping. */
const scalarField =
  /(?:Policy|IP|Name|Mode|Image)$|^(?:hostNetwork|enableRollingUpdate|runWithSubProcess)$/;

function wayToSet(
  field: string,
  group: FieldGroup | undefined,
  target: string,
  question: Question,
): string {
  if (target === "compose") return "Set the equivalent Compose field in `compose.override.yaml`";
  const component = componentOf(question) ?? "all";
  const role = roleNames.find((name) => component.startsWith(name));
  const path = `${group?.path}.${field.replace("containerSecurity", "security")}`;
  const patch = `Patch \`${path}\` of the ${group?.object}`;
  if (target !== "helm" && target !== "operator") return `${patch} with Kustomize`;
  const ownFile = `in own.yaml, and add \`target ${target} { values "own.yaml" }\``;
  if (role === undefined && component !== "all" && component !== "roles")
    return `If the Helm chart has a value for it under ${component}, set that value ${ownFile}`;
  const key = (target === "helm" ? chartKeys : operatorKeys)[field];
  if (key === undefined) {
    if (target === "helm")
      return `${patch} in a post-renderer, because the Helm chart has no value for it`;
    return group?.object === "Service"
      ? `${patch} in services.yaml with Kustomize`
      : "The Milvus resource has no such field, but with `target k8s` you can patch any part of the manifests";
  }
  const section = (role ?? question.client)
    .replace(/node$/, "Node")
    .replace(/coord$/, target === "helm" ? "Coordinator" : "Coord");
  const whole = (target === "helm" ? "" : "spec.components.") + key.replace("ROLE", section);
  const [value] = valuesOf(question);
  if (value !== undefined && scalarField.test(field)) {
    // The operator takes these fields for all roles too.
    const ownKey = role === undefined ? whole.replace(`.${section}.`, ".") : whole;
    const scope =
      role !== undefined && key.startsWith("image.all") ? ", which applies to all roles" : "";
    return `Use \`target ${target} { set ${ownKey} ${asValue(value)} }\`${scope}`;
  }
  const others =
    role === undefined && key.includes("ROLE") ? ", and the same value for each other role," : "";
  return `Set \`${whole}\`${others} ${ownFile}`;
}
