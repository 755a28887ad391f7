import { currentText } from "../../../../compiler/read/value.ts";
import { describe, logged } from "../../evidence/evidence.ts";
import { apply, isKubernetes, restart } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf, nameOf, storeOf } from "../../system.ts";
import { isDenial, loginDifference } from "./queries.ts";

export const refusedStoreLogin = defineSystemRule({
  code: "refused-store-login",
  severity: "error",
  effect: "replaces",
  summary: "a store refuses the credentials of Milvus",
  symptoms: ["all containers run, but Milvus never becomes healthy"],
  why: "Milvus keeps trying, and answers no request. Usually the password was changed on one side only.",
  help:
    "Give Milvus the store's credentials: MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY must equal MinIO's " +
    "MINIO_ROOT_USER and MINIO_ROOT_PASSWORD. For another store, check the key and its rights on the bucket. " +
    "For etcd, set ETCD_AUTH_ENABLED, ETCD_AUTH_USER_NAME and ETCD_AUTH_PASSWORD, " +
    "or `credentials` in `external etcd`. " +
    "See `milvusc explain passwords`.",
  source: "milvus-io/milvus#49200",
  messages: { refused: message`${"store"} refuses the credentials of Milvus` },
  check(system, report, earlier) {
    const comparison = loginDifference(system);
    const difference = comparison === "same" ? undefined : comparison;
    // `unwritable-folder` has reported those.
    const isOfDisk = earlier.some(({ code }) => code === "unwritable-folder");
    const found = logged(system, "refused-store-login").filter(
      (sighting) => !(isOfDisk && isDenial(sighting)),
    );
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
      ? "The files have the same credentials on both sides, but only one side was started with them. " +
        "Apply them to both."
      : difference &&
        `Set ${variable} of Milvus to the value of ${difference.variable} of ` +
          `${nameOf(difference.server)}, and apply the change.`;
    const mayBeDisk =
      server !== undefined && !difference?.isProof && found.length > 0 && found.every(isDenial);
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
        ...(mayBeDisk
          ? [
              `${nameOf(server)} says the same if it may not write to its data folder, so check that too`,
            ]
          : []),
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
