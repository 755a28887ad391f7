import { message } from "../../../compiler/passes/rule.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { dialsOf } from "../addresses/clients.ts";
import { defineFileRule } from "../rule.ts";

const application = ["image: example/app:1", "MILVUS_URI: http://standalone:19530"];

export const earlyClient = defineFileRule({
  code: "early-client",
  severity: "note",
  summary: "an application doesn't wait for Milvus to be ready",
  why: "Milvus can take 90 seconds to start. An application that connects before then will fail unless it retries.",
  help: "In the application's `depends_on`, set `condition: service_healthy` for Milvus.",
  source: "docs.docker.com/compose/how-tos/startup-order; debezium/debezium-examples#387",
  messages: { early: message`service "${"client"}" doesn't wait for "${"server"}" to be ready` },
  examples: {
    wrong: { app: [...application, "depends_on: [standalone]"] },
    right: { app: [...application, "depends_on: { standalone: { condition: service_healthy } }"] },
  },
  check({ view, roles, report }) {
    const servers = roles.filter(({ component }) => ["standalone", "proxy"].includes(component));
    const services = [...view.workloads, ...view.neighbours];
    const dials = dialsOf(view);

    for (const client of view.neighbours) {
      const { waitsFor, product, count } = client;
      if (waitsFor === undefined || product !== undefined || count === 0) continue;

      const dial = dials.find((one) => one.client === client && findHost(servers, one.host));
      const wait = waitsFor.find(({ workload }) => findHost(servers, workload));
      const server = findHost(servers, dial?.host ?? wait?.workload);
      if (server === undefined || waitsUntilReady(client, servers, services)) continue;

      const condition = `\`${server.name}: { condition: service_healthy }\``;
      const first = server.hasHealthCheck
        ? ""
        : ` For that to work, "${server.name}" needs a \`healthcheck\`.`;
      const isRestarted = currentText(client.restart) !== "no";
      // Without an address of Milvus, a service that Docker restarts may be a monitor or a load balancer.
      if (isRestarted && dial === undefined) continue;
      report("early", {
        at: wait?.at ?? dial?.at ?? client.at,
        component: client.component,
        params: { client: client.name, server: server.name },
        help: `In \`depends_on\`, use ${condition}.${first}`,
      });
    }
  },
});

function findHost(servers: readonly Workload[], host: string | undefined): Workload | undefined {
  return servers.find(({ name, hosts }) => name === host || hosts.some((one) => one === host));
}

/** Also through other services, or through a task that depends on Milvus, such as a script that polls it. */
function waitsUntilReady(
  client: Workload,
  servers: readonly Workload[],
  services: readonly Workload[],
): boolean {
  const waits = new Set(client.waitsFor);
  for (const { workload, until } of waits) {
    if (until !== "started" && findHost(servers, workload)) return true;

    for (const next of services.find(({ name }) => name === workload)?.waitsFor ?? []) {
      if (until === "completed" && findHost(servers, next.workload)) return true;
      waits.add(next);
    }
  }
  return false;
}
