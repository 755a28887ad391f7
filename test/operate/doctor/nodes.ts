/** The emitted manifests as pods on three nodes with local volumes, and a kubectl that lists them. */

import { oncePerText } from "../../../src/base/text/once.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { parseObservations } from "../../../src/operate/doctor/parse.ts";
import { emit } from "../apply/decisions/objects.ts";
import { clock } from "./milvus.ts";
import { observeWith } from "./support.ts";

export const [hostKey, zoneKey] = ["kubernetes.io/hostname", "topology.kubernetes.io/zone"];
const longAgo = new Date((clock - 3600) * 1000).toISOString();
const condition = (type, status, more = {}) => ({
  type,
  status,
  lastTransitionTime: longAgo,
  ...more,
});

export const statementsOf = ({ unit = "host", queue = `kafka(3) { spread ${unit} }` } = {}) => `
  survive ${unit}; roles { spread ${unit} }
  mixcoord x2; proxy x2; streamingnode x3; querynode x3
  config { queryCoord.clusterLevelLoadReplicaNumber 2 }
  storage ${queue}, etcd(3) { spread ${unit} }, minio(6) { spread ${unit}; sync off; heal off }`;

export const createNode = (number, spec = {}, zone = `zone${number}`) => ({
  kind: "Node",
  metadata: { name: `node${number}`, labels: { [hostKey]: `node${number}`, [zoneKey]: zone } },
  spec,
  status: { conditions: [condition("Ready", "True")] },
});

export const affinityTo = (key, value) => ({
  required: {
    nodeSelectorTerms: [{ matchExpressions: [{ key, operator: "In", values: [value] }] }],
  },
});

const emitOnce = oncePerText((statements) => emit(statements, { mode: "distributed" }));

/** Pod N of each workload is on node N + 1, unless `moved` names another. */
export async function createCluster({ moved = {}, ...options } = {}) {
  const statements = statementsOf(options);
  const objects = structuredClone(await emitOnce(statements));
  const ofKind = (wanted) => objects.filter(({ kind }) => kind === wanted);
  const lists = {
    nodes: [1, 2, 3].map((number) => createNode(number)),
    deployments: ofKind("Deployment"),
    statefulsets: ofKind("StatefulSet"),
    services: ofKind("Service"),
    networkpolicies: ofKind("NetworkPolicy"),
    pods: [],
    persistentvolumeclaims: [],
    persistentvolumes: [],
    events: [],
  };
  const workloads = [...lists.deployments, ...lists.statefulsets];
  for (const workload of workloads) {
    workload.metadata.uid = workload.metadata.name;
    for (let index = 0; index < workload.spec.replicas; index += 1) {
      const name = `${workload.metadata.name}-${index}`;
      addPod(lists, workload, name, moved[name] ?? `node${(index % 3) + 1}`);
    }
  }

  const podsOn = (node) => lists.pods.filter(({ spec }) => spec.nodeName === node);
  const named = (kind, name) => lists[kind].find(({ metadata }) => metadata.name === name);
  function vacate(node) {
    const message =
      "0/3 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity.";
    for (const pod of podsOn(node)) {
      const isMember = pod.metadata.ownerReferences[0].kind === "StatefulSet";
      pod.spec.nodeName = isMember ? undefined : "node1";
      if (isMember)
        pod.status = {
          phase: "Pending",
          conditions: [condition("PodScheduled", "False", { reason: "Unschedulable", message })],
        };
    }
  }

  return {
    lists,
    workloads,
    named,
    podsOn,
    switchOff(node) {
      named("nodes", node).status.conditions[0].status = "Unknown";
      for (const pod of podsOn(node)) pod.status.conditions[0].status = "False";
    },
    drain(node) {
      named("nodes", node).spec.unschedulable = true;
      vacate(node);
    },
    remove(node) {
      lists.nodes.splice(lists.nodes.indexOf(named("nodes", node)), 1);
      vacate(node);
    },
    crash(name) {
      const { status } = named("pods", name);
      status.conditions = [condition("Ready", "False")];
      Object.assign(status.containerStatuses[0], {
        ready: false,
        restartCount: 3,
        state: { waiting: { reason: "CrashLoopBackOff" } },
        lastState: { terminated: { exitCode: 1, startedAt: longAgo } },
      });
    },
    examine: (choices) => examine(statements, lists, choices),
  };
}

function addPod(lists, { kind, metadata, spec }, name, nodeName) {
  const volumes = (spec.volumeClaimTemplates ?? []).map((template) => {
    const claimName = `${template.metadata.name}-${name}`;
    lists.persistentvolumeclaims.push({
      kind: "PersistentVolumeClaim",
      metadata: {
        name: claimName,
        annotations: { "volume.kubernetes.io/selected-node": nodeName },
      },
      spec: { volumeName: `pv-${name}` },
      status: { phase: "Bound" },
    });
    lists.persistentvolumes.push({
      metadata: { name: `pv-${name}` },
      spec: { nodeAffinity: affinityTo(hostKey, nodeName) },
    });
    return { name: template.metadata.name, persistentVolumeClaim: { claimName } };
  });

  const owner =
    kind === "Deployment"
      ? { kind: "ReplicaSet", name: `${metadata.name}-abc` }
      : { kind, name: metadata.name, uid: metadata.uid };
  const running = { ready: true, restartCount: 0, state: { running: { startedAt: longAgo } } };
  lists.pods.push({
    kind: "Pod",
    metadata: { ...spec.template.metadata, name, ownerReferences: [owner] },
    spec: { ...spec.template.spec, initContainers: [], nodeName, volumes },
    status: {
      phase: "Running",
      conditions: [condition("Ready", "True"), condition("ContainersReady", "True")],
      containerStatuses: [{ name: spec.template.spec.containers[0].name, ...running }],
    },
  });
}

/** Returns the same objects for equal files, whose YAML is then parsed only once. */
const shareFiles = oncePerText(JSON.parse);

/** The diagnosis comes from the saved observations. `logs` has a line for some pods. */
async function examine(statements, lists, { forbidden = [], logs = {} } = {}) {
  const refusal = (resource) => ({ status: 1, errors: `cannot list resource "${resource}"` });
  const answer = ([, , verb, subject]) => {
    if (verb === "exec") return refusal("pods/exec");
    if (verb === "logs")
      return logs[subject] && `${new Date((clock - 5) * 1000).toISOString()} ${logs[subject]}`;
    return forbidden.includes(subject) ? refusal(subject) : { items: lists[subject] ?? [] };
  };
  const program = `cluster shop distributed < milvus 2.6.27\n${statements}\ntarget k8s { namespace shop } >`;
  const { seen, calls } = await observeWith(answer, [], { files: { "cluster.mvs": program } });

  const saved = parseObservations(printObservations(seen));
  saved.files.main = shareFiles(JSON.stringify(saved.files.main));
  const diagnosis = await analyse(saved);
  const findings = (code) => diagnosis.diagnostics.filter((finding) => finding.code === code);
  return { ...diagnosis, calls, findings, codes: diagnosis.diagnostics.map(({ code }) => code) };
}
