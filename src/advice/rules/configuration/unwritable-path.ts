import { uniqueBy } from "../../../base/text/lists.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { logFolderKey } from "../../../catalog/keys/log-files.ts";
import { listConfiguredFolders } from "../../../catalog/keys/needs.ts";
import { lineOf } from "../../../catalog/version.ts";
import { imageName, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { get } from "../../../view/node.ts";
import { isWithin } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, type View, type Workload } from "../../../view/view.ts";
import { yamlOf } from "../yaml-examples.ts";
import { keyPath, keyValuesOf } from "./conflicting-config-keys.ts";

/** What the image gives to its user, and what any user may write to. */
const openFolders = ["/milvus", "/var/lib/milvus", "/tmp", "/var/tmp", "/dev/shm"];

function isOpen(path: string, mounts: readonly { readonly path: string }[]): boolean {
  return [...openFolders, ...mounts.map((mount) => mount.path)].some((folder) =>
    isWithin(path, folder),
  );
}

/** Whether Compose's service, or an installer's input for this role or for all, chooses the user. */
function hasOwnUser({ node }: Workload, { values }: View): boolean {
  const contexts = [node, values?.node, values?.take("components")].flatMap((scope) => [
    get(scope, "securityContext"),
    get(scope, "containerSecurityContext"),
  ]);
  return get(node, "user") !== undefined || contexts.some((context) => get(context, "runAsUser"));
}

/** The chart mounts its volume for logs in each role. */
function logMountsOf({ values }: View): readonly { readonly path: string }[] {
  const persistence = values?.part("log", "persistence");
  const path = persistence?.value("mountPath")?.text;
  return path && persistence?.isOn("enabled") ? [{ path }] : [];
}

const service = ["image: milvusdb/milvus:v3.0.6", "volumes: [milvus:/var/lib/milvus]"];

const withLogsIn = (folder: string): string =>
  `${yamlOf({ standalone: [...service, `LOG_FILE_ROOTPATH: ${folder}`] })}volumes: { milvus: {} }\n`;

export const unwritablePath = defineRule({
  code: "unwritable-path",
  severity: "warning",
  summary: "a Milvus setting refers to a folder that the Milvus user can't create",
  why:
    "Milvus 3.0 and later don't run as root. Log files will be missing, or whatever else needs " +
    "the folder will fail.",
  help: "Use a folder under /var/lib/milvus.",
  source: "milvus-io/milvus build/docker/milvus/ubuntu22.04/Dockerfile",
  messages: {
    closed: message`"${"key"}" is set to "${"path"}", but Milvus runs as user ${"user"}, which can't write there`,
  },
  examples: {
    wrong: `milvus 3.0.6; config { ${logFolderKey} "/var/log/milvus" }`,
    right: "milvus 3.0.6; log-files { }",
  },
  check(context) {
    const { deployment, targets, report } = context;
    const { milvusVersion, logFiles } = deployment;
    const user = lineOf(milvusVersion).imageUser?.uid;
    // The manifests mount a folder at each such path.
    const hasOnlyManifests = targets.length > 0 && targets.every((target) => target === "k8s");
    if (user === undefined || hasOnlyManifests) return;

    const folders = milvusComponents(deployment)
      .filter(({ image }) => imageName(image) === "milvus")
      .flatMap(({ role }) => listConfiguredFolders(role, keyValuesOf(deployment)));
    for (const { key, path } of uniqueBy(folders, (folder) => folder.key)) {
      if (isOpen(path, logFiles ? [logFiles] : [])) continue;
      report("closed", {
        at: keyPath(context, key),
        params: { user, path, key },
        ...(key === logFolderKey && {
          help: "Remove the key, and add `log-files { }`, which makes Milvus write its logs to a volume instead.",
        }),
      });
    }
  },
  yaml: {
    via: "view",
    help: "Use a folder under /var/lib/milvus, or mount a folder that this user owns.",
    examples: {
      wrong: withLogsIn("/var/log/milvus"),
      right: withLogsIn("/var/lib/milvus/logs"),
    },
    check({ view, version, roles, report }) {
      const user = version && lineOf(version).imageUser?.uid;
      if (!user || view.target === "k8s") return;

      const values = {
        has: (key: string) => settingOf(view, key) !== undefined,
        get: (key: string) => resolvedOf(settingOf(view, key)),
      };
      const logMounts = logMountsOf(view);
      const closed = roles
        .filter((role) => originOf(currentText(role.image)) === "milvus" && !hasOwnUser(role, view))
        .flatMap(({ component, mounts }) =>
          listConfiguredFolders(component, values).filter(
            ({ path }) => !isOpen(path, [...mounts, ...logMounts]),
          ),
        );
      for (const { key, path } of uniqueBy(closed, (folder) => folder.key)) {
        const at = settingOf(view, key)?.at;
        if (at) report("closed", { at, params: { user, path, key } });
      }
    },
  },
});
