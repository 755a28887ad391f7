import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { hasFeature, stableVersion } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { belowMilvus, configPaths } from "../../../view/cluster/settings.ts";
import { ofKind, titleOf } from "../../../view/kubernetes/objects.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { type Mount, storeOf, type View, type Workload } from "../../../view/view.ts";
import { isWhole, nameOf, objectsOf, podOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";

/** A YAML file, or a folder whose name promises settings. */
const forSettings = /\.ya?ml$|^\/etc\/milvus$|milvus\/conf(?:igs?)?$|^\/conf(?:igs?)?$/;

const dataWarning = atRisk(
  "check these settings first, because a different bucket or prefix would hide that data from Milvus.",
);

export const ignoredConfigFile = defineFileRule({
  code: "ignored-config-file",
  severity: "warning",
  summary: "a configuration file is mounted where Milvus won't read it",
  why: "Milvus will run without these settings.",
  help: "Mount the file at /milvus/configs/user.yaml.",
  source: "milvus-io/milvus pkg/util/paramtable/base_table.go",
  messages: {
    unread: message`${"name"} doesn't read ${"path"}`,
    nested: message`Milvus ignores settings that are nested under a "milvus" key`,
    twice: message`"${"key"}" appears twice, so Milvus will ignore everything under the first one`,
    unmounted: message`${"object"} contains ${"file"}, but no pod uses it`,
  },
  examples: {
    wrong: { standalone: "volumes: [./milvus:/var/lib/milvus, ./user.yaml:/milvus/user.yaml]" },
    right: {},
  },
  check(context) {
    const { view, servers, roles, version = stableVersion, hasSettings, unread, report } = context;
    const nested = [...view.settings.values()].find(({ key }) => key.startsWith(belowMilvus));
    if (nested?.at)
      report("nested", {
        at: nested.at,
        help: "Move the settings up one level.",
        dataWarning,
      });
    // The chart's own default.yaml repeats some keys.
    const repeated = [...view.settings.values()].filter(({ from }) => from !== "installer");
    for (const at of new Set(repeated.flatMap(({ repeatedAt }) => repeatedAt ?? [])))
      report("twice", {
        at,
        params: { key: textOfSpan(at) },
        help: "Merge the two sections into one.",
        dataWarning,
      });
    // A script or a built image can take a file from anywhere, and an unread variable can name any but Milvus' own.
    if (!hasSettings && unread.some(({ cause }) => cause?.kind !== "missing")) return;
    const help = hasFeature(version, "settingsFile")
      ? undefined
      : "Use environment variables, or mount a complete file at " +
        "/milvus/configs/milvus.yaml. Only Milvus 2.4.1 and later read user.yaml.";
    const mounts = roles.flatMap((role) =>
      role.mounts.filter(
        (one) => isIgnored(view, role, one, version) && (hasSettings || ownFiles.test(one.path)),
      ),
    );
    for (const { path, at } of uniqueBy(mounts, ({ path }) => path))
      if (at)
        report("unread", {
          at,
          params: { name: "Milvus", path },
          help: helpFor(context, path) ?? help,
          dataWarning: isForEtcd(context, path) ? undefined : dataWarning,
        });
    for (const { name, component, image, mounts: own } of servers) {
      const { path, at } = own.find((one) => one.path.startsWith("/milvus/configs/")) ?? {};
      if (path && at && /^(?:etcd|minio)$/.test(originOf(currentText(image)) ?? ""))
        report("unread", {
          at,
          component,
          params: { name, path },
          why: "This configuration file is for Milvus, not for this container.",
          help: "Remove the mount.",
        });
    }
    if (!roles.some((role) => isWhole(role.node)) || roles.some((role) => !podOf(role))) return;
    for (const object of ofKind(objectsOf(view), "ConfigMap")) {
      const pattern = /milvus/.test(nameOf(object)) ? ofMilvus : ownFiles;
      const [file, node] = entriesAt(object, "data").find(([key]) => pattern.test(key)) ?? [];
      if (!file || !node?.keyAt || isUsed(view, object)) continue;
      report("unmounted", {
        at: node.keyAt,
        params: { object: titleOf(object), file },
        help: file.includes(".")
          ? help
          : "Refer to the ConfigMap in the Milvus container's `envFrom`.",
        dataWarning,
      });
    }
  },
});

/** The usual help is wrong for a file of etcd, and if another file is mounted as user.yaml. */
function helpFor(context: LintContext, path: string): string | undefined {
  const {
    view,
    roles: [role],
    version = stableVersion,
  } = context;
  if (isForEtcd(context, path))
    return storeOf(view, "metadata")?.placement === "inside"
      ? `This file configures the embedded etcd. To use it, set the variable ETCD_CONFIG_PATH to ${path}.`
      : "This file configures the embedded etcd, which this Milvus instance doesn't run. Remove the mount.";
  if (!hasFeature(version, "settingsFile")) return undefined;

  const taken = role?.mounts.some((one) => isWithin("/milvus/configs/user.yaml", one.path));
  return taken
    ? "Move these settings into the file that is mounted at /milvus/configs/user.yaml."
    : undefined;
}

function isForEtcd({ roles: [role], fileAt }: LintContext, path: string): boolean {
  const file = role && fileAt(role, path);
  const keys = file && !("why" in file) ? file.map(({ key }) => key) : [];
  return keys.length > 0 ? keys.some((key) => etcdKey.test(key)) : /etcd[^/]*$/i.test(path);
}

const etcdKey = /^(?:auto-compaction-|quota-backend-|(?:listen|advertise)-client-|snapshot-count)/;

const ownFiles = /(?:^|\/)(?:milvus|user)\.ya?ml$/;

/** In a ConfigMap that is named after Milvus: its files, and variables that an application has no use for. */
const ofMilvus =
  /^(?:milvus|user|config|server_config)\.ya?ml$|ETCD_ENDPOINTS|MINIO_ADDRESS|^COMMON_/;

/** A volume counts if any container mounts it: an init container may copy the file. */
function isUsed({ workloads, neighbours }: View, object: YamlNode): boolean {
  const names = (node: YamlNode | undefined, name: string | undefined): boolean =>
    JSON.stringify(node?.value ?? "").includes(`"name":"${name}"`);
  return [...workloads, ...neighbours].map(podOf).some((pod) => {
    const containers = [...itemsAt(pod, "containers"), ...itemsAt(pod, "initContainers")];
    const volumes = itemsAt(pod, "volumes").filter((one) =>
      names(get(one, "configMap") ?? get(one, "projected"), nameOf(object)),
    );
    return containers.some(
      (one) =>
        ["env", "envFrom"].some((key) => names(get(one, key), nameOf(object))) ||
        volumes.some((volume) => names(get(one, "volumeMounts"), textAt(volume, "name"))),
    );
  });
}

/** A file that a setting, a variable or the command names may be read that way. */
function isIgnored(view: View, role: Workload, { path }: Mount, version: string): boolean {
  const read = configPaths(role, version);
  const isOwn = /^\/milvus\/configs(?:$|\/(?:hook|_test|glog)\.|\/advanced\/)/.test(path);
  if (!forSettings.test(path) || isOwn || read.some((one) => isWithin(one, path))) return false;
  if (ownFiles.test(path)) return true;
  const named = [...view.settings.values()]
    .map(({ value }) => value)
    .concat(programOf(role.command).words);
  const name = path.slice(path.lastIndexOf("/"));
  return !role.isInstalled && !named.some((one) => currentText(one).includes(name));
}
