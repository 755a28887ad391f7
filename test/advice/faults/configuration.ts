/** Wrong settings, which have no effect or another one than intended. */
import type { Fault } from "./fault.ts";
import {
  added,
  dependencyOf,
  has,
  isVersion,
  itemOf,
  milvusOf,
  own,
  roleSetting,
  type Subject,
  setting,
} from "./subject.ts";

function variable(subject: Subject, words: string) {
  const [milvus] = milvusOf(subject);
  if (milvus === undefined) return undefined;
  return roleSetting(subject, milvus.name, "variables", `{ ${words} }`);
}

function hasSetting({ deployment }: Subject, pattern: RegExp): boolean {
  return deployment.configuration.settings.some(({ key }) => pattern.test(key));
}

export const configurationFaults: readonly Fault[] = [
  {
    name: "a key that Milvus does not have",
    code: "invalid-config",
    inject: (subject) => added(subject, "config { «proxy.maxNameLenght» 128 }"),
  },
  {
    name: "a value of another type",
    code: "invalid-config",
    inject: (subject) =>
      hasSetting(subject, /^proxy\.maxNameLength$/)
        ? undefined
        : added(subject, "config { proxy.maxNameLength «often» }"),
  },
  {
    name: "a number that Milvus cannot work with",
    code: "config-value-out-of-range",
    inject: (subject) =>
      hasSetting(subject, /^dataCoord\.segment\.maxSize$/)
        ? undefined
        : added(subject, "config { «dataCoord.segment.maxSize 0» }"),
  },
  {
    name: "an old name of a key",
    code: "deprecated-config-key",
    inject: (subject) =>
      isVersion(subject, "2.5", "2.6")
        ? added(subject, "config { «common.topKLimit 8192» }")
        : undefined,
  },
  {
    name: "a limit that is not switched on",
    code: "inactive-config-key",
    inject: (subject) =>
      own(subject, "config").length === 0
        ? added(subject, "config { «quotaAndLimits.dql.searchRate.max 8» }")
        : undefined,
  },
  {
    name: "a low level above the high one",
    code: "inverted-water-levels",
    inject: (subject) =>
      hasSetting(subject, /WaterLevel$/)
        ? undefined
        : added(
            subject,
            "config { «quotaAndLimits.limitWriting.memProtection.queryNodeMemoryLowWaterLevel 0.98» }",
          ),
  },
  {
    name: "TLS towards an object store that speaks none",
    code: "unsupported-tls",
    inject: (subject) =>
      has(subject, "minio") ? added(subject, "config { «minio.useSSL true» }") : undefined,
  },
  {
    name: "a variable that contradicts a statement",
    code: "conflicting-variable",
    inject: (subject) =>
      has(subject, "etcd") ? variable(subject, '«ETCD_ENDPOINTS "etcd-0:2379"»') : undefined,
  },
  {
    name: "a variable that nothing reads",
    code: "unknown-variable",
    inject: (subject) =>
      isVersion(subject, "2.3", "2.4", "2.5", "2.6", "3.0")
        ? variable(subject, '«MINIO_ACCESS_KEY "me"»')
        : undefined,
  },
  {
    name: "a setting among the variables",
    code: "config-in-variable",
    // Beside the same key in `config`, the variable is a `shadowed-config-key`.
    inject: (subject) =>
      subject.source.text.includes("log.level")
        ? undefined
        : variable(subject, "«LOG_LEVEL error»"),
  },
  {
    name: "another folder for the configuration",
    code: "wrong-config-folder",
    follows: { "partly-checked": "own values are read back, and that folder has no file" },
    inject: (subject) => variable(subject, '«MILVUSCONF "/etc/milvus"»'),
  },
  {
    name: "an external service at one's own address",
    code: "loopback-external",
    inject(subject) {
      const entry = own(subject, "external").find(
        ({ items }) => items[0]?.values[0]?.text.text === "kafka",
      );
      if (entry === undefined) return undefined;
      return [{ span: entry.span, text: 'external kafka "«localhost:9092»"' }];
    },
  },
  {
    name: "TLS is off on a port of TLS",
    code: "tls-port-mismatch",
    inject(subject) {
      const item = itemOf(subject, "objects");
      if (dependencyOf(subject, "objects")?.placement !== "external" || item === undefined)
        return undefined;
      return setting(subject, item, "tls", "off");
    },
  },
  {
    name: "a member of the network that does not exist",
    code: "unknown-component",
    follows: { "widened-access": "under `defaults chart`, `network` turns the policies on" },
    inject: (subject) =>
      own(subject, "network").length === 0
        ? added(subject, "network all { members all, «prox» }")
        : undefined,
  },
  {
    name: "a role of the other mode",
    code: "wrong-mode",
    inject: (subject) =>
      subject.deployment.mode === "standalone"
        ? added(subject, "querynode x2")
        : added(subject, "«standalone»"),
  },
  {
    name: "a product that is misspelt",
    code: "unknown-product",
    inject: (subject) => added(subject, "storage «ectd»"),
  },
  {
    name: "a statement that is misspelt",
    code: "unknown-statement",
    inject: (subject) => added(subject, '«hots» "rack-9"'),
  },
  {
    name: "a diagnostic that does not exist is allowed",
    code: "unknown-code",
    inject: (subject) => added(subject, 'allow «pinned-version» "a trial"'),
  },
  {
    name: "something is allowed that nobody did",
    code: "unused-allow",
    inject: (subject) => added(subject, 'allow unused-gpu "there was one once"'),
  },
];
