import { uniqueBy } from "../../../base/text/lists.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { listConfiguredFolders } from "../../../catalog/keys/needs.ts";
import { lineOf } from "../../../catalog/version.ts";
import { get } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, type View, type Workload } from "../../../view/view.ts";
import { isOpen, unwritablePath } from "../../rules/configuration/unwritable-path.ts";
import { yamlOf } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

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

export const unwritablePathInYaml = defineYamlCheck(unwritablePath, {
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
});
