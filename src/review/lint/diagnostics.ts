/** The codes about the check of YAML files itself. Every run loads this file, so it imports no reader. */
import { defineCodes, message } from "../../base/diagnostics/define.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { values } from "../../compiler/rules/yaml-examples.ts";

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
    summary: "the project file `.milvusc.yaml` has a mistake",
    background:
      "`check` and `diff` stop, because they cannot know which files and findings you want.",
    source: "milvusc explain checking-yaml",
    messages: {
      syntax: message`invalid YAML: ${"problem"}`,
      unknown: message`unknown ${"what"} "${"name"}"`,
      expected: message`${"what"} must be ${"expected"}`,
      missing: message`this entry needs "${"key"}"`,
      twice: message`"${"key"}" is written twice`,
      unreadable: message`cannot read the project file: ${"reason"}`,
      second: message`this folder has two project files`,
    },
    examples: {
      wrong: "# .milvusc.yaml\nallow:\n  - code: missing-restart-policy\n",
      right:
        "# .milvusc.yaml\nallow:\n  - code: missing-restart-policy\n    reason: started by the tests\n",
    },
  },
  "ignored-project-setting": {
    severity: "warning",
    summary: "a project file, or an entry of its `overrides`, applies to nothing",
    background: "The files are checked and compared without these settings.",
    source: "milvusc explain checking-yaml",
    messages: {
      name: message`this file is not read: the name of the project file starts with a dot`,
      override: message`these paths match no YAML file`,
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
`;

export const fileCodes = defineCodes({
  "invalid-allow": {
    severity: "warning",
    summary: "a `# milvusc: allow` comment has an unknown code or no reason",
    background: "The comment suppresses nothing.",
    help: 'Write `# milvusc: allow CODE "reason"` or `# milvusc: allow CODE for COMPONENT "reason"`.',
    source: "milvusc explain checking-yaml",
    messages: {
      form: message`expected a code and a reason in double quotes`,
      unknown: message`unknown code "${"code"}"`,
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
      "a hand-written Application or HelmRelease does not fit the emitted values that it installs",
    background:
      "Another chart may ignore some of the values. With another release or namespace, the emitted network " +
      "policies, Services and backups miss the pods.",
    source: "milvusc explain gitops",
    messages: {
      differs: message`the ${"setting"} is ${"text"} here, but ${"file"} was built for ${"built"}`,
      bypassed: message`this installs ${"file"} without the patches that were built with it`,
      selector: message`with ${"file"}, the chart gives Pulsar's Job two keys "nodeSelector", which Kustomize rejects`,
    },
    examples: { wrong: installing("5.0.16"), right: installing("5.0.19") },
  },
  "partly-checked": {
    severity: "note",
    summary: "a part of the deployment could not be read",
    why: "Findings that depend on it are not reported.",
    background:
      "`check --strict` fails if nothing of a deployment was checked. Follow the help of the note, or accept it in " +
      ".milvusc.yaml: `allow: [{ code: partly-checked, paths: [PATH], reason: REASON }]`.",
    source: "milvusc explain checking-yaml",
    messages: {
      parts: message`not everything was checked: ${"parts"}`,
      whole: message`${"what"} not checked: ${"reason"}`,
    },
    examples: {
      wrong: `queryNode: { replicas: 2 }\n${publicMinio}\n`,
      right: values("queryNode: { replicas: 2 }", publicMinio),
    },
  },
  "no-milvus": {
    severity: "note",
    summary: "a YAML file deploys no Milvus",
    background:
      "milvusc checks Compose files, manifests, values of the Milvus chart and the operator's resource.",
    source: "milvusc explain checking-yaml",
    messages: {
      none: message`no Milvus found in this file`,
      because: message`no Milvus found in this file: ${"reason"}`,
    },
    examples: { wrong: "services:\n  web:\n    image: nginx:1.27\n", right: values(publicMinio) },
  },
});
