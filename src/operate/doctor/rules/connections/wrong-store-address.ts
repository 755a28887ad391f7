import { logged } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

export const wrongStoreAddress = defineSystemRule({
  code: "wrong-store-address",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "Milvus connects to its store with the wrong port, protocol, certificate or bucket name",
  symptoms: [],
  why: "Something answers at the address, but not as Milvus expects.",
  help:
    "Check `minio.address` (a host, without a scheme or path), `minio.port` (of the API, not of the web UI), " +
    "`minio.useSSL`, `minio.ssl.tlsCACert` and `minio.bucketName`.",
  source: "milvus.io/docs/configure_minio.md",
  messages: { wrong: message`the settings of ${"who"} do not fit its store` },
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
