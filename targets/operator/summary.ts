/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */

import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import { subchartMessages } from "../../src/compiler/emit/charts/messages.ts";
import type { TargetSummary } from "../../src/compiler/emit/target.ts";

const codes = defineCodes({
  "unsupported-by-operator": {
    severity: "error",
    summary: "a setting is not supported by the Milvus operator",
    background:
      "The operator has no field for it or changes it, so the setting would have no effect.",
    source:
      "zilliztech/milvus-operator apis/milvus.io/v1beta1, pkg/controllers @1.3.8 " +
      "(milvus_webhook.go, dependencies_types.go, configmaps.go)",
    messages: {
      ...subchartMessages,
      product: message`the operator cannot deploy ${"component"}`,
      inside: message`the operator does not support "storage ${"product"}"`,
      service: message`the operator cannot deploy woodpecker as a service`,
      secret: message`the operator reads MinIO credentials from Secret ${"wanted"}, not ${"secret"}`,
      keys: message`the operator needs the keys "${"user"}" and "${"password"}" in Secret ${"secret"}`,
      literal: message`the operator reads the credentials of ${"external"} only from a Secret`,
      login: message`the operator cannot read the etcd password from a Secret`,
      address: message`the operator cannot write etcd's IPv6 address into Milvus' configuration`,
      encrypted: message`the operator cannot check Pulsar over TLS, so Milvus would never start`,
      removed: message`the operator ignores ${"key"} and sets the addresses of dependencies itself`,
      disk: message`the operator gives a standalone a PVC only if its queue runs inside it`,
      sharedClaim: message`the operator mounts the standalone's PVC in ${"component"} too`,
      keeper: message`the PVCs of Kafka's ZooKeeper have the default class, not ${"class"}`,
      spare: message`the operator starts a new ${"component"} before it stops an old one, which needs free GPUs`,
      ids: message`the operator names fixed user IDs in the pods of Milvus`,
      authority: message`the operator reads Kafka's CA only from the Secret of its credentials`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  storage rustfs, etcd;
  target operator { name prod }
>
`,
      right: `cluster prod distributed <
  milvus 2.6.27;
  storage minio, etcd;
  target operator { name prod }
>
`,
    },
  },
});

export const summary = {
  name: "operator",
  summary: "Milvus operator: the custom resource Milvus",
  codes,
  startsInstead: "starts the stores first, and then all of Milvus",
} satisfies TargetSummary;
