import { message } from "../../../compiler/passes/rule.ts";
import { ofKind, titleOf } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, spanOfNode, textAt } from "../../../view/node.ts";
import type { Workload } from "../../../view/view.ts";
import { manifests, object } from "../../rules/yaml-examples.ts";
import { listeningOf, targetOf } from "../listening.ts";
import { hasLabels, isWhole, nameOf, objectsOf, servicesOf, templateOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";

export const unmatchedService = defineFileRule({
  code: "unmatched-service",
  severity: "warning",
  harm: "start",
  summary: "a Service for Milvus or a data store selects no pods, or the wrong pods",
  why: "The Service's name will resolve, but every connection will be refused.",
  help: "Change `selector` to match the labels in the pod template.",
  source: "kubernetes.io/docs/concepts/services-networking/service",
  messages: {
    none: message`${"service"} seems to be meant for "${"name"}", but doesn't select any pods`,
    more: message`${"service"} seems to be meant for "${"name"}", but also selects the pods of "${"other"}"`,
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
    const selections = new Map(all.map((one) => [one, servicesOf(view, one)]));
    const matched = new Set([...selections.values()].flat());
    const lonely = all.filter((one) => isWhole(one.node) && selections.get(one)?.length === 0);
    const hasEndpoints = ["Endpoints", "EndpointSlice"].some(
      (kind) => ofKind(objectsOf(view), kind).length > 0,
    );
    for (const service of ofKind(objectsOf(view), "Service")) {
      const selector = get(service, "spec", "selector");
      const ports = itemsAt(service, "spec", "ports");
      const isMeant = (one: Workload): boolean =>
        ports.some((port) => listeningOf(context, one)?.client.includes(targetOf(one, port)));
      const selected = view.workloads.filter(
        (one) => !one.isTask && selections.get(one)?.includes(service),
      );
      const meant = selected.find(isMeant);
      // A named port leaves out the pods that lack it, and a headless Service only gives names.
      const isBlind =
        textAt(service, "spec", "clusterIP") !== "None" &&
        ports.every((port) => /^\d*$/.test(textAt(port, "targetPort") ?? ""));
      const other = selected.find(
        (one) => one.node !== meant?.node && one.component !== meant?.component,
      );
      if (selector && meant && other && isBlind && !isMeant(other))
        report("more", {
          at: spanOfNode(selector),
          component: meant.component,
          params: { service: titleOf(service), name: meant.name, other: other.name },
          why: "Some connections will go to the wrong pod and be refused.",
          help: `Add a label to \`selector\` that only the pods of "${meant.name}" have.`,
        });
      const isManual =
        selector === undefined &&
        (textAt(service, "spec", "type") === "ExternalName" || hasEndpoints);
      if (isManual || matched.has(service)) continue;
      const server = lonely.find(isMeant);
      if (server === undefined || (server.product === "attu" && !nameOf(service).includes("attu")))
        continue;
      const isOtherInstallation = selector && hasLabels(templateOf(server), selector);
      report("none", {
        at: spanOfNode(selector ?? get(service, "spec") ?? service),
        component: server.component,
        params: { service: titleOf(service), name: server.name },
        help: isOtherInstallation
          ? "Put the Service and the pods in the same namespace."
          : undefined,
      });
    }
  },
});
