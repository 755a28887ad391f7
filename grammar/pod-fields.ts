/**
 * The fields of a pod's spec. A row with a `setting` gives `place` that setting, and all else follows from the row:
 * the output of each target, the warning where a target lacks the field, `import`, `diff` and the dictionary.
 * For a field that the language cannot set, the dictionary says how to patch it.
 */

/** A setting of `place` that takes one name, such as that of a class. */
export interface PodSetting {
  readonly keyword: string;
  /** What the reference calls the value, in capitals. */
  readonly argument: string;
  readonly summary: string;
}

export interface PodField {
  /** The name in Kubernetes. */
  readonly field: string;
  readonly setting?: PodSetting;
  /** The field has statements of its own, which are more than one name. */
  readonly hasStatement?: true;
  /** Other words that users try for it, with spaces between them. */
  readonly otherWords?: string;
  /** The field of a role in the operator's resource, if it has one. */
  readonly operatorKey?: string;
  /** The pods of upgrades and moves need it to run where the store runs, so they take it from the store's pods. */
  readonly isInherited?: true;
}

export const podFields: readonly PodField[] = [
  { field: "affinity", otherWords: "nodeAffinity podAffinity", operatorKey: "affinity" },
  { field: "automountServiceAccountToken" },
  { field: "containers", otherWords: "sidecars extraContainers", operatorKey: "sidecars" },
  { field: "dnsConfig" },
  { field: "dnsPolicy", operatorKey: "dnsPolicy" },
  { field: "enableServiceLinks" },
  { field: "hostAliases" },
  { field: "hostIPC" },
  { field: "hostname" },
  { field: "hostNetwork", operatorKey: "hostNetwork" },
  { field: "hostPID" },
  { field: "hostUsers" },
  { field: "imagePullSecrets", hasStatement: true, isInherited: true },
  { field: "initContainers", operatorKey: "initContainers" },
  { field: "nodeName" },
  { field: "nodeSelector", hasStatement: true, isInherited: true },
  { field: "preemptionPolicy" },
  {
    field: "priorityClassName",
    setting: { keyword: "priority-class", argument: "CLASS", summary: "PriorityClass of the pods" },
    otherWords: "priorityClass priority",
    operatorKey: "priorityClassName",
  },
  { field: "readinessGates" },
  { field: "resourceClaims" },
  {
    field: "runtimeClassName",
    setting: {
      keyword: "runtime-class",
      argument: "CLASS",
      summary: "RuntimeClass of the pods, such as nvidia",
    },
    otherWords: "runtimeClass",
    isInherited: true,
  },
  { field: "schedulerName", operatorKey: "schedulerName" },
  { field: "schedulingGates" },
  {
    field: "securityContext",
    otherWords:
      "podSecurityContext runAsUser runAsGroup runAsNonRoot fsGroup seccompProfile sysctls",
    operatorKey: "securityContext",
    isInherited: true,
  },
  { field: "shareProcessNamespace" },
  { field: "subdomain" },
  { field: "tolerations", hasStatement: true, isInherited: true },
  { field: "volumes" },
];

/** The rows that have a setting, in the order of the output. */
export const podSettings: readonly (PodField & PodSetting)[] = podFields.flatMap((row) =>
  row.setting ? [{ ...row, ...row.setting }] : [],
);
