/** What must hold for the objects in a namespace, whoever created them. Each property returns its violations. */
import { parse } from "yaml";
import { isMilvus } from "../../../src/ir/queries.ts";
import type { Deployment } from "../../../src/ir/schema.ts";
import {
  metadataOf,
  placement,
  readSettings,
  storageClassOf,
} from "../../../targets/shared/kubernetes/settings.ts";
import { matches } from "../../targets/equivalence/from-kubernetes.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";

interface Input {
  readonly objects: readonly Tree[];
  readonly deployment: Deployment;
  readonly target: string;
  /** The messages of the target's warnings. What they name need not hold. */
  readonly warnings: readonly string[];
}

/** The component whose settings a workload must follow, by the end of its name. */
function ownerOf(name: string, { components }: Deployment) {
  const pulsar = /-pulsar(?:v3)?-([a-z-]+)$/.exec(name)?.[1];
  const helpers: Tree = {
    proxy: "broker",
    recovery: "bookie",
    "bookie-init": "zookeeper",
    "pulsar-init": "zookeeper",
  };
  const last = name
    .replace(/-[01]$/, "")
    .replace(/.*-/, "")
    .replace("zookeeper", "kafka");
  const grouped = components.find((one) => one.resourceGroup && name.endsWith(`-${one.name}`));
  if (grouped !== undefined) return grouped;
  const names = pulsar ? ["pulsar", `pulsar-${helpers[pulsar] ?? pulsar}`] : [last];
  return components.find((one) => names.includes(one.name));
}

function worldOf(input: Input) {
  const { objects, deployment, target, warnings } = input;
  const workloads = objects.flatMap(({ kind, metadata: { name }, spec }) => {
    const template = (spec?.jobTemplate?.spec ?? spec)?.template;
    if (template === undefined || spec.replicas === 0) return [];
    const owner = ownerOf(name, deployment);
    if (owner === undefined) throw new Error(`${name} belongs to no component`);
    const pod = template.spec;
    const labels = kind === "Job" ? { "job-name": name } : template.metadata.labels;
    const containers: Tree[] = [...pod.containers, ...(pod.initContainers ?? [])];
    return [
      {
        kind,
        name,
        spec,
        pod,
        labels,
        containers,
        owner,
        annotations: template.metadata?.annotations,
      },
    ];
  });
  const all = (wanted: string) => objects.filter(({ kind }) => kind === wanted);
  return {
    ...input,
    workloads,
    all,
    options: readSettings(deployment, target),
    named: (kind: string, name: string) => all(kind).find(({ metadata }) => metadata.name === name),
    isWarned: (...words: string[]) =>
      warnings.some((one) => words.every((word) => one.includes(word))),
    hasMilvus: workloads.some(({ owner }) => isMilvus(owner)),
  };
}

type World = ReturnType<typeof worldOf>;

function amount(quantity: unknown): number {
  const units: Tree = {
    m: 1e-3,
    k: 1e3,
    M: 1e6,
    G: 1e9,
    Ki: 2 ** 10,
    Mi: 2 ** 20,
    Gi: 2 ** 30,
    Ti: 2 ** 40,
  };
  return Number.parseFloat(String(quantity)) * (units[String(quantity).replace(/[\d.]/g, "")] ?? 1);
}

function* requests({ workloads }: World) {
  for (const { name, containers } of workloads)
    for (const { resources } of containers)
      for (const [what, limit] of Object.entries(resources?.limits ?? {}))
        if (amount(resources.requests?.[what]) > amount(limit))
          yield `${name} requests more ${what} than its limit`;
}

/** `host:port` of all that Milvus, Attu, backups and routes connect to. */
function* dialled({ workloads, all, objects }: World): Generator<string> {
  for (const { containers, owner } of workloads) {
    if (!isMilvus(owner) && !["attu", "backup"].includes(owner.name)) continue;
    const text = JSON.stringify(containers.map(({ command, env }) => [command, env]));
    yield* text.match(/[a-z][\w.-]+:\d{2,5}\b/g) ?? [];
    for (const [, key, host] of text.matchAll(/(milvus\.\w+)\.address=([\w.-]+)/g))
      yield `${host}:${new RegExp(`${key}.port=(\\d+)`).exec(text)?.[1]}`;
  }
  for (const { data } of all("ConfigMap")) {
    const { etcd, minio, pulsar, kafka } = parse(data?.["default.yaml"] ?? "{}");
    if (workloads.some(({ owner }) => owner.name === "etcd")) yield* etcd?.endpoints ?? [];
    if (minio && workloads.some(({ owner }) => owner.name === "minio"))
      yield `${minio.address}:${minio.port}`;
    if (pulsar) yield `${pulsar.address}:${pulsar.port}`;
    if (kafka) yield kafka.brokerList;
  }
  for (const rule of objects.flatMap(({ spec }) => spec?.rules ?? [])) {
    for (const { backend } of rule.http?.paths ?? [])
      yield `${backend.service.name}:${backend.service.port.number}`;
    for (const { name, port } of rule.backendRefs ?? []) yield `${name}:${port}`;
  }
}

function* addresses(world: World) {
  const { deployment, named, workloads, hasMilvus } = world;
  const outside = deployment.externals.flatMap((one) => one.addresses.map(({ host }) => host));
  for (const address of new Set(dialled(world))) {
    const [host = "", port] = address.split(":");
    if (outside.some((one) => address.includes(one)) || (!hasMilvus && host.includes("-milvus")))
      continue;
    const [first = "", second = ""] = host.split(".");
    const service = named("Service", first) ?? named("Service", second);
    if (service === undefined && /\.(?:com|net|org|example)$/.test(host)) continue;
    if (!service?.spec.ports.some((one: Tree) => one.port === Number(port)))
      yield `no Service has ${address}`;
    else if (hasMilvus && !workloads.some(({ labels }) => matches(service.spec.selector, labels)))
      yield `${address} has no pods`;
  }
}

function* placed({ workloads, options, isWarned }: World) {
  for (const { name, kind, pod, owner, spec } of workloads) {
    const { nodeSelector = [], tolerations = [] } = placement(owner, options);
    const isPlaced =
      matches(Object.fromEntries(nodeSelector), pod.nodeSelector ?? {}) &&
      tolerations.length === (pod.tolerations ?? []).length;
    if (!isPlaced && !isWarned('"place"', kind === "Job" ? "Jobs" : `on ${owner.group}`))
      yield `${name} is not placed`;
    const rules = JSON.stringify([pod.affinity, pod.topologySpreadConstraints]);
    if (
      owner.spread &&
      spec.replicas > 1 &&
      !rules.includes(`io/${owner.spread}`) &&
      !isWarned('"spread"', owner.group)
    )
      yield `${name} is not spread`;
  }
}

function* scaling({ workloads, all, target }: World) {
  for (const { name, spec, labels, owner } of workloads) {
    const budgets = all("PodDisruptionBudget").filter((one) =>
      matches(one.spec.selector.matchLabels, labels),
    );
    if (budgets.length !== ((owner.maxCount ?? spec.replicas) > 1 ? 1 : 0))
      yield `${name} has ${budgets.length} budgets`;
    const scaler = all("HorizontalPodAutoscaler").find(
      (one) => one.spec.scaleTargetRef.name === name,
    );
    if (scaler?.spec.maxReplicas !== owner.maxCount) yield `${name} has the wrong autoscaler`;
    if (scaler && target === "helm" && spec.replicas !== undefined)
      yield `${name} has fixed replicas`;
  }
}

function* metadata({ workloads, named, options, isWarned }: World) {
  for (const workload of workloads) {
    const { name, kind, pod, owner } = workload;
    const account = named("ServiceAccount", pod.serviceAccountName);
    if (!account && (pod.serviceAccountName ?? "default") !== "default")
      yield `${name} has no ServiceAccount`;
    if (kind === "Job") continue;
    const isHelper = owner.name === "kafka" && name.endsWith("zookeeper");
    const others = {
      serviceaccount: account?.metadata,
      [kind.toLowerCase()]: named(kind, name).metadata,
    };
    for (const [what, found] of Object.entries<Tree>({ pod: workload, ...(!isHelper && others) }))
      for (const field of ["annotations", "labels"] as const)
        for (const [key, value] of metadataOf(owner, options, what, field) ?? [])
          if (found?.[field]?.[key] !== value && !isWarned(key, what, owner.group))
            yield `the ${what} of ${name} lacks ${key}`;
  }
}

function* variables({ workloads, all, isWarned }: World) {
  for (const { name, pod, owner } of workloads.filter((one) => one.name.endsWith(one.owner.role))) {
    const env: Tree[] = pod.containers[0].env ?? [];
    const data = all("ConfigMap").find((one) => one.metadata.name === name)?.data;
    if (new Set(env.map((one) => one.name)).size < env.length && !isWarned("twice", owner.name))
      yield `${name} repeats a variable`;
    for (const { name: key, value } of owner.variables)
      if (
        String(value).includes("{{") &&
        (env.find((one) => one.name === key)?.value ?? data?.[key]) !== value
      )
        yield `${key} of ${name} is not the written text`;
  }
}

function* exposed({ all, options, deployment }: World) {
  const outside = all("Service").filter(({ spec }) => (spec.type ?? "ClusterIP") !== "ClusterIP");
  const ports = outside.flatMap(({ spec }) => spec.ports.map(({ port }: Tree) => port));
  const client = deployment.publications.find(
    (one) => one.endpoint === "client" && /proxy|standalone/.test(one.component),
  );
  if (String(ports) !== (options.serviceType === "ClusterIP" ? "" : String(client?.port ?? 19530)))
    yield `the ports ${ports} leave the cluster`;
}

function* policies({ all, workloads, options }: World) {
  const selecting = (labels: Tree) =>
    all("NetworkPolicy").filter(({ spec }) => matches(spec.podSelector.matchLabels ?? {}, labels))
      .length;
  for (const { name, labels } of workloads) {
    if (selecting(labels) !== Number(options.hasPolicies))
      yield `${name} has ${selecting(labels)} policies`;
    if (
      selecting({
        ...labels,
        release: "other",
        "job-name": "other",
        "app.kubernetes.io/instance": "other",
      }) > 0
    )
      yield `a policy selects the ${name} of another release`;
  }
}

function* platform({ deployment, workloads, options, named, isWarned }: World) {
  for (const { name, spec, pod, owner } of workloads) {
    const volumes: Tree[] = pod.volumes ?? [];
    const claims = [
      ...(spec.volumeClaimTemplates ?? []),
      ...volumes.flatMap(
        (one) =>
          one.ephemeral?.volumeClaimTemplate ??
          named("PersistentVolumeClaim", one.persistentVolumeClaim?.claimName) ??
          [],
      ),
    ];
    const isExcused = name.endsWith("kafka-zookeeper") && isWarned("Kafka's ZooKeeper");
    if (
      claims.some(
        (one) =>
          (one.spec.storageClassName ?? undefined) !==
          ((one.metadata?.name?.endsWith("-logs") && deployment.logFiles?.storageClass) ||
            storageClassOf(owner, options)),
      ) &&
      !isExcused
    )
      yield `${name} has the wrong storage class`;
    const hasIds = /"(?:runAsUser|runAsGroup|fsGroup)":\d/.test(JSON.stringify(pod));
    const groups = pod.securityContext?.supplementalGroups ?? [];
    if (options.assignedIds && isMilvus(owner) && owner.user && !groups.includes(owner.user.gid))
      yield `${name} lacks the group of its image`;
    if (options.assignedIds && hasIds && !(isMilvus(owner) && isWarned("IDs")))
      yield `${name} names a user or group`;
  }
}

/** CRI-O refuses an image without a registry. */
function* images({ workloads }: World) {
  for (const { name, containers } of workloads)
    for (const { image } of containers)
      if (!hasRegistry(image)) yield `${name} has the short image name ${image}`;
}

export function hasRegistry(image: string): boolean {
  return /^(?:[^/]+[.:][^/]+|localhost)\//.test(image);
}

export function violations(input: Input): readonly string[] {
  const world = worldOf(input);
  const properties = [
    requests,
    addresses,
    placed,
    scaling,
    metadata,
    variables,
    exposed,
    policies,
    platform,
    images,
  ];
  return properties.flatMap((property) => [...property(world)]);
}
