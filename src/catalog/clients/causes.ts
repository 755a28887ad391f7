/** The causes of a client's error that has several. Each has the test that tells it from the others. */

export const causes = {
  address:
    "The address is wrong. Inside a container, localhost is the container itself. Run `getent hosts NAME` in " +
    "the client's container to check that the Milvus host name resolves. The port is 19530, not 9091 or 9000.",
  start:
    "Milvus hasn't started yet, or is restarting. Wait until `/healthz` on port 9091 responds, then start the " +
    "client again.",
  login:
    "The credentials are missing or wrong. To test them, put USER:PASSWORD in an environment variable and run " +
    "`milvusc doctor --token-env NAME`.",
  tls:
    "Only one side uses TLS, or the client rejects the certificate. Run `curl -v https://NAME:19530` to see " +
    "whether Milvus uses TLS and which names its certificate covers. Use https:// if it does, and http:// if " +
    "it doesn't.",
  proxy:
    "The client connects through an HTTP proxy. To check, run `env | grep -i _proxy`. If a proxy is set, add " +
    "the Milvus host name to no_proxy.",
  version:
    "Milvus is older than the client. Compare the Milvus image tag with the SDK's minor version.",
  port:
    "The client uses the wrong port. Clients connect to port 19530. Port 9091 serves metrics, and 9000 is " +
    "MinIO's port.",
} as const;
