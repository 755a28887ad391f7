/** Lets a client reach Milvus through loopback. On this computer, a cluster IP may be the address of something else. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, createServer } from "node:net";

/**
 * Returns a local address for the Service or the pod in `json`. Each connection gets its own `kubectl port-forward`,
 * so the address stays valid when pods are replaced.
 */
export async function forward(json: string): Promise<{ host: string; port: number }> {
  const { kind, metadata, spec } = JSON.parse(json);
  // `expose client` gives the Service another port, which is its first.
  const ports = spec.ports?.map(({ port }) => port) ?? [19530];
  const clientPort = ports.includes(19530) ? 19530 : ports[0];
  const words = [
    `--kubeconfig=${process.env.MILVUSC_NODE_KUBECONFIG}`,
    `--namespace=${metadata.namespace}`,
    ...[
      "port-forward",
      "--address=127.0.0.1",
      `${kind.toLowerCase()}/${metadata.name}`,
      `:${clientPort}`,
    ],
  ];

  const server = createServer((client) => {
    const kubectl = spawn("kubectl", words, { stdio: ["ignore", "pipe", "ignore"] });
    const close = () => {
      client.destroy();
      kubectl.kill();
    };
    for (const side of [client, kubectl]) side.on("error", close).on("close", close);

    kubectl.stdout.once("data", (line) => {
      const port = Number(/127\.0\.0\.1:(\d+)/.exec(line)[1]);
      client.pipe(connect(port, "127.0.0.1").on("error", close)).pipe(client);
    });
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return { host: "127.0.0.1", port: server.address().port };
}
