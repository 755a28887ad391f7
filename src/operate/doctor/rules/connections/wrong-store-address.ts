import { logged } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

export const wrongStoreAddress = defineSystemRule({
  code: "wrong-store-address",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "Milvus uses the wrong port, protocol, certificate or bucket name for a data store",
  symptoms: [],
  why: "A server responds at the configured address, but not in the way that Milvus expects.",
  help:
    "Check these Milvus settings: `minio.address` (a host name, without a scheme or path), `minio.port` (the " +
    "API port, not the web console's), `minio.useSSL`, `minio.ssl.tlsCACert` and `minio.bucketName`.",
  source: "milvus.io/docs/configure_minio.md",
  messages: { wrong: message`the connection settings in ${"who"} don't match the data store` },
  check(system, report) {
    const found = logged(system, "wrong-store-address");
    if (found.length === 0) return;
    const key = /bucket is/.test(found[0]?.entry.text ?? "")
      ? "miniobucketname"
      : /HTTPS|x509/.test(found[0]?.entry.text ?? "")
        ? "miniousessl"
        : "minioaddress";
    const finding = findingOf(found, system);
    report("wrong", {
      ...finding,
      at: system.file?.settings.get(key)?.at ?? finding.at,
      commands: apply(system),
    });
  },
});
