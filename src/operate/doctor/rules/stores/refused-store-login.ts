import { currentText } from "../../../../view/value.ts";
import { milvusOf, quoteName, storeOf } from "../../../cluster/system.ts";
import { describe, logged } from "../../evidence/evidence.ts";
import { apply, isKubernetes, restart } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isDenial, loginDifference } from "./queries.ts";

export const refusedStoreLogin = defineSystemRule({
  code: "refused-store-login",
  severity: "error",
  effect: "replaces",
  summary: "a data store rejects the credentials that Milvus uses",
  symptoms: ["all containers are running, but Milvus never becomes healthy"],
  why: "Milvus keeps retrying and doesn't answer any requests. Usually the password was changed on only one side.",
  help:
    "Configure Milvus with the data store's credentials. For MinIO, MINIO_ACCESS_KEY_ID and " +
    "MINIO_SECRET_ACCESS_KEY in Milvus must match MINIO_ROOT_USER and MINIO_ROOT_PASSWORD in MinIO. For " +
    "another object store, check the access key and its permissions on the bucket. For etcd, set " +
    "ETCD_AUTH_ENABLED, ETCD_AUTH_USER_NAME and ETCD_AUTH_PASSWORD, or add `credentials` to `external etcd`. " +
    "See `milvusc explain passwords`.",
  source: "milvus-io/milvus#49200",
  messages: { refused: message`${"store"} rejects the credentials that Milvus uses` },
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
      ? "Your files have matching credentials, but Milvus or the object store is still running with old ones. " +
        "Apply your files, so that both use the same credentials."
      : difference &&
        `Set ${variable} in Milvus to the value of ${difference.variable} in ${quoteName(difference.server)}, ` +
          "then apply the change.";
    const mayBeDisk =
      server !== undefined && !difference?.isProof && found.length > 0 && found.every(isDenial);
    report("refused", {
      at:
        ours?.at ?? store?.login?.password?.at ?? theirs?.at ?? serviceSpanOf(milvusOf(system)[0]),
      seen: [
        ...(difference
          ? [
              `the ${part} that Milvus runs with doesn't match ` +
                `${difference.variable} in ${quoteName(difference.server)}`,
            ]
          : []),
        ...describe(found, system),
        ...(mayBeDisk
          ? [
              `${quoteName(server)} reports the same error when it can't write to its data directory, ` +
                "so check that too",
            ]
          : []),
      ],
      help:
        kind === "metadata"
          ? "Set `etcd.auth.userName` and `etcd.auth.password` to the credentials of an etcd user."
          : isKubernetes(system)
            ? "Check that Milvus and the object store use the same Secret. Pods only read a changed Secret at " +
              "startup, so restart both."
            : help,
      commands: isKubernetes(system)
        ? restart(
            system,
            system.members.filter(({ role }) => role === kind || role === "milvus"),
          )
        : apply(system),
      params: { store: kind === "metadata" ? "etcd" : "the object store" },
    });
  },
});
