/**
 * Kubernetes' scheduler and controllers on nodes that exist only as objects. This file plays the kubelets, and a
 * provisioner of local volumes.
 */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export const labels = { host: "kubernetes.io/hostname", zone: "topology.kubernetes.io/zone" };

const collections = {
  Deployment: "/apis/apps/v1/namespaces/@/deployments",
  StatefulSet: "/apis/apps/v1/namespaces/@/statefulsets",
  PodDisruptionBudget: "/apis/policy/v1/namespaces/@/poddisruptionbudgets",
  ReplicaSet: "/apis/apps/v1/namespaces/@/replicasets",
  Pod: "/api/v1/namespaces/@/pods",
  PersistentVolumeClaim: "/api/v1/namespaces/@/persistentvolumeclaims",
};

export async function startCluster(bin, kubeconfig) {
  const { clusters, users } = JSON.parse(readFileSync(kubeconfig, "utf8"));
  const flags = [
    `--kubeconfig=${kubeconfig}`,
    "--leader-elect=false",
    "--secure-port=0",
    "--kube-api-qps=500",
  ];
  const controllers =
    "--controllers=deployment,replicaset,statefulset,disruption,persistentvolume-binder";

  function call(method, path, body) {
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const headers = { authorization: `Bearer ${users[0].user.token}`, "content-type": type };
    return new Promise((resolve, reject) => {
      const options = { method, headers, rejectUnauthorized: false };
      const sent = request(clusters[0].cluster.server + path, options, async (response) => {
        const answer = JSON.parse(Buffer.concat(await response.toArray()).toString());
        // A pod is gone, a volume exists, or a budget refuses an eviction.
        const isExpected =
          response.statusCode < 300 || [404, 409, 429].includes(response.statusCode);
        if (isExpected) resolve(answer);
        else reject(new Error(`${path}: ${answer.message}`));
      });
      sent.on("error", reject).end(body && JSON.stringify(body));
    });
  }

  await call("POST", "/apis/storage.k8s.io/v1/storageclasses", {
    metadata: { name: "local" },
    provisioner: "example.com/local",
    volumeBindingMode: "WaitForFirstConsumer",
  });
  const children = [
    spawn(join(bin, "kube-scheduler"), flags, { stdio: "ignore" }),
    spawn(join(bin, "kube-controller-manager"), [...flags, controllers], { stdio: "ignore" }),
  ];

  let installations = 0;
  return {
    install: (objects, nodes) => install(call, `n${++installations}`, objects, nodes),
    stop: () => {
      for (const child of children) child.kill("SIGKILL");
    },
  };
}

/** Keeps what decides where pods run. An autoscaler holds its workload at the smallest size. */
function forScheduling({ kind, metadata: { name }, spec }, objects) {
  if (kind === "PodDisruptionBudget") return { metadata: { name }, spec };
  const { containers, affinity, topologySpreadConstraints, nodeSelector, tolerations } =
    spec.template.spec;
  const pod = {
    containers: containers.map(({ name, resources }) => ({ name, image: "none", resources })),
    ...{ affinity, topologySpreadConstraints, nodeSelector, tolerations },
  };
  const scaler = objects.find((object) => object.spec?.scaleTargetRef?.name === name);
  return {
    metadata: { name },
    spec: {
      ...spec,
      replicas: scaler?.spec.minReplicas ?? spec.replicas ?? 1,
      minReadySeconds: 0,
      template: { metadata: { labels: spec.template.metadata.labels }, spec: pod },
      volumeClaimTemplates: spec.volumeClaimTemplates
        ?.slice(0, 1)
        .map((claim) => ({ ...claim, spec: { ...claim.spec, storageClassName: "local" } })),
    },
  };
}

async function install(call, namespace, objects, nodes) {
  const path = (kind) => collections[kind].replace("@", namespace);
  const list = async (kind) => (await call("GET", path(kind))).items;
  const taint = (name, key) =>
    call("PATCH", `/api/v1/nodes/${name}`, {
      spec: { taints: key ? [{ key, effect: "NoSchedule" }] : [] },
    });

  await call("POST", "/api/v1/namespaces", { metadata: { name: namespace } });
  for (const { name, zone, allocatable, taintKey } of nodes) {
    const metadata = { name, labels: { [labels.host]: name, [labels.zone]: zone } };
    await call("POST", "/api/v1/nodes", {
      metadata,
      status: { allocatable, capacity: allocatable },
    });
    await taint(name, taintKey);
  }

  let wanted = 0;
  for (const object of objects.filter(({ kind }) => /Deployment|StatefulSet|Budget/.test(kind))) {
    const { spec } = await call("POST", path(object.kind), forScheduling(object, objects));
    wanted += spec.replicas ?? 0;
  }

  let hasVolumes = false;
  async function provision({ metadata: { name, uid, annotations }, spec }) {
    const node = annotations?.["volume.kubernetes.io/selected-node"];
    if (spec.volumeName || !node) return;
    const matchExpressions = [{ key: labels.host, operator: "In", values: [node] }];
    await call("POST", "/api/v1/persistentvolumes", {
      metadata: { name: uid },
      spec: {
        storageClassName: "local",
        accessModes: spec.accessModes,
        capacity: spec.resources.requests,
        claimRef: { namespace, name, uid },
        local: { path: "/none" },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      },
    });
  }

  /** Starts the pods that have a node, until `findRest` finds nothing or the rounds are over. Returns what it found. */
  async function runUntil(findRest, rounds = 600) {
    const status = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
    for (let round = 0; ; round += 1) {
      const pods = await list("Pod");
      const rest = await findRest(pods);
      if (rest.length === 0 || round === rounds) return rest;

      if (!hasVolumes) await Promise.all((await list("PersistentVolumeClaim")).map(provision));
      // A pod stops for one round. If it vanished at once, its budget could count its successor as evicted for minutes.
      for (const { metadata } of pods.filter((pod) => pod.metadata.deletionTimestamp))
        await call("DELETE", `${path("Pod")}/${metadata.name}?gracePeriodSeconds=0`);
      const placed = pods.filter((pod) => pod.spec.nodeName && pod.status.phase !== "Running");
      await Promise.all(
        placed.map(({ metadata }) =>
          call("PATCH", `${path("Pod")}/${metadata.name}/status`, { status }),
        ),
      );
      await sleep(250);
    }
  }

  const namesOf = (pods) => pods.map(({ metadata }) => metadata.name);
  return {
    pods: () => list("Pod"),
    /** Returns the pods that do not start. */
    settle: (rounds) =>
      runUntil(
        (pods) =>
          pods.length === wanted
            ? namesOf(pods.filter(({ status }) => status.phase !== "Running"))
            : ["missing pods"],
        rounds,
      ),
    /** Returns the pods that a budget keeps on the node, and uncordons it. */
    async drain(node, rounds) {
      hasVolumes = true;
      await taint(node, "node.kubernetes.io/unschedulable");
      const kept = await runUntil(async (pods) => {
        const names = namesOf(pods.filter(({ spec }) => spec.nodeName === node));
        const evict = (name) =>
          call("POST", `${path("Pod")}/${name}/eviction`, {
            apiVersion: "policy/v1",
            kind: "Eviction",
            metadata: { name },
          });
        await Promise.all(names.map(evict));
        return names;
      }, rounds);
      await taint(node);
      return kept;
    },
    async remove() {
      for (const kind of Object.keys(collections))
        await call("DELETE", `${path(kind)}?gracePeriodSeconds=0`);
      await call("DELETE", "/api/v1/nodes");
    },
  };
}
