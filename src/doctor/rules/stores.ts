import { currentText } from "../../read/value.ts";
import { describe, logged, loggedByUnready } from "../evidence.ts";
import { hiddenDefault } from "../redact.ts";
import { apply, isKubernetes, restart } from "../remedies.ts";
import { defineLogRule, defineSystemRule, lineOf, message } from "../rule.ts";
import { type Member, milvusOf, nameOf, type System, storeOf } from "../system.ts";

/** The variables in which MinIO has its user and password. The first that is set counts. */
const loginVariables = [
  ["MINIO_ROOT_USER", "MINIO_ROOT_PASSWORD"],
  ["MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"],
] as const;

/** Compares what Milvus logs in with and what its MinIO was started with. Undefined if one is not known. */
function loginDifference({
  running,
  members,
}: System): { server: Member; variable: string; isProof: boolean } | undefined {
  const store = storeOf(running, "objects");
  const server = members.find(
    ({ service, product }) => product === "minio" && store?.workloads.includes(service),
  );
  if (server === undefined || store?.unread.length !== 0) return undefined;
  const { variables } = server;
  if (
    variables.MINIO_CONFIG_ENV_FILE?.startsWith("/") ||
    variables.MINIO_ROOT_PASSWORD_FILE?.startsWith("/")
  )
    return undefined;
  const [user, password] =
    loginVariables.find((pair) => pair.every((name) => variables[name])) ?? loginVariables[0];
  const differs = (ours: Parameters<typeof currentText>[0], name: string): boolean =>
    (currentText(ours) || hiddenDefault) !== (variables[name] || hiddenDefault);
  // MinIO may have further users, so only another password for the same user is proof.
  if (differs(store.login?.user, user)) return { server, variable: user, isProof: false };
  return differs(store.login?.password, password)
    ? { server, variable: password, isProof: true }
    : undefined;
}

export const refusedStoreLogin = defineSystemRule({
  code: "refused-store-login",
  severity: "error",
  summary: "a store refuses the login of Milvus",
  symptoms: ["all containers run, but Milvus never becomes healthy"],
  why: "Milvus keeps trying, and answers no request. Usually the password was changed on one side only.",
  help:
    "Give Milvus the store's login: MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY must equal MinIO's " +
    "MINIO_ROOT_USER and MINIO_ROOT_PASSWORD. For another store, check the key and its rights on the bucket.",
  source: "milvus-io/milvus#49200",
  messages: { refused: message`${"store"} refuses the login of Milvus` },
  check(system, report) {
    const difference = loginDifference(system);
    const found = logged(system, "refused-store-login");
    const isWaiting = milvusOf(system).some(
      ({ condition, log = [] }) =>
        condition !== "ready" && log.some(({ text }) => /^data check: .*\b403\b/.test(text)),
    );
    if (found.length === 0 && !difference?.isProof && !(difference && isWaiting)) return;
    const kind = found[0]?.signature.text.startsWith("etcdserver") ? "metadata" : "objects";
    const store = storeOf(system.file, kind);
    const server = system.members.find(({ role }) => role === kind);
    const part = difference?.isProof ? "password" : "user";
    const [ours, theirs] = [
      store?.login?.[part],
      difference?.server.workload?.variables.get(difference.variable)?.value,
    ];
    const isFileRight = difference && ours && theirs && currentText(ours) === currentText(theirs);
    const variable = part === "user" ? "MINIO_ACCESS_KEY_ID" : "MINIO_SECRET_ACCESS_KEY";
    const help = isFileRight
      ? "The files have the same login on both sides, but only one side was started with it. Apply them to both."
      : difference &&
        `Set ${variable} of Milvus to the value of ${difference.variable} of ` +
          `${nameOf(difference.server)}, and apply the change.`;
    report("refused", {
      at: ours?.at ?? store?.login?.password?.at ?? theirs?.at ?? lineOf(milvusOf(system)[0]),
      seen: [
        ...(difference
          ? [
              `Milvus runs with another ${part} than ${difference.variable} of ${nameOf(difference.server)}`,
            ]
          : []),
        ...describe(found, system),
      ],
      help:
        kind === "metadata"
          ? "Set etcd.auth.userName and etcd.auth.password to a user of etcd."
          : isKubernetes(system)
            ? "Check that Milvus and the store use the same Secret. Pods read a changed Secret only when " +
              "they start, so restart both."
            : help,
      commands: isKubernetes(system)
        ? restart(
            system,
            system.members.filter(({ role }) => role === kind || role === "milvus"),
          )
        : apply(system),
      params: { store: server?.component ?? (kind === "metadata" ? "etcd" : "the object store") },
    });
  },
});

export const missingObjects = defineLogRule({
  code: "missing-objects",
  severity: "error",
  mayBeEffect: true,
  look: (system, code) =>
    logged(system, code).filter(({ entry }) => /_log\/|index_files/.test(entry.text)),
  summary: "the metadata names files that the object store does not have",
  symptoms: ["a collection never finishes loading"],
  why: "Milvus has another bucket, prefix or volume than before, or somebody deleted files.",
  help: "Stop Milvus. Give it the former bucket, prefix and volume again, or restore a backup.",
  source: "milvus-io/milvus#16997, milvus-io/milvus#29691",
  message: message`${"who"} misses files in the object store`,
});

export const damagedStore = defineLogRule({
  code: "damaged-store",
  severity: "error",
  look: loggedByUnready,
  summary: "the files of etcd or RocksMQ are damaged",
  symptoms: ["a container ends at each start after a power cut or a full disk"],
  why: "The store cannot read what it wrote.",
  help:
    "Stop the cluster and copy all its data first. Then restore a backup, or replace the one member of " +
    "an etcd that has several. " +
    "Never start Milvus with an empty etcd: it would delete the segments in the object store.",
  source: "etcd-io/etcd#11220, etcd-io/etcd#14569, milvus-io/milvus#26303",
  message: message`the data of ${"who"} is damaged`,
});

export const lockedData = defineLogRule({
  code: "locked-data",
  severity: "error",
  look: loggedByUnready,
  summary: "another process has the data folder open",
  symptoms: [],
  why:
    "RocksMQ and etcd lock their files. A second container on the same folder, or one that has not " +
    "ended yet, holds the lock.",
  help: "Stop the other container that mounts this folder. Do not delete the lock file.",
  source: "milvus-io/milvus#25182, milvus-io/milvus#41367",
  message: message`another process has locked the data of ${"who"}`,
});

export const skewedClock = defineLogRule({
  code: "skewed-clock",
  severity: "error",
  summary: "the clocks of Milvus and its object store differ",
  symptoms: ["`RequestTimeTooSkewed`"],
  why: "An object store refuses requests whose time is more than 15 minutes from its own.",
  help: "Synchronize the clocks of the machines. In Docker Desktop, restart the engine.",
  source: "minio/minio cmd/api-errors.go",
  message: message`the object store refuses the time of ${"who"}`,
});

export const refusedConditionalWrites = defineLogRule({
  code: "refused-conditional-writes",
  severity: "error",
  mayBeEffect: true,
  look: loggedByUnready,
  summary: "Woodpecker is on an object store without conditional writes",
  symptoms: [],
  why: "Woodpecker needs `If-None-Match` to keep two writers apart.",
  help: "Upgrade the store (MinIO from RELEASE.2024-12-18). For a new cluster, you can choose another queue.",
  source: "zilliztech/woodpecker#54",
  message: message`the object store refuses the conditional writes of ${"who"}`,
});

export const fullQueue = defineLogRule({
  code: "full-queue",
  severity: "error",
  summary: "Pulsar refuses messages, because its backlog has reached the quota",
  symptoms: ["`ProducerBlockedQuotaExceededException`, and inserts hang"],
  why: "Pulsar keeps messages for subscriptions that ended roles have left behind.",
  help:
    "Set `subscriptionExpirationTimeMinutes` in the broker, and remove subscriptions without " +
    "consumers with `pulsar-admin topics unsubscribe`.",
  source: "milvus-io/milvus#21276, milvus-io/milvus#38030",
  message: message`Pulsar refuses the messages of ${"who"}`,
});

export const unwritableLog = defineLogRule({
  code: "unwritable-log",
  severity: "error",
  mayBeEffect: true,
  // Woodpecker also logs this once when it changes to a new writer.
  look: (system, code) => logged(system, code).filter(({ entry }) => entry.last - entry.first > 60),
  summary: "Milvus cannot append to its write-ahead log",
  symptoms: ["inserts and `create_collection` hang, while searches work"],
  why: "Woodpecker stops a channel after a write to the object store has failed, and Milvus then refuses writes.",
  help:
    "Search the log for `flush one block failed`, which names the store's error. Then restart the " +
    "standalone or the streaming nodes.",
  source: "milvus-io/milvus#44851, milvus-io/milvus#43356",
  message: message`${"who"} cannot write to its message queue`,
});
