import { originOf } from "../../catalog/image-traits.ts";
import { etcdOption, programOf } from "../../read/cluster/commands.ts";
import { currentText } from "../../read/value.ts";
import { defineFileRule, message } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

export const unjoinedReplicas = defineFileRule({
  code: "unjoined-replicas",
  severity: "warning",
  harm: "data",
  summary: "replicas of etcd or MinIO do not form a cluster",
  why: "Each replica keeps its own data, and Milvus reaches another one from request to request.",
  help: "Run one replica, or tell the members about each other.",
  source: "etcd.io/docs/v3.5/op-guide/clustering; minio/minio docs/distributed",
  messages: {
    apart: message`the ${"count"} replicas of ${"name"} do not know each other`,
  },
  examples: {
    wrong: { etcd: "deploy: { replicas: 3 }" },
    right: {},
  },
  check(context) {
    for (const server of context.stores.flatMap((store) => serversOf(context, store))) {
      const { name, component, count, command, isInstalled } = server;
      const origin = originOf(currentText(server.image));
      if (
        count < 2 ||
        isInstalled ||
        programOf(command).script ||
        (origin !== "etcd" && origin !== "minio")
      )
        continue;
      const texts = [...command, ...[...server.variables.values()].map(({ value }) => value)]
        .map(currentText)
        .join(" ");
      const isJoined =
        origin === "etcd"
          ? ["initial-cluster", "discovery", "discovery-srv", "config-file"].some((flag) =>
              etcdOption(server, flag),
            )
          : /https?:\/\/\S+\/\S/.test(texts);
      if (!isJoined)
        context.report("apart", {
          at: server.countAt ?? server.at,
          component,
          params: { count, name },
        });
    }
  },
});
