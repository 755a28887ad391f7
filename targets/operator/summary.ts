/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */

import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import type { TargetSummary } from "../../src/compiler/target.ts";
import { subchartMessages } from "../shared/charts/messages.ts";

const codes = defineCodes({
  "unsupported-by-operator": {
    severity: "error",
    summary: "the Milvus Operator doesn't support a setting",
    background:
      "The Milvus Operator has no field for the setting, or overwrites it, so the setting would have no effect.",
    source:
      "zilliztech/milvus-operator apis/milvus.io/v1beta1, pkg/controllers @1.3.8 " +
      "(milvus_webhook.go, dependencies_types.go, configmaps.go)",
    messages: {
      ...subchartMessages,
      product: message`the Milvus Operator can't deploy ${"component"}`,
      inside: message`the Milvus Operator doesn't support \`storage ${"product"}\``,
      service: message`the Milvus Operator can't deploy Woodpecker as a separate service`,
      secret: message`the Milvus Operator reads the MinIO credentials from Secret "${"wanted"}", not from
        "${"secret"}"`,
      keys: message`the Milvus Operator needs Secret "${"secret"}" to have the keys "${"user"}" and "${"password"}"`,
      literal: message`the Milvus Operator can only read the credentials for ${"external"} from a Secret`,
      login: message`the Milvus Operator can't read the etcd password from a Secret`,
      address: message`the Milvus Operator can't write an IPv6 address for etcd into the Milvus configuration`,
      encrypted: message`Milvus would never start, because the Milvus Operator can't check Pulsar's health over TLS`,
      removed: message`the Milvus Operator ignores ${"key"}, because it sets the addresses of the data stores itself`,
      disk: message`the Milvus Operator only gives a standalone instance a PVC if the message queue runs inside Milvus`,
      sharedClaim: message`the Milvus Operator also mounts the standalone instance's PVC in ${"component"}`,
      keeper: message`the PVCs for Kafka's ZooKeeper will use the default storage class, not "${"class"}"`,
      spare: message`the Milvus Operator starts a new ${"component"} pod before it stops an old one, so updates need
        spare GPUs`,
      ids: message`the Milvus Operator sets fixed user IDs in the Milvus pods, so the platform can't assign them`,
      authority: message`the Milvus Operator only reads Kafka's CA certificate from the Secret with Kafka's
        credentials`,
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
  summary: "Milvus Operator: a Milvus custom resource",
  codes,
  startsInstead: "starts the data stores first, and then all Milvus roles at once",
} satisfies TargetSummary;
