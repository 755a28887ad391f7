import { ofKind, titleOf } from "../../read/kubernetes/objects.ts";
import { get, itemsAt, placeOf } from "../../read/node.ts";
import { listeningOf, targetOf } from "../listening.ts";
import { hasLabels, isWhole, nameOf, objectsOf, servicesOf, templateOf } from "../pods.ts";
import { defineFileRule, message } from "../rule.ts";
import { manifests, object } from "../yaml-examples.ts";

export const unmatchedService = defineFileRule({
  code: "unmatched-service",
  severity: "warning",
  harm: "start",
  summary: "a Service for Milvus or for a store selects no pod",
  why: "The name resolves, but every connection is refused.",
  help: "Write the labels of the pod's template in `selector`.",
  source: "kubernetes.io/docs/concepts/services-networking/service",
  messages: {
    none: message`${"service"} selects no pod, but is meant for ${"name"}`,
  },
  examples: {
    wrong: manifests(
      "",
      "",
      object(
        "Service milvus",
        "spec: { selector: { app: milvus-standalone }, ports: [{ port: 19530 }] }",
      ),
    ),
    right: manifests(
      "",
      "",
      object("Service milvus", "spec: { selector: { app: milvus }, ports: [{ port: 19530 }] }"),
    ),
  },
  check(context) {
    const { view, report } = context;
    const all = [...view.workloads, ...view.neighbours];
    const matched = new Set(all.flatMap((one) => servicesOf(view, one)));
    const lonely = all.filter((one) => isWhole(one.node) && servicesOf(view, one).length === 0);
    for (const service of ofKind(objectsOf(view), "Service")) {
      const selector = get(service, "spec", "selector");
      if (selector === undefined || matched.has(service)) continue;
      const ports = itemsAt(service, "spec", "ports");
      const server = lonely.find((one) =>
        ports.some((port) => listeningOf(context, one)?.client.includes(targetOf(one, port))),
      );
      if (server === undefined || (server.product === "attu" && !nameOf(service).includes("attu")))
        continue;
      const isElsewhere = hasLabels(templateOf(server), selector);
      report("none", {
        at: placeOf(selector),
        component: server.component,
        params: { service: titleOf(service), name: server.name },
        help: isElsewhere ? "Put both into one namespace." : undefined,
      });
    }
  },
});
