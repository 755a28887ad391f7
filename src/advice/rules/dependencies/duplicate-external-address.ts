import { within } from "../../../compiler/passes/fixes.ts";
import { addressText } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const duplicateExternalAddress = defineRule({
  code: "duplicate-external-address",
  severity: "warning",
  summary: "an external service lists the same address twice",
  why: "If you meant to list a different server, Milvus won't be able to fail over to it.",
  help: "List each server once.",
  source: "etcd.io/docs op-guide/clustering: clients are given all members",
  messages: { twice: message`the address "${"address"}" is listed twice` },
  examples: {
    wrong: 'external etcd "e:2379", "e:2379"',
    right: 'external etcd "e:2379", "e:2380"',
  },
  check({ deployment, written, report }) {
    for (const { name, addresses } of deployment.externals) {
      const at = ["externals", name] as const;
      const seen = new Set<string>();
      const address = addresses.map(addressText).find((one) => seen.size === seen.add(one).size);
      if (address !== undefined)
        report("twice", { at: within(written(at), address) ?? at, params: { address } });
    }
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    examples: {
      wrong: {
        etcd: [],
        standalone: [
          "depends_on: { minio: { condition: service_healthy } }",
          "ETCD_ENDPOINTS: a.internal:2379,a.internal:2379",
        ],
      },
      right: {
        etcd: [],
        standalone: [
          "depends_on: { minio: { condition: service_healthy } }",
          "ETCD_ENDPOINTS: a.internal:2379,b.internal:2379",
        ],
      },
    },
  },
});
