import { message } from "../../../compiler/passes/rule.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { manifests, object } from "../../rules/yaml-examples.ts";
import { awaitedBy, missedNamespace } from "../addresses/services.ts";
import { nameOf, objectsOf, servicesOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";

const waitingFor = (address: string): string =>
  manifests(
    "      containers:",
    "      initContainers:\n" +
      "        - name: wait\n          image: busybox:1.37.0\n" +
      `          command: [sh, -c, "until nc -z ${address}; do sleep 2; done"]\n` +
      "      containers:",
    object("Service etcd", "spec: { selector: { app: etcd }, ports: [{ port: 2379 }] }"),
  );

export const endlessWait = defineFileRule({
  code: "endless-wait",
  severity: "warning",
  harm: "start",
  summary: "a container waits for something that will never happen",
  why: "The container will never start.",
  help: "Wait for the same host and port that Milvus connects to.",
  source:
    "kubernetes.io/docs/concepts/workloads/pods/init-containers; docs.docker.com/compose/how-tos/startup-order",
  messages: {
    address: message`"${"name"}" waits for port ${"port"} on "${"host"}", but no Service in these files listens there`,
    completed: message`"${"name"}" waits for "${"server"}" to exit, but "${"server"}" is a server that keeps running`,
  },
  examples: { wrong: waitingFor("etcd 2380"), right: waitingFor("etcd 2379") },
  check({ view, servers, unread, report }) {
    const all = [...view.workloads, ...view.neighbours].filter(({ count }) => count > 0);
    for (const { name, component, waitsFor = [] } of all)
      for (const { workload: server, until, at } of waitsFor)
        if (until === "completed" && servers.some((one) => one.name === server && one.product))
          report("completed", {
            at,
            component,
            params: { name, server },
            help: "Use `condition: service_healthy` instead.",
          });
    const services = ofKind(
      unread.some(({ hides }) => hides === "all") ? [] : objectsOf(view),
      "Service",
    );
    const own = servers.flatMap((one) => servicesOf(view, one));
    for (const waiter of all)
      for (const { host, port, at } of awaitedBy(waiter)) {
        const named = services.filter((one) => host.split(".").slice(0, 2).includes(nameOf(one)));
        // An unknown name may be in another file, unless a Service of the cluster has that port.
        const isWrong =
          named.length > 0
            ? (servers.includes(waiter) || named.some((one) => own.includes(one))) &&
              (missedNamespace(view, waiter, host) || !named.some((one) => answers(one, port)))
            : /^[\w-]+(?:\.[\w-]+\.svc\b.*)?$/.test(host) &&
              host !== "localhost" &&
              servers.includes(waiter) &&
              services.length > 0 &&
              own.some((one) => hasPort(one, port));
        if (isWrong)
          report("address", {
            at,
            component: waiter.component,
            params: { name: waiter.name, host, port },
          });
      }
  },
});

function hasPort(service: YamlNode, port: number): boolean {
  return itemsAt(service, "spec", "ports").some((one) => textAt(one, "port") === String(port));
}

/** A headless Service leads to all ports of its pods. */
function answers(service: YamlNode, port: number): boolean {
  return (
    hasPort(service, port) ||
    textAt(service, "spec", "clusterIP") === "None" ||
    textAt(service, "spec", "type") === "ExternalName"
  );
}
