import { normalizeKey } from "../../../catalog/configuration.ts";
import { valuesByKey } from "../../../catalog/data-names.ts";
import { hasRealStorageKey, logsStorageKey } from "../../../catalog/milvus/logged-key.ts";
import { plainText } from "../../../catalog/variables.ts";
import { keyPath, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

const login = 'storage minio { credentials secret "s3" }';

export const loggedStorageKey = defineRule({
  code: "logged-storage-key",
  severity: "warning",
  summary: "Milvus writes the object store's secret key to its log",
  why: "Anyone who can read the log, or a copy in your log collector, can read and delete all objects.",
  help: "Remove the log level, so that milvusc sets `warn` for this role. Or upgrade to Milvus 3.0.2 or later.",
  background:
    "Milvus 2.4.7 to 3.0.1 logs the key at the level `info`, on a standalone instance and on the nodes that build " +
    "indexes. Unless the key is the public default, milvusc sets the level `warn` for those roles. " +
    "`milvusc doctor` only uses warnings and errors, so its findings stay the same, but the last lines that it " +
    "quotes of a stopped container say less. With this `allow`, or with `defaults chart`, milvusc leaves the level " +
    "alone.",
  source: "milvus-io/milvus#53190, #52488",
  messages: {
    logged: message`at the log level "${"level"}", ${"component"} will log the object store's secret key`,
  },
  examples: {
    wrong: `milvus 2.6.27; ${login}; config { log.level debug }`,
    right: `milvus 2.6.27; ${login}`,
  },
  check(context) {
    const { deployment, report } = context;
    const { milvusVersion, configuration } = deployment;
    const role = milvusComponents(deployment).find((one) =>
      logsStorageKey(milvusVersion, one.role),
    );
    if (role === undefined) return;

    const values = valuesByKey({ milvusVersion, configuration, components: [role] });
    if (!hasRealStorageKey(values.get(normalizeKey("minio.secretAccessKey")), values)) return;

    const level = plainText(values.get(normalizeKey("log.level")) ?? "info");
    if (/^(?:trace|debug|info)$/i.test(level))
      report("logged", {
        at: keyPath(context, "log.level"),
        params: { level, component: role.name },
      });
  },
  yaml: { via: "never", reason: "Almost every existing file would get this warning." },
});
