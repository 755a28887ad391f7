import { hostOf } from "../../read/cluster/stores.ts";
import { titleOf } from "../../read/kubernetes/objects.ts";
import { get, itemsAt, placeOf, textAt } from "../../read/node.ts";
import { textOf } from "../../text/source.ts";
import { writtenAddress } from "../dialled.ts";
import { listeningOf, portsToDial, targetOf } from "../listening.ts";
import { podOf, servicesOf } from "../pods.ts";
import { defineFileRule, message } from "../rule.ts";
import { isSettled, serversOf } from "../view-queries.ts";

export const wrongPort = defineFileRule({
  code: "wrong-port",
  severity: "warning",
  harm: "start",
  summary: "a connection goes to a port where the server does not listen",
  why: "The connection is refused. If it is one to a store, Milvus exits.",
  help: "Use the port in the container.",
  source: "milvus-io/milvus#43240, #45688",
  messages: {
    dialled: message`Milvus dials port ${"port"} of ${"host"}, but ${"name"} accepts it on port ${"right"}`,
    forwarded: message`this entry leads to port ${"port"}, but ${"name"} accepts clients on port ${"right"}`,
    closed: message`${"service"} has no port for the clients of ${"name"}`,
  },
  examples: {
    wrong: { standalone: "MINIO_ADDRESS: minio:9001" },
    right: {},
  },
  check(context) {
    const { view, servers, report } = context;
    for (const store of context.stores) {
      const address = writtenAddress(view, store);
      const server = serversOf(context, store).find(({ hosts }) =>
        hosts.includes(hostOf(address?.host ?? "")),
      );
      if (!address || !server || !isSettled(context, address.key) || Number.isNaN(address.port))
        continue;
      const { host, port, at } = address;
      const open = portsToDial(context, server, host);
      const [right] = open;
      if (right === undefined || open.includes(port)) continue;
      report("dialled", {
        at,
        component: server.component,
        params: { port, host, name: server.name, right },
        severity: address.value.kind === "known" && context.hasSettings ? "error" : "warning",
        help: `Dial ${host}:${right}.`,
      });
    }
    for (const server of servers) {
      const { name, component } = server;
      const { client = [], other = [] } = listeningOf(context, server) ?? {};
      const [right] = client;
      const entries = podOf(server)
        ? servicesOf(view, server)
            .flatMap((one) => itemsAt(one, "spec", "ports"))
            .map((one) => ({
              target: targetOf(server, one),
              at: (get(one, "targetPort") ?? get(one, "port") ?? one).at,
            }))
        : server.ports;
      if (right === undefined || entries.some(({ target }) => client.includes(target))) continue;
      const stray = entries.find(({ target }) => !other.includes(target));
      const [service] = servicesOf(view, server);
      if (stray)
        report("forwarded", {
          at: stray.at,
          component,
          params: {
            port: Number.isNaN(stray.target) ? textOf(stray.at) : stray.target,
            name,
            right,
          },
          help: podOf(server)
            ? `Write \`targetPort: ${right}\`.`
            : `Write \`${stray.target}:${right}\`: the host's port comes first.`,
        });
      else if (service && textAt(service, "spec", "clusterIP") !== "None")
        report("closed", {
          at: placeOf(get(service, "spec", "ports") ?? service),
          component,
          params: { service: titleOf(service), name },
          help: `Add port ${right}.`,
        });
    }
  },
});
