/**
 * Works out from the output alone which ports without a login an outsider reaches. Exactly those must have a finding in
 * production, and stand in `Access:`. It is for `exposureSamples`, in which Milvus and MinIO have a login.
 */
import { objectsIn } from "../../../oracles/charts/render.ts";
import { milvusc } from "../../../support/command-line.ts";
import { claimsOf } from "./claims.ts";
import { projectOf, shareNetwork } from "./compose-judge.ts";
import { Cluster, graphProblems, isAdmittedBy, strangers } from "./kubernetes-judge.ts";
import { workloadsOf } from "./workloads.ts";

/** How messages name each kind of port without a login. */
const subjects = {
  etcd: /etcd/,
  kafka: /kafka/,
  management: /port 9091|metrics port/,
  internal: /internal ports/,
};

/** One port that each role has for other roles stands for all of them. */
const milvusPorts = [19530, 9091, 21123];

function subjectOf(image, port, hasMetricsOnly) {
  if (/etcd/.test(image)) return "etcd";
  if (/kafka|zookeeper/.test(image)) return "kafka";
  if (!/(?:^|\/)milvus(?::|$)/.test(image) || port === 19530) return [];
  if (port !== 9091) return "internal";
  return hasMetricsOnly ? [] : "management";
}

function judgeKubernetes(claims, render) {
  const objects = [
    ...Object.entries(claims.files)
      .filter(([path]) => /(?<!^values)\.yaml$/.test(path))
      .flatMap(([, text]) => objectsIn(text)),
    ...(render?.(claims.files["values.yaml"]) ?? []),
  ];
  const cluster = new Cluster(
    workloadsOf(objects),
    objects.filter(({ kind }) => kind === "NetworkPolicy"),
  );
  const { pods } = cluster.workloads;
  const reached = pods.flatMap((pod) =>
    (pod.role ? milvusPorts : Object.values(pod.ports))
      .filter((port) => strangers.some((peer) => cluster.reaches(peer, pod, port)))
      .map((port) => [pod.image, port]),
  );

  const entry = pods.find(({ role }) => role === "standalone" || role === "proxy");
  const attu = pods.find(({ image }) => image === "attu");
  const sentences = [
    claims.access,
    ...claims.furtherAccess.filter((text) => text.includes("Attu")),
  ];
  const misstated = strangers.filter(
    (peer) =>
      (cluster.reaches(peer, entry, 19530) ||
        (attu !== undefined && cluster.reaches(peer, attu, 3000))) !==
      sentences.some((sentence) => isAdmittedBy(sentence, peer)),
  );
  const problems = misstated.map(({ name }) => `Access: is untrue of ${name}`);
  return { reached, problems: [...problems, ...graphProblems(cluster, claims)] };
}

function judgeCompose(claims) {
  const { containers, configs } = projectOf(claims);
  const forwarded = (configs.balancer?.content.match(/(?<=server-template .*:)\d+/g) ?? []).map(
    Number,
  );

  const reached = [];
  const onNetwork = new Set();
  for (const container of containers.filter(({ isOwn, name }) => isOwn && name !== "data-check")) {
    const isBalancer = container.image.includes("haproxy");
    const isShared = containers.some((other) => !other.isOwn && shareNetwork(container, other));
    const published = (container.service.ports ?? [])
      .filter((text) => !text.startsWith("127."))
      .map((text) => Number(text.split(":").at(-1)));
    const shared = isBalancer ? forwarded : milvusPorts;
    for (const port of isShared ? shared : published)
      reached.push([isBalancer ? "milvus" : container.image, port]);
    if (isShared) for (const text of isBalancer ? forwarded : [container.name]) onNetwork.add(text);
  }

  const shown = claims.graph.target.reach
    .filter(({ from, through }) => from.kind === "network" && from.name === "apps" && !through)
    .map(({ to, ports }) => ports[0]?.port ?? to.name);
  const isTrue = String(shown.sort()) === String([...onNetwork].sort());
  return { reached, problems: isTrue ? [] : [`graph shows ${shown}, and not ${[...onNetwork]}`] };
}

async function findingsInProduction({ files }) {
  const { output } = await milvusc(
    ["check", "main.mvs", "--as", "production", "--format", "json"],
    { files },
  );
  return JSON.parse(output)
    .diagnostics.filter(({ severity }) => severity !== "note")
    .filter(({ code }) =>
      /^(?:exposed-|joined-store|open-management-port|unprotected-port)/.test(code),
    )
    .map(({ message }) => message);
}

/** `render` returns the objects that the chart makes of the values. */
export async function exposureProblems(sample, render = undefined) {
  const claims = await claimsOf(sample);
  const { reached, problems } =
    sample.target === "compose" ? judgeCompose(claims) : judgeKubernetes(claims, render);
  const output = Object.values(claims.files).join("\n");
  const hasMetricsOnly = /managementMetricsOnly: true/.test(output);
  const open = reached.flatMap(([image, port]) => subjectOf(image, port, hasMetricsOnly));

  // The programs of the Docker host are no outsiders, but a rule reports that they can manage Milvus.
  const isManagedLocally = !hasMetricsOnly && output.includes('"127.0.0.1:9091:9091"');
  const findings = await findingsInProduction(sample);
  for (const [subject, words] of Object.entries(subjects)) {
    const isOpen = open.includes(subject);
    const isDue = isOpen || (subject === "management" && isManagedLocally);
    if (isDue !== findings.some((message) => words.test(message)))
      problems.push(`${isDue ? "no finding" : "false alarm"}: ${subject}`);
    if (isOpen !== claims.furtherAccess.some((sentence) => words.test(sentence)))
      problems.push(`Access: is untrue of ${subject}`);
  }
  return problems;
}
