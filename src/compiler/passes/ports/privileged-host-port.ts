import { publicationPath } from "../../../ir/origins.ts";
import { writeWithin } from "../fixes.ts";
import { isForCompose } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const firstUnprivileged = 1024;

export const privilegedHostPort = defineRule({
  code: "privileged-host-port",
  severity: "warning",
  summary: "a host port is below 1024",
  why: "Rootless Docker and Podman can't bind ports below 1024, and a system service may already be using the port.",
  help: "Publish on a higher port. If clients need the low port, put a reverse proxy in front.",
  source: "docs.docker.com/engine/security/rootless, known limitations",
  messages: { low: message`host port ${"port"} is privileged (below 1024)` },
  examples: {
    wrong: "expose client 127.0.0.1:443",
    right: "expose client 127.0.0.1:1024",
  },
  check({ deployment, targets, report }) {
    if (!isForCompose(targets)) return;
    for (const publication of deployment.publications) {
      if (publication.port === 0 || publication.port >= firstUnprivileged) continue;
      const port = String(publication.port);
      const higher = String(publication.port + 8000);
      report("low", {
        at: publicationPath(publication),
        params: { port },
        fixes: [writeWithin(`publish on port ${higher}`, port, higher)],
      });
    }
  },
  yaml: {
    via: "program",
    examples: {
      wrong: { standalone: "ports: [443:19530]" },
      right: { standalone: "ports: [8443:19530]" },
    },
  },
});
