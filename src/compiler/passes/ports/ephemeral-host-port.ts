import { publicationPath } from "../../../ir/origins.ts";
import { writeWithin } from "../fixes.ts";
import { isForCompose, publishedEndpoint } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

/** net.ipv4.ip_local_port_range of Linux. */
const ephemeral = { first: 32768, last: 60999 };

export const ephemeralHostPort = defineRule({
  code: "ephemeral-host-port",
  severity: "warning",
  summary: "a host port is in Linux's ephemeral range, 32768 to 60999",
  why: "An outgoing connection may already be using the port, so the container will sometimes fail to start.",
  help: "Publish on a port below 32768.",
  source: "milvus-io/milvus#46255",
  messages: {
    ephemeral: message`host port ${"port"} is in Linux's ephemeral port range (32768 to 60999)`,
  },
  examples: {
    wrong: "expose client 127.0.0.1:53100",
    right: "expose client 127.0.0.1:32767",
  },
  check({ deployment, targets, report }) {
    if (!isForCompose(targets)) return;
    const taken = deployment.publications.map(({ port }) => port);
    for (const publication of deployment.publications) {
      const { port } = publication;
      if (!isEphemeral(port)) continue;
      const { port: targetPort } = publishedEndpoint(deployment, publication);
      // Suggest the container port as the host port, because people try that number first.
      const isFree = !isEphemeral(targetPort) && !taken.includes(targetPort);
      const [from, to] = [String(port), String(targetPort)];
      report("ephemeral", {
        at: publicationPath(publication),
        params: { port },
        fixes: isFree ? [writeWithin(`publish on port ${to}`, from, to)] : [],
      });
    }
  },
  yaml: {
    via: "program",
    examples: {
      wrong: { standalone: "ports: [39530:19530]" },
      right: { standalone: "ports: [19530:19530]" },
    },
  },
});

function isEphemeral(port: number): boolean {
  return port >= ephemeral.first && port <= ephemeral.last;
}
