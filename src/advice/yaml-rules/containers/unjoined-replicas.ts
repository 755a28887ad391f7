import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { etcdOption, programOf } from "../../../view/cluster/commands.ts";
import { titleOf } from "../../../view/kubernetes/objects.ts";
import { flagAt, get, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { containerOf, objectNamed } from "../pods.ts";
import { defineFileRule } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

export const unjoinedReplicas = defineFileRule({
  code: "unjoined-replicas",
  severity: "warning",
  harm: "data",
  summary: "a data store's replicas don't form a cluster",
  why: "Each replica will keep its own separate data, and Milvus may reach a different one with each request.",
  help: "Run one replica, or configure the replicas as a cluster.",
  source: "etcd.io/docs/v3.5/op-guide/clustering; minio/minio docs/distributed",
  messages: {
    apart: message`the ${"count"} replicas of "${"name"}" won't form a cluster, because they don't know each other's
      addresses`,
    hidden: message`the replicas of "${"name"}" can't find each other, because ${"service"} only lists pods that are
      ready`,
  },
  examples: {
    wrong: { etcd: "deploy: { replicas: 3 }" },
    right: {},
  },
  check(context) {
    for (const server of context.stores.flatMap((store) => serversOf(context, store))) {
      const { name, component, count, command, isInstalled } = server;
      const origin = originOf(currentText(server.image));
      const place = { at: server.countAt ?? server.at, component, params: { count, name } };
      if (
        count > 1 &&
        !isInstalled &&
        /\bpulsar standalone\b/.test(command.map(currentText).join(" "))
      )
        context.report("apart", { ...place, dataWarning: dataWarnings.otherMembers });
      if (count < 2 || isInstalled || (origin !== "etcd" && origin !== "minio")) continue;
      const isJoined = namesPeers(server);
      const service = hidingService(context.view, server);
      // A script may tell the members about each other.
      if (!isJoined && !programOf(command).script)
        context.report("apart", { ...place, dataWarning: dataWarnings.otherMembers });
      else if (
        isJoined &&
        textAt(server.node, "kind") === "Deployment" &&
        /\{\d+\.\.\.\d+\}\./.test(settingsText(server))
      )
        context.report("apart", {
          dataWarning: dataWarnings.otherMembers,
          ...place,
          harm: "start",
          why: "The command expects numbered pod names, which only a StatefulSet provides.",
          help: "Use a StatefulSet with a headless Service.",
        });
      else if (isJoined && service)
        context.report("hidden", {
          at: get(service, "metadata", "name")?.at ?? service.at,
          component,
          params: { name, service: titleOf(service) },
          harm: "start",
          why: "A replica only becomes ready after it has reached the others by name.",
          help:
            "Set `publishNotReadyAddresses: true` in the Service, and " +
            "`podManagementPolicy: Parallel` in the StatefulSet.",
        });
    }
  },
});

function settingsText({ command, variables }: Workload): string {
  return [...command, ...[...variables.values()].map(({ value }) => value)]
    .map(currentText)
    .join(" ");
}

/** Returns whether a server of etcd or MinIO is told of other members. */
export function namesPeers(server: Workload): boolean {
  if (server.product !== "etcd") return /https?:\/\/\S+\/\S/.test(settingsText(server));
  return ["initial-cluster", "discovery", "discovery-srv", "config-file"].some((flag) =>
    etcdOption(server, flag),
  );
}

/** The Service that gives the members their names, if it waits for a probe that needs a quorum. */
function hidingService(view: View, server: Workload): YamlNode | undefined {
  const service = objectNamed(view, "Service", textAt(server.node, "spec", "serviceName") ?? "");
  const probe = get(containerOf(server), "readinessProbe");
  const isListed =
    flagAt(service, "spec", "publishNotReadyAddresses") ||
    /tolerate-unready/.test(JSON.stringify(service?.value ?? ""));
  return probe && !get(probe, "tcpSocket") && !isListed ? service : undefined;
}
