import { suggest } from "../../diagnostics/suggest.ts";
import { write } from "../fixes.ts";
import { readSettings } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const levels = ["debug", "info", "warn", "error", "panic", "fatal"];

/** The allowed values of each key, from the comments in milvus-io/milvus configs/milvus.yaml. */
const words: Readonly<Record<string, readonly string[]>> = {
  "common.simdType": ["auto", "avx512", "avx2", "avx", "sse4_2"],
  "etcd.log.level": levels,
  "etcd.ssl.tlsMinVersion": ["1.0", "1.1", "1.2", "1.3"],
  "kafka.saslMechanisms": ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER"],
  "kafka.securityProtocol": ["PLAINTEXT", "SASL_PLAINTEXT", "SSL", "SASL_SSL"],
  "log.format": ["text", "json"],
  "log.level": ["trace", ...levels],
  "metastore.type": ["etcd", "tikv"],
  "minio.logLevel": ["fatal", "error", "warn", "info", "debug", "trace", "off"],
  "woodpecker.logstore.fencePolicy.conditionWrite": ["auto", "enable", "disable"],
};

export const invalidConfigValue = defineRule({
  code: "invalid-config-value",
  severity: "error",
  summary: "a configuration key has a value that Milvus does not know",
  why: "Milvus exits at startup or falls back to another value.",
  help: "Use one of the listed values.",
  source: "milvus-io/milvus configs/milvus.yaml",
  messages: { unknown: message`"${"key"}" must be ${"words"}, not "${"value"}"` },
  examples: {
    wrong: "config { log.level warning }",
    right: "config { log.level warn }",
  },
  check({ deployment, report }) {
    for (const { key, value } of readSettings(deployment)) {
      const known = Object.hasOwn(words, key) ? words[key] : undefined;
      if (known === undefined || typeof value !== "string" || value === "") continue;
      if (known.some((word) => word.toLowerCase() === value.toLowerCase())) continue;
      const near = suggest(value, known);
      report("unknown", {
        at: ["configuration", key],
        params: { key, words: `${known.slice(0, -1).join(", ")} or ${known.at(-1)}`, value },
        fixes:
          near === undefined ? [] : [write(`${key} ${near.name}`, near.only ? "safe" : "unsafe")],
      });
    }
  },
});
