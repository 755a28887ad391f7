import { originOf } from "../../../catalog/image-traits.ts";
import { commandOf } from "../../../catalog/milvus/roles.ts";
import { lineOf } from "../../../catalog/version.ts";
import { isRole } from "../../../compiler/passes/queries.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { get } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { isWhole, podOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";

export const missingCommand = defineFileRule({
  code: "missing-command",
  severity: "error",
  harm: "start",
  summary: "a Milvus or MinIO container has no command",
  why: "Without a command, the container will exit immediately.",
  help: "Add the command.",
  source:
    "milvus-io/milvus build/docker/milvus/ubuntu22.04/Dockerfile; minio/minio Dockerfile.release",
  messages: {
    none: message`"${"name"}" has no command, and its image doesn't start a server by default`,
  },
  examples: {
    wrong: { standalone: "command:" },
    right: {},
  },
  check({ view, servers, isMain, report }) {
    for (const server of servers) {
      const { name, component, command, image, node, isInstalled } = server;
      const origin = originOf(currentText(image));
      if (
        isInstalled ||
        command.length > 0 ||
        get(node, "build") ||
        (origin !== "milvus" && origin !== "minio")
      )
        continue;
      const words =
        origin === "milvus"
          ? commandOf(
              isRole(component) ? component : "standalone",
              lineOf(catalogVersion(view.milvus)),
            )
          : ["server", server.mounts[0]?.path ?? "/data"];
      // A Compose file without any command may be laid over one that has them.
      const isCertain = isMain || isWhole(node) || servers.some((one) => one.command.length > 0);
      report("none", {
        at: image?.at ?? server.at,
        component,
        params: { name },
        severity: isCertain ? "error" : "warning",
        help: `Add \`${podOf(server) ? "args" : "command"}: [${words.join(", ")}]\`.`,
      });
    }
  },
});
