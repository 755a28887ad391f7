/** Upgrade commands for plain manifests, Helm and the operator. Data is copied with VolumeSnapshots. */
import { roleNames } from "../../catalog/products.ts";
import type { Commands } from "../../changes/shell.ts";
import type { View, Workload } from "../../changes/view.ts";
import type { Platform } from "./platform.ts";

/** The parts that differ between plain manifests, Helm and the operator. */
interface Format extends Pick<Platform, "name" | "start" | "stop"> {
  /** The name of the cluster, release or resource, and its namespace. */
  readonly place: (view: View) => readonly [name: string, namespace: string];
  /** Deletes the workloads but keeps their PVCs. */
  readonly clear: (view: View) => Commands;
  /** Selects the cluster's PVCs by release label, or by PVC name if there is no label. Defaults to `[name]`. */
  readonly owners?: (name: string) => readonly string[];
  readonly what?: string;
}

export const k8s = platformOf({
  name: "Kubernetes manifests",
  place: ({ emitted, place }) => [emitted.cluster, place],
  stop: (view) => scaleDown(view.emitted.cluster, view.place),
  start: (before, after, first) => [
    ...first.map((role) => `kubectl apply -k . -l app.kubernetes.io/component=${role}`),
    "kubectl apply -k .",
    ...deleteGone(before, after, after.place),
    `for one in ${after.workloads.filter(isMilvus).map(resourceOf).join(" ")}; do`,
    `  kubectl --namespace ${after.place} rollout status $one --timeout=1h`,
    "done",
  ],
  clear: ({ emitted, place }) => [
    `kubectl --namespace ${place} delete deployment,statefulset -l app.kubernetes.io/instance=${emitted.cluster}`,
  ],
});

export const helm = platformOf({
  name: "Helm",
  place: placeOf,
  stop: (view) => scaleDown(...placeOf(view)),
  start: (before, after) => [
    "helm repo update",
    // Apply the extra manifests first: new roles need their NetworkPolicies to become ready.
    ...beside(after),
    `${startLine(after)} --wait --timeout 1h`,
    ...deleteGone(before, after, placeOf(after)[1]),
  ],
  // Delete by both labels, because the Milvus chart and the dependency charts label the release differently.
  clear: (view) =>
    ["app.kubernetes.io/instance", "release"].map(
      (label) =>
        `kubectl --namespace ${placeOf(view)[1]} delete deployment,statefulset -l ${label}=${placeOf(view)[0]}`,
    ),
});

export const operator = platformOf({
  name: "the Milvus operator",
  place: placeOf,
  stop: (view) => {
    const [name, namespace] = placeOf(view);
    const roles = view.workloads.filter(isMilvus).map((one) => `"${one.name}":{"replicas":0}`);
    return [
      `${patch(view)} '{"spec":{"components":{${roles.join(",")}}}}'`,
      `kubectl --namespace ${namespace} wait milvus ${name} --for=jsonpath='{.status.status}'=Stopped --timeout=1h`,
    ];
  },
  start: (before, after) => {
    const [name, namespace] = placeOf(after);
    return [
      ...beside(after),
      startLine(after),
      `kubectl --namespace ${namespace} wait milvus ${name} --for=condition=milvusupdated --timeout=1h`,
      ...deleteGone(before, after, namespace),
    ];
  },
  clear: (view) => {
    const [name, namespace] = placeOf(view);
    const stores = view.workloads
      .filter((one) => !isMilvus(one))
      .map((one) => `"${one.name}":{"inCluster":{"deletionPolicy":"Delete"}}`);
    return [
      `${patch(view)} '{"spec":{"dependencies":{${stores.join(",")}}}}'`,
      `kubectl --namespace ${namespace} delete milvus ${name}`,
    ];
  },
  // The operator installs one Helm release per dependency. `NAME-data` is the PVC of a standalone.
  owners: (name) => ["etcd", "minio", "pulsar", "kafka", "data"].map((part) => `${name}-${part}`),
  what: "milvus",
});

function platformOf({ name, place, stop, start, clear, owners, what }: Format): Platform {
  const kubectl = (view: View) => `kubectl --namespace ${place(view)[1]}`;
  const ownersOf = (view: View) => {
    const [instance] = place(view);
    return (owners?.(instance) ?? [instance]).map((one) => `"${one}"`).join(", ");
  };
  const waitForSnapshots = (view: View, copy: string, timeout: string) => [
    `${kubectl(view)} wait ${snapshots(copy)} \\`,
    `  --for=jsonpath='{.status.readyToUse}'=true --timeout=${timeout}`,
  ];
  return {
    name,
    needs:
      "jq, and volumes that support snapshots: `kubectl get volumesnapshotclass` must list a class",
    starting: "some minutes",
    copying: "Snapshots take seconds to minutes, whatever the amount of data.",
    stop,
    copy: (running, copy) => [
      // Skip PVCs of other applications. Also skip PVCs with an owner: those are caches, deleted with their pod.
      `${kubectl(running)} get pvc -o json | jq '.items |= map(select(.metadata | .ownerReferences == null and`,
      `  (.labels["app.kubernetes.io/instance"] // .labels.release // .name | IN(${ownersOf(running)}))`,
      `))' > claims-${copy}.json`,
      "jq '.items[] | {",
      '  apiVersion: "snapshot.storage.k8s.io/v1", kind: "VolumeSnapshot",',
      `  metadata: {name: (.metadata.name + "-${copy}")},`,
      "  spec: {source: {persistentVolumeClaimName: .metadata.name}}",
      // Unlike `apply`, `create` fails if there is an earlier snapshot with this name.
      `}' claims-${copy}.json | ${kubectl(running)} create -f -`,
      ...waitForSnapshots(running, copy, "1h"),
    ],
    resume: (running) => start(running, running, []),
    start,
    look: (running) => [
      `${kubectl(running)} get pods -o custom-columns='${columns}'`,
      ...(what === undefined ? [] : [`${kubectl(running)} get ${what}`]),
    ],
    restore: (running, copy) => [
      ...waitForSnapshots(running, copy, "10s"),
      ...clear(running),
      `${kubectl(running)} delete --ignore-not-found -f claims-${copy}.json`,
      "jq '.items[] | {",
      "  apiVersion, kind,",
      // Drop `kubernetes.io/` annotations, which describe the deleted volume. Helm, Argo CD and Flux need the rest.
      "  metadata: (.metadata | {name, labels,",
      '    annotations: (.annotations // {} | with_entries(select(.key | contains("kubernetes.io/") | not)))}),',
      "  spec: ((.spec | {accessModes, resources, storageClassName}) + {dataSource: {",
      `    apiGroup: "snapshot.storage.k8s.io", kind: "VolumeSnapshot", name: (.metadata.name + "-${copy}")}})`,
      `}' claims-${copy}.json | ${kubectl(running)} apply -f -`,
    ],
    forget: (running, copy) => [`${kubectl(running)} delete ${snapshots(copy)}`],
  };
}

/** The snapshots of a copy, as arguments for kubectl. */
function snapshots(copy: string): string {
  return `volumesnapshot $(jq -r '.items[].metadata.name + "-${copy}"' claims-${copy}.json)`;
}

const columns =
  "POD:.metadata.name,READY:.status.containerStatuses[*].ready,IMAGE:.spec.containers[*].image";

function isMilvus({ component }: Workload): boolean {
  return roleNames.includes(component);
}

/** Splits a place such as `prod in milvus` into name and namespace. */
function placeOf({ place }: View): readonly [name: string, namespace: string] {
  const [name = "", namespace = ""] = place.split(" in ");
  return [name, namespace];
}

function scaleDown(instance: string, namespace: string): Commands {
  const selector = `-l app.kubernetes.io/instance=${instance},app.kubernetes.io/name=milvus`;
  return [
    `kubectl --namespace ${namespace} scale deployment,statefulset ${selector} --replicas=0`,
    `kubectl --namespace ${namespace} wait pod ${selector} --for=delete --timeout=1h`,
  ];
}

function patch(view: View): string {
  const [name, namespace] = placeOf(view);
  return `kubectl --namespace ${namespace} patch milvus ${name} --type=merge -p`;
}

/** The command that starts the cluster, from the header of the emitted files. */
function startLine({ emitted }: View): string {
  const line = emitted.header.find((one) => one.startsWith("Start:")) ?? "";
  return line.replace(/^Start:\s+/, "").replace(" --create-namespace", "");
}

/** Commands that apply the extra manifests, for objects that the chart or operator cannot create. */
function beside({ emitted }: View): Commands {
  return emitted.header.flatMap(
    (line) => /^Apply in addition.*: (kubectl .*)$/.exec(line)?.[1] ?? [],
  );
}

function resourceOf({ name }: Pick<Workload, "name">): string {
  return name.replace(/^\S+/, (kind) => kind.toLowerCase()).replace(" ", "/");
}

/** Deletes objects that are no longer in the files, because `kubectl apply` does not. */
function deleteGone(before: View, after: View, namespace: string): Commands {
  const gone = Object.keys(before.others)
    .filter((name) => /^[A-Z]\w+ \S+$/.test(name) && !Object.hasOwn(after.others, name))
    .map((name) => resourceOf({ name }));
  return gone.length === 0
    ? []
    : [`kubectl --namespace ${namespace} delete --ignore-not-found ${gone.join(" ")}`];
}
