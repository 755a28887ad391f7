/** The Milvus chart, for the journeys that install it. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, join } from "node:path";

/** A stand-in lacks Bitnami's scripts for the chart's etcd, and Milvus 2.3 reads its addresses only from variables. */
const valuesForStandIns = `
etcd:
  command: [etcd]
  removeMemberOnContainerTermination: false
  livenessProbe: { enabled: false }
  readinessProbe: { enabled: false }
  customReadinessProbe: { tcpSocket: { port: 2379 }, periodSeconds: 2 }
standalone:
  extraEnv:
    - { name: ETCD_ENDPOINTS, value: "shop-etcd:2379" }
    - { name: MINIO_ADDRESS, value: "shop-minio:9000" }
`;

export const ownValues = process.env.MILVUSC_LIVE_PREPARE ? valuesForStandIns : "{}\n";

/** Serves the chart on this computer, under the name of the public repository. */
export async function serveChart(cluster) {
  const folder = join(cluster.home, "charts");
  await cluster.shell(`helm package "$MILVUSC_HELM_CHART" -d ${folder}; helm repo index ${folder}`);
  const server = createServer(({ url }, response) =>
    response.end(readFileSync(join(folder, basename(url)))),
  );
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  await cluster.shell(`helm repo add milvus http://127.0.0.1:${server.address().port}`);
}
