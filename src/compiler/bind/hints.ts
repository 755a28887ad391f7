/** Names that a fix replaces, and hints that several messages share. dictionary/ has the words of other tools. */

/** Maps names from other tools to the equivalent statement. */
export const otherNames = {
  version: "milvus",
  dependencies: "storage",
  queue: "storage",
  mq: "storage",
  ports: "expose",
  networks: "network",
  configuration: "config",
  env: "environment",
};

/** Maps likely guesses at a target name to the real name. */
export const otherTargets = {
  docker: "compose",
  "docker-compose": "compose",
  podman: "compose",
  kubernetes: "k8s",
  kubectl: "k8s",
  kustomize: "k8s",
  chart: "helm",
};

/** The WebUI has no name of its own in a program, so users guess one. */
export const webUiName = /^web-?ui$/i;

export function webUiHint(role: string): string {
  return (
    `The Milvus WebUI is served on the metrics port. To publish it, add \`expose ${role}.metrics ` +
    "127.0.0.1:9091`. See `milvusc explain connecting`."
  );
}

export const literalKafkaUser =
  "To keep the Kafka user name in the cluster file, set `kafka.saslUsername` in `config`. See `milvusc " +
  "explain queues`.";
