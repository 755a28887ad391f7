/**
 * The property: a setting has its effect on each object that its words name, or a diagnostic at that setting names
 * what is left out. test/oracles/charts/effects.test.ts renders the charts, and records what they leave out.
 */
import { fileURLToPath } from "node:url";
import { contentHash } from "../../../src/base/text/hash.ts";
import { plain } from "../../../src/compiler/artifact.ts";
import { targets } from "../../../targets/all.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { clusters, groups, meetings } from "./cases.ts";

export const recordFile = fileURLToPath(new URL("rendered.json", import.meta.url));

export function programsFor(target) {
  const pairs = [
    ...Object.keys(clusters).flatMap((cluster) =>
      Object.entries(groups).map((one) => [cluster, ...one]),
    ),
    ...Object.entries(meetings).map((one) => ["kafka", ...one]),
  ];
  return pairs.map(([cluster, group, statements]) => ({
    title: `${target}, ${cluster}: ${group}`,
    target,
    cluster,
    statements,
  }));
}

export function built({ target: name, cluster, statements }) {
  const block = (target, isIn) => [`target ${target} {`, ...statements.filter(isIn), "}"];
  const lines = [
    `cluster top < milvus 2.6.27; config { log.level warn }; ${name === "operator" ? "" : "attu"}`,
    ...block("k8s", (one) => one.shared),
    "> cluster base extends top <",
    ...block(name, (one) => one.parent),
    `> cluster m ${clusters[cluster].replace("<", "extends base <")}`,
    ...block(name, (one) => !one.parent && !one.shared),
    ">",
  ];
  const text = lines.map((line) => line.text ?? line).join("\n");
  const [resolved] = compileProgram(text).resolved;
  const target = targets.find((one) => one.name === name);
  const diagnostics = target.supports(resolved);
  const statementAt = ({ start }) => lines[text.slice(0, start).split("\n").length - 1];
  return {
    texts: () =>
      emitted(resolved, target).flatMap(({ path, text }) => (path.endsWith(".txt") ? [] : text)),
    documents: JSON.parse(
      JSON.stringify(target.emit(resolved).flatMap((file) => file.documents?.map(plain) ?? [])),
    ),
    messagesAt: (statement) =>
      diagnostics
        .filter(({ primary, labels }) =>
          [primary, ...labels.map(({ span }) => span)].map(statementAt).includes(statement),
        )
        .map(
          ({ message, help }) =>
            `${message}; ${/^These objects won't get it: [^.]*/.exec(help) ?? ""}`,
        ),
  };
}

/** Changes if the statements reach other keys of the output, so that a record cannot get stale in silence. */
export function fingerprint(documents) {
  const leaves = (value, path) =>
    typeof value === "object" && value !== null
      ? Object.entries(value).flatMap(([key, inner]) =>
          leaves(inner, Array.isArray(value) ? path : `${path}.${key}`),
        )
      : [`${path}=${value}`];
  const all = documents.flatMap((one) => leaves(one, `${one.kind} ${one.metadata?.name}`));
  const marked = all.filter((leaf) =>
    /fx[-.](?!space)|\.0\/24|runAs|fsGroup|Context\.enabled/.test(leaf),
  );
  return contentHash(marked.sort().join("\n"));
}

function ownerOf(name, client) {
  const [owner] =
    /pulsar|etcd|minio|kafka|attu|backup|proxy|standalone|mixcoord|[a-z]+node/.exec(name) ?? [];
  if (owner !== undefined) return owner;
  if (name.includes("zookeeper")) return "kafka";
  return /^m-milvus(?:-client|-inside|-rest|-grpc)?$/.test(name) ? client : "";
}

/** The objects, and the pods and PVCs that Kubernetes makes of them. */
function withTemplates(objects, client) {
  return objects
    .filter(({ kind }) => kind !== "Kustomization")
    .flatMap((object) => {
      const {
        kind,
        spec,
        metadata: { name },
      } = object;
      const pod = (spec?.jobTemplate?.spec ?? spec)?.template;
      const account = objects.find(
        (one) =>
          one.kind === "ServiceAccount" && one.metadata.name === pod?.spec.serviceAccountName,
      );
      return [
        { ...object, kind: kind.replace("PersistentVolumeClaim", "PVC") },
        ...(pod
          ? [
              {
                ...pod,
                kind: "Pod",
                spec: { imagePullSecrets: account?.imagePullSecrets, ...pod.spec },
              },
            ]
          : []),
        ...(spec?.volumeClaimTemplates ?? []).map((claim) => ({ ...claim, kind: "PVC" })),
      ].map((one) => ({ ...one, metadata: one.metadata ?? {}, owner: ownerOf(name, client) }));
    });
}

/** For each statement that misses objects: `KIND OWNER, …`, or `nothing` if it names no object at all. */
export function leftOut({ statements, cluster }, objects) {
  const all = withTemplates(objects, cluster === "standalone" ? cluster : "proxy");
  return Object.fromEntries(
    statements.flatMap(({ text, names, has }) => {
      if (!all.some(names)) return [[text, "nothing"]];
      const missed = all
        .filter((one) => names(one) && !has(one))
        .map(({ kind, owner }) => `${kind} ${owner}`.trim());
      return missed.length === 0 ? [] : [[text, [...new Set(missed)].sort().join(", ")]];
    }),
  );
}

function isNamedIn(message, object) {
  const [kind, owner = ""] = object.split(" ");
  if (object === "nothing") return /(?:has|creates) no|doesn't (?:create|generate)/.test(message);
  if (
    /only applies to Services|doesn't restrict the load balancer|for every component/.test(message)
  )
    return true;
  // Classes and placements are about pods, and an override about all that the losing statement names.
  const isKindImplied = !/can't add|won't get/.test(message);
  const parts = message.replace(/"fx-[^"]*"/g, "").split(";");
  return parts.some(
    (part) =>
      part.toLowerCase().includes(owner) &&
      (isKindImplied || new RegExp(`\\b${kind}s?\\b`, "i").test(part)),
  );
}

/** What breaks the property: objects that are left out in silence, and reports about statements that miss nothing. */
export function breaches({ statements }, { messagesAt }, missed) {
  return statements.flatMap((statement) => {
    const { text } = statement;
    const messages = messagesAt(statement);
    if (missed[text] === undefined)
      return messages
        .filter(
          (one) =>
            /can't add|won't get|can't set|doesn't restrict/.test(one) &&
            !text.startsWith("service"),
        )
        .map((one) => `${text}: false alarm: ${one}`);
    const silent = missed[text]
      .split(", ")
      .filter((object) => !messages.some((one) => isNamedIn(one, object)));
    return silent.length === 0 ? [] : [`${text}: silently misses ${silent.join(", ")}`];
  });
}
