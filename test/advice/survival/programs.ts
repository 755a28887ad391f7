/** Small clusters with a goal, as values and as programs. */
import * as fc from "fast-check";

const spread = fc.constantFrom("host", "host", "zone", "zone", "zone", undefined);
const sized = (...counts) => fc.record({ count: fc.constantFrom(...counts), spread });

export const design = fc
  .record({
    unit: fc.constantFrom("process", "host", "host", "zone"),
    domains: fc.constantFrom(3, 3, 2, 4),
    copies: fc.constantFrom(1, 2, 2, 3),
    /** How many query nodes of 16Gi the workload fills. */
    filled: fc.constantFrom(undefined, 1, 2),
    queue: fc.constantFrom("woodpecker", "woodpecker", "kafka", "pulsar"),
    mixcoord: sized(1, 2, 2),
    proxy: sized(1, 2, 3),
    streamingnode: sized(1, 2, 3, 4),
    querynode: sized(1, 2, 3, 4, 5, 6),
    etcd: sized(1, 3, 5),
    minio: sized(1, 4, 6, 8),
    brokers: sized(1, 3, 5),
  })
  .filter(
    ({ copies, filled = 1, querynode, streamingnode }) =>
      streamingnode.count >= copies && querynode.count >= copies * filled,
  );

export function programOf(cluster, target = "k8s") {
  const { unit, domains, copies, filled, queue } = cluster;
  const block = ({ spread }, more = "") => `{ ${more}${spread ? `spread ${spread}` : ""} }`;
  const role = (name, more) => `${name} x${cluster[name].count} ${block(cluster[name], more)}`;
  const store = (name, own = cluster[name]) => `storage ${name}(${own.count}) ${block(own)}`;

  return `cluster a distributed <
  milvus 2.6.27
  survive ${unit === "process" ? unit : `${unit} of ${domains}`}
  ${filled ? `workload { vectors ${3 * filled}M; dim 768 }` : ""}
  config { queryCoord.clusterLevelLoadReplicaNumber ${copies} }
  ${["mixcoord", "proxy", "streamingnode"].map((name) => role(name)).join("; ")}
  ${role("querynode", "memory 16Gi; ")}
  ${store("etcd")}; ${store("minio")}; storage minio { sync on; heal on }
  ${queue === "woodpecker" ? "storage woodpecker" : store(queue, cluster.brokers)}
  target ${target} { }
>
`;
}

/** How many members a write needs, from the documentation of each product. */
export function quorumOf(product, count) {
  if (product === "minio") return { 1: 1, 4: 3, 6: 4, 8: 5 }[count];
  if (product === "etcd") return Math.floor(count / 2) + 1;
  // Any two brokers or bookies may be those that a partition or a ledger cannot do without.
  if (product === "kafka" || product === "pulsar") return Math.max(1, count - 1);
  return 1;
}
