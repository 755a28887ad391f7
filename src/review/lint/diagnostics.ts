/** The codes about the check of YAML files itself. Every run loads this file, so it imports no reader. */

import { values } from "../../advice/rules/yaml-examples.ts";
import { defineCodes, message } from "../../base/diagnostics/define.ts";
import type { SourceFile } from "../../base/text/source.ts";

/** The chart's own MinIO is withdrawn, which would be a second finding. */
const publicMinio =
  "minio: { image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z } }";

/** Whether a file is YAML or JSON and no program. The content decides for standard input and unusual names. */
export function isYaml({ name, text }: SourceFile): boolean {
  if (name.endsWith(".mvs") || /^\s*(?:\/[/*]|(?:cluster|import)\s+[^\s:])/.test(text))
    return false;
  return (
    /\.ya?ml$/i.test(name) ||
    /^ +(?:image|services):\s/m.test(text) ||
    /^(?:---|null$|[\w.-]+:)(?:\s|$)|"(?:services|apiVersion|cluster)" *:/m.test(text)
  );
}

/** The names of the project file, the usual one first. Without the dot, it could be taken for a GitHub workflow. */
export const projectNames = [".milvusc.yaml", ".milvusc.yml"] as const;

export function isProjectFile(name: string): boolean {
  return /(?:^|[\\/])\.milvusc\.ya?ml$/.test(name);
}

export const projectCodes = defineCodes({
  "invalid-project-file": {
    severity: "error",
    summary: "the project file `.milvusc.yaml` has an error",
    background:
      "`check` and `diff` stop, because they can't tell which files and findings you want.",
    source: "milvusc explain checking-yaml",
    messages: {
      syntax: message`invalid YAML: ${"problem"}`,
      unknown: message`unknown ${"what"} "${"name"}"`,
      expected: message`${"what"} must be ${"expected"}`,
      missing: message`this entry is missing "${"key"}"`,
      twice: message`"${"key"}" appears twice`,
      unreadable: message`couldn't read the project file: ${"reason"}`,
      second: message`this folder has two project files`,
    },
    examples: {
      wrong: "# .milvusc.yaml\nallow:\n  - code: missing-restart-policy\n",
      right:
        "# .milvusc.yaml\nallow:\n  - code: missing-restart-policy\n    reason: started by the tests\n",
    },
  },
  "wrong-milvusc-version": {
    severity: "error",
    summary: "this release of milvusc doesn't match `required-version` in `.milvusc.yaml`",
    background:
      "Another release may generate different files or find different problems, so commands that check or " +
      "change anything stop. `status`, `logs`, `history` and `doctor` still work.",
    source: "milvusc explain checking-yaml",
    messages: {
      version: message`this project requires milvusc ${"requirement"}, but you're running ${"version"}`,
    },
    examples: {
      wrong: '# .milvusc.yaml\nrequired-version: "<0.20"\n',
      right: '# .milvusc.yaml\nrequired-version: ">=0.20"\n',
    },
  },
  "ignored-project-setting": {
    severity: "warning",
    summary: "a project file, or an entry in its `overrides`, has no effect",
    background: "Your files are checked and compared without these settings.",
    source: "milvusc explain checking-yaml",
    messages: {
      name: message`milvusc ignores this file, because the project file's name must start with a dot`,
      override: message`these paths don't match any YAML file`,
    },
    examples: {
      wrong:
        "# .milvusc.yaml\noverrides:\n  - paths: [no-such-folder/]\n    environment: production\n",
      right: "# .milvusc.yaml\nenvironment: production\n",
    },
  },
});

const installing = (chart: string) => `# deploy/values.yaml was built before, for chart 5.0.19.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: prod }
spec:
  destination: { namespace: prod }
  sources:
    - repoURL: https://zilliztech.github.io/milvus-helm/
      chart: milvus
      targetRevision: ${chart}
      helm: { valueFiles: [$git/deploy/values.yaml] }
    - repoURL: https://git.example.com/acme/milvus.git
      ref: git
      path: deploy
      directory: { exclude: values.yaml }
`;

export const fileCodes = defineCodes({
  "invalid-allow": {
    severity: "warning",
    summary: "a `# milvusc: allow` comment has an unknown code or no reason",
    background: "The comment doesn't suppress anything.",
    help: 'Use `# milvusc: allow CODE "reason"` or `# milvusc: allow CODE for COMPONENT "reason"`.',
    source: "milvusc explain checking-yaml",
    messages: {
      form: message`this \`allow\` comment needs a code, followed by a reason in double quotes`,
      unknown: message`this \`allow\` comment has an unknown code, "${"code"}"`,
    },
    examples: {
      wrong: values("# milvusc: allow even-quorum", publicMinio),
      right: values(
        '# milvusc: allow even-quorum "a trial"',
        "etcd: { replicaCount: 2 }",
        publicMinio,
      ),
    },
  },
  "mismatched-release": {
    severity: "error",
    summary:
      "your own Application or HelmRelease doesn't match the generated Helm values that it installs",
    background:
      "A different chart version may ignore some of the values. With a different release name or " +
      "namespace, the generated network policies, Services and backups won't find the pods.",
    source: "milvusc explain gitops",
    messages: {
      differs: message`the ${"setting"} is set to ${"text"} here, but ${"file"} was generated for ${"built"}`,
      bypassed: message`this installs ${"file"} without the patches that were generated with it`,
      incomplete: message`this installs ${"file"} without ${"missing"}`,
      selector: message`with ${"file"}, the Helm chart renders Pulsar's Job with a duplicate "nodeSelector" key, which
        Kustomize rejects`,
    },
    examples: { wrong: installing("5.0.16"), right: installing("5.0.19") },
  },
  "partly-checked": {
    severity: "note",
    summary: "some checks were skipped, because milvusc couldn't read part of the deployment",
    why: "There may be problems that milvusc didn't report.",
    background:
      "`check --strict` fails if a deployment wasn't checked at all. Follow the note's help, or accept it in " +
      ".milvusc.yaml with `allow: [{ code: partly-checked, paths: [PATH], reason: REASON }]`. If a chart " +
      "takes some values from outside the repository, milvusc renders it with only the remaining values.",
    source: "milvusc explain checking-yaml",
    messages: {
      parts: message`some checks were skipped: ${"parts"}`,
      whole: message`${"what"} not checked: ${"reason"}`,
    },
    examples: {
      wrong: `queryNode: { replicas: 2 }\n${publicMinio}\n`,
      right: values("queryNode: { replicas: 2 }", publicMinio),
    },
  },
  "no-milvus": {
    severity: "note",
    summary: "a YAML file doesn't deploy Milvus",
    background:
      "milvusc checks Compose files, Kubernetes manifests, values for the " +
      "Milvus Helm chart, and Milvus Operator resources.",
    source: "milvusc explain checking-yaml",
    messages: {
      none: message`no Milvus found in this file`,
      because: message`no Milvus found in this file: ${"reason"}`,
      values: message`this file wasn't checked, because its keys don't show whether it's for the Milvus Helm chart`,
    },
    examples: { wrong: "services:\n  web:\n    image: nginx:1.27\n", right: values(publicMinio) },
  },
});
