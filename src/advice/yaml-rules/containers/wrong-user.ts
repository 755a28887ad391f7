import { originOf } from "../../../catalog/image-traits.ts";
import { lineOf } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { flagAt, get, itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { runAsUser, securityOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";
import { isForOpenShift } from "../view-queries.ts";

export const wrongUser = defineFileRule({
  code: "wrong-user",
  severity: "warning",
  harm: "start",
  summary: "a container runs as a user that its image doesn't support",
  why:
    "Before Milvus 3.0, only the root user and group 0 may run the executable. The container " +
    `will fail with "permission denied", or won't be created at all.`,
  help: "Run the container with group 0.",
  source: "milvus-io/milvus build/docker/milvus/ubuntu22.04/Dockerfile; milvus-io/milvus#25565",
  messages: {
    root: message`"${"name"}" has \`runAsNonRoot\`, but its image runs as root`,
    group: message`"${"name"}" doesn't run with group 0, which it needs to start Milvus ${"version"}`,
  },
  examples: {
    wrong: { standalone: 'user: "1000:1000"' },
    right: { standalone: 'user: "1000:0"' },
  },
  check({ view, servers, version, report }) {
    for (const server of servers) {
      const { name, component, node } = server;
      const origin = originOf(currentText(server.image));
      const isRootImage =
        origin === "milvus"
          ? version !== undefined && !lineOf(version).imageUser
          : origin === "etcd" || origin === "minio";
      if (!isRootImage || server.isInstalled) continue;
      const nonRoot = securityOf(server, "runAsNonRoot");
      const lacksUser = nonRoot && flagAt(nonRoot) && runAsUser(server) === undefined;
      if (lacksUser && !isForOpenShift(view, "wrong-user"))
        report("root", {
          at: nonRoot.at,
          component,
          params: { name },
          help: "Add `runAsUser`. On OpenShift, that happens automatically.",
          isSolvedByOpenShift: true,
        });
      const written = get(node, "user") ?? securityOf(server, "runAsGroup");
      const [user, group] = textAt(node, "user")?.split(":") ?? [
        textAt(securityOf(server, "runAsUser")),
        textAt(written),
      ];
      const more = [
        ...itemsAt(node, "group_add"),
        ...itemsAt(securityOf(server, "supplementalGroups")),
        securityOf(server, "fsGroup"),
      ];
      const isOther = (id: string | undefined): boolean => /^[1-9]\d*$/.test(id ?? "");
      if (
        origin === "milvus" &&
        version &&
        written &&
        isOther(user) &&
        isOther(group) &&
        !more.some((one) => /^(?:0|root)$/.test(textAt(one) ?? ""))
      )
        report("group", { at: written.at, component, params: { name, version } });
    }
  },
});
