import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { configPaths } from "../../../view/cluster/settings.ts";
import { get } from "../../../view/node.ts";
import { mountOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf } from "../../../view/view.ts";
import { manifests } from "../../rules/yaml-examples.ts";
import { podOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";

export const hiddenConfig = defineFileRule({
  code: "hidden-config",
  severity: "error",
  harm: "start",
  summary: "a mount hides the image's milvus.yaml or the Milvus executable",
  why: "Without the defaults in that file, every role will try to use port 19530, and Milvus will exit.",
  help:
    "Mount only your own settings, as the single file " +
    "/milvus/configs/user.yaml. On Kubernetes, use `subPath` for that.",
  source: "milvus-io/milvus#29487, #45629",
  messages: {
    program: message`the mount at ${"path"} hides the Milvus executable`,
    folder: message`the mount at ${"path"} hides the image's milvus.yaml, and doesn't provide a replacement`,
    queue: message`this milvus.yaml replaces the one in the image, but doesn't configure a message queue`,
    partial: message`this milvus.yaml replaces the one in the image, but doesn't set the ports of Milvus's roles`,
  },
  examples: {
    wrong: manifests("mountPath: /var/lib/milvus", "mountPath: /milvus"),
    right: manifests(),
  },
  check(context) {
    const { view, roles, fileAt, report } = context;
    for (const role of uniqueBy(roles, ({ mounts }) => mounts.map(({ path }) => path).join())) {
      const [file = ""] = configPaths(role, catalogVersion(view.milvus));
      const mounted = role.isInstalled ? undefined : mountOf(role.mounts, file);
      if (!mounted?.mount.at || originOf(currentText(role.image)) !== "milvus") continue;
      const { kind, path, at } = mounted.mount;
      const place = { at: at as Span, component: role.component, params: { path } };
      const pod = podOf(role);
      // Docker fills a new volume from the image, and an init container or a script can do so too.
      const isFilled =
        (pod
          ? kind !== "file" && get(pod, "initContainers")
          : kind === "volume" || kind === "none") || programOf(role.command).script;
      const layer = fileAt(role, file);
      if (isFilled) continue;
      if (path === "/milvus")
        report("program", {
          ...place,
          why: "The container won't be able to start Milvus.",
          help: "Mount the data volume at /var/lib/milvus instead.",
        });
      else if (pod && mounted.below !== "" && (kind === "none" || kind === "claim"))
        report("folder", place);
      // `undefined-reference` reports a missing key. A folder beside a Compose file may be filled later.
      else if (layer === undefined) {
        if (path !== file) report("folder", { ...place, severity: pod ? "error" : "warning" });
      } else if (
        !("why" in layer) &&
        !["rootCoord", "queryNode", "dataNode"].some((name) => settingOf(view, `${name}.port`))
      )
        // One role in each container does not collide with the others.
        report("partial", {
          ...place,
          severity: role.component === "standalone" && context.hasSettings ? "error" : "warning",
        });
      else if (!("why" in layer) && lacksQueue(context))
        report("queue", {
          ...place,
          why: 'Milvus will exit with "no available mq config found".',
          help: "Add `rocksmq.path: /var/lib/milvus/rdb_data`, or the address of Pulsar or Kafka.",
        });
    }
  },
});

/** Before 2.6, Milvus has no queue to fall back on (milvus-io/milvus internal/util/dependency/factory.go). */
function lacksQueue({ view, version, hasSettings }: LintContext): boolean {
  const isSet = (key: string) => !/^(?:default)?$/.test(settingOf(view, key)?.text ?? "");
  return (
    hasSettings &&
    version !== undefined &&
    !isAtLeast(version, "2.6.0") &&
    !["mq.type", "rocksmq.path", "pulsar.address", "kafka.brokerList"].some(isSet)
  );
}
