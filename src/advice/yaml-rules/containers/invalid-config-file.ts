import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { findKey } from "../../../catalog/configuration.ts";
import { etcdDurationKeys, isEtcdFlag } from "../../../catalog/options.ts";
import { mayHaveNewKeys, stableVersion } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { configPaths } from "../../../view/cluster/settings.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { type Mount, settingOf, storeOf, type Workload } from "../../../view/view.ts";
import { manifests, object } from "../../rules/yaml-examples.ts";
import { containerOf, podOf } from "../pods.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";

const messages = {
  folder: message`${"path"} will be mounted as a folder instead of a file, because the mount has no \`subPath\``,
  missing: message`${"source"} doesn't exist, so Docker will create a folder and mount it at ${"path"}`,
  syntax: message`the file mounted at ${"path"} isn't valid YAML`,
  etcd: message`the embedded etcd ${"fault"} "${"key"}"`,
  foreign: message`Milvus ${"version"} doesn't recognize ${"keys"} in this milvus.yaml`,
};

const mountedAs = (subPath: string): string =>
  manifests(
    "/var/lib/milvus }]\n      volumes: [",
    `/var/lib/milvus }, { name: own, mountPath: /milvus/configs/user.yaml${subPath} }]\n` +
      "      volumes: [{ name: own, configMap: { name: settings } }, ",
    object("ConfigMap settings", 'data: { user.yaml: "log: { level: warn }" }'),
  );

export const invalidConfigFile = defineFileRule({
  code: "invalid-config-file",
  severity: "warning",
  harm: "start",
  summary: "Milvus can't use a mounted configuration file",
  why:
    "If Milvus can't read one of its configuration files, it ignores all of " +
    "them, and then exits because its defaults are missing.",
  help: "Correct the file's YAML syntax, such as its indentation and quotes.",
  source: "milvus-io/milvus pkg/config/file_source.go, pkg/util/paramtable/base_table.go",
  messages,
  examples: { wrong: mountedAs(""), right: mountedAs(", subPath: user.yaml") },
  check(context) {
    const { roles, version = stableVersion } = context;
    const mounts = roles
      .filter(({ isInstalled }) => !isInstalled)
      .flatMap((role) =>
        configPaths(role, version).map((path) => ({
          role,
          path,
          mount: role.mounts.find((one) => one.path === path),
        })),
      );
    for (const { role, path, mount } of uniqueBy(
      mounts,
      (one) => `${one.path} ${one.mount?.source.text}`,
    ))
      checkFile(context, role, path, mount);
    checkKeys(context);
    checkEtcdFile(context);
  },
});

type Context = ViewContext<typeof messages>;

function checkFile(
  { fileAt, unread, report }: Context,
  role: Workload,
  path: string,
  mount: Mount | undefined,
): void {
  const layer = fileAt(role, path);
  const place = { component: role.component, params: { path, source: currentText(mount?.source) } };
  if (layer && "why" in layer && layer.at && layer.cause?.kind === "file")
    report("syntax", { ...place, at: layer.at });
  if (mount?.at === undefined) return;
  const written = itemsAt(containerOf(role), "volumeMounts").find(
    (one) => textAt(one, "mountPath") === path,
  );
  if (
    podOf(role) &&
    written &&
    !get(written, "subPath") &&
    !get(written, "subPathExpr") &&
    mount.kind !== "folder"
  )
    report("folder", {
      ...place,
      at: mount.at,
      help: `Add \`subPath: ${path.split("/").at(-1)}\`.`,
    });
  else if (
    // An absolute path may be one of the machine that runs the file.
    mount.kind === "folder" &&
    currentText(mount.source).startsWith(".") &&
    unread.some(
      ({ cause }) => cause?.kind === "missing" && cause.subject === currentText(mount.source),
    )
  )
    report("missing", {
      ...place,
      at: mount.at,
      help: "Create the file before you start the container, or remove the mount.",
    });
}

/** A milvus.yaml of another release has keys that nobody chose, so they get one finding together. */
function checkKeys({ view, version, report }: Context): void {
  if (version === undefined || mayHaveNewKeys(version)) return;
  const foreign = [...view.settings.values()].filter(
    ({ key, from, value }) => from === "base" && value.text !== "" && !findKey(version, key),
  );
  const names = foreign.map(({ key }) => `"${key}"`);
  if (foreign[0]?.at === undefined) return;
  report("foreign", {
    at: foreign[0].at,
    params: {
      version,
      keys: listed(
        names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} more keys`] : names,
      ),
    },
    harm: "none",
    why:
      "These settings have no effect. A file from another Milvus version will " +
      "also be missing defaults that this version expects.",
    help:
      "Start from this version's milvus.yaml. In Milvus 2.4.1 and " +
      "later, mount only your own settings, as user.yaml.",
  });
}

function checkEtcdFile({ view, roles: [role], fileAt, report }: Context): void {
  const path = currentText(settingOf(view, "etcd.config.path"));
  const file =
    role && storeOf(view, "metadata")?.product === "embedded-etcd" ? fileAt(role, path) : undefined;
  const written = file === undefined || "why" in file ? [] : file;
  for (const { key, value, at } of uniqueBy(written, (one) => one.key.split(".")[0])) {
    const [top = ""] = key.split(".");
    if (at && etcdDurationKeys.test(key) && !/^\d*$/.test(value.text))
      report("etcd", {
        at,
        params: { fault: "only accepts a number of nanoseconds for", key },
        why: "etcd won't be able to read its configuration file, and Milvus will panic.",
        help: "Use a plain number, such as 5000000000 for 5s.",
      });
    else if (at && !isEtcdFlag(top) && !/-transport-security$/.test(top))
      report("etcd", {
        at,
        params: { fault: "has no option", key: top },
        harm: "none",
        why: "The setting has no effect.",
        help: "Remove the setting.",
      });
  }
}
