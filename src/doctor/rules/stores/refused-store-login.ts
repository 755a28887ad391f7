import { currentText } from "../../../read/value.ts";
import { describe, logged } from "../../evidence.ts";
import { hiddenDefault } from "../../redact.ts";
import { apply, isKubernetes, restart } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { type Member, milvusOf, nameOf, type System, storeOf } from "../../system.ts";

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
  effect: "replaces",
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
      at:
        ours?.at ?? store?.login?.password?.at ?? theirs?.at ?? serviceSpanOf(milvusOf(system)[0]),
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
