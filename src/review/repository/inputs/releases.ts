/** Finds the inputs (see input.ts) of a Helm release in a tool such as helmfile: options, files and variables. */

import { isSame } from "../../../base/fields.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { keyWeight, type Weight } from "../../changes/harmless.ts";
import { ruleOfField } from "../../changes/releases/fields.ts";
import type { Tree } from "../files/tree.ts";
import { fromTop } from "./controllers.ts";
import { applicationsOf } from "./generators.ts";
import {
  anyOf,
  entriesOf,
  fileInput,
  filesNamed,
  type Input,
  type InputEntry,
  type Weigh,
  withoutKeys,
} from "./input.ts";
import { isKustomizationFile } from "./neighbourhood.ts";
import type { Subject } from "./subject.ts";
import { namesMilvus, textOf } from "./templates.ts";
import { usesIn, weighByUse } from "./variables.ts";

/** The comparison of two releases reads these keys of helmfile, Fleet, k3s, Kustomize, DevSpace and Ansible. */
const comparedKeys =
  anyOf(`name release_?name (?:release_|target|default)?namespace (?:chart_)?version values\\w* value_?files?
  additionalValuesFiles set(?:_values)? secrets parameters`);
/** These keys only decide when and how the tool acts. */
const procedure =
  anyOf(`needs wait\\w* atomic \\w*timeout cleanup_?on_?fail create_?namespace historyMax max_history \\w*CRDs devel
  verify labels update_repo_cache dependency_update disable\\w*validation\\w* missingFileHandler skipTests
  jobImage backOffLimit description lint`);
/** These keys may lead to another chart. */
const origin = /^(?:chart\w*|repo\w*)$/;

export function weighRelease(path: readonly string[]): Weight {
  const [first = ""] = path;
  if (procedure.test(first)) return "silent";
  return origin.test(first) ? "harmless" : keyWeight(path);
}

export function releaseInputs(subject: Subject): readonly Input[] {
  const { tree, main, installation, view } = subject;
  if (installation === undefined) return [];
  const { node, object } = installation;
  // `editsOfObject` accounts for the objects of Flux and Argo CD.
  const rest =
    object || !view ? [] : entriesOf(leavesIn(withoutKeys(node, comparedKeys)), weighRelease);
  const around = object ? [] : entriesAround(tree, main, node);
  const named = namedFiles(tree, main, leavesIn(node)).filter(
    (path) => !view || !subject.read.has(path),
  );
  const files = named.map((path) => fileInput(tree, path));
  const written = [...entriesOf(leavesIn(node)), ...files.flatMap(({ entries }) => entries)];
  return [
    { id: "release", files: [], entries: [...rest, ...around] },
    ...files,
    ...environmentInputs(tree, main, written),
  ];
}

/** The keys around a release that are skipped: they are about other things, or are compared elsewhere. */
const besideRelease =
  anyOf(`releases deployments \\w*tasks handlers roles repositories environments values vars images dev pipelines
  commands build apiVersion version name tags \\w*labels annotations become\\w* gather_facts register notify
  no_log retries delay until changed_when defaultNamespace dependsOn`);

/** Collects the outer settings that apply to a release, such as `helmDefaults` or the hosts of an Ansible play. */
function entriesAround(tree: Tree, file: string, release: YamlNode): readonly InputEntry[] {
  if (isKustomizationFile(tree, file)) return [];
  const holds = ({ at }: YamlNode) => at.start <= release.at.start && release.at.start < at.end;
  const leavesAround = (node: YamlNode | undefined, path: readonly string[]): readonly Leaf[] => {
    if (
      node === undefined ||
      (node.at.start === release.at.start && isSame(node.value, release.value))
    )
      return [];
    if (node.items) return leavesAround(node.items.find(holds), path);
    return entriesAt(node).flatMap(([key, one]) => {
      if (holds(one)) return leavesAround(one, [...path, key]);
      const isSkipped =
        besideRelease.test(key) ||
        path.at(-1) === "deployments" ||
        (key === "namespace" && path.length === 0);
      return isSkipped
        ? []
        : leavesIn(one, [...path, key]).filter((leaf) => leaf.id !== "metadata/name");
    });
  };
  const documents = tree.documents(file);
  // All documents of a helmfile apply to the release. In other files, only its own document does.
  const leaves = documents.some((one) => get(one, "releases"))
    ? documents.flatMap((one) => leavesAround(one, []))
    : leavesAround(documents.find(holds), []);
  const repository = textAt(release, "chart")?.split("/")[0];
  const origins = documents
    .flatMap((one) => itemsAt(one, "repositories"))
    .filter((one) => textAt(one, "name") === repository);
  return [
    ...entriesOf(leaves, (path) =>
      procedure.test(path.at(-1) ?? "") ? "silent" : keyWeight(path),
    ),
    ...entriesOf(
      origins.flatMap((one) => leavesIn(get(one, "url"), ["repositories", "url"])),
      () => "harmless",
    ),
  ];
}

/** Lists the files whose paths are among `leaves`. Argo CD's `$values/a.yaml` starts at the top of the repository. */
export function namedFiles(tree: Tree, file: string, leaves: readonly Leaf[]): readonly string[] {
  const paths = leaves.flatMap(({ value }) => {
    const [, fromRepository] = /^\$[\w-]+\/(.+)/.exec(value) ?? [];
    if (fromRepository !== undefined) return fromTop(tree, file, fromRepository) ?? [];
    return filesNamed(tree, file, value);
  });
  return [...new Set(paths)].filter((path) => path !== file && !tree.isFolder(path));
}

/** The values of helmfile's environments, as far as the templates of the release use them. */
export function environmentInputs(
  tree: Tree,
  helmfile: string,
  templates: readonly InputEntry[],
): readonly Input[] {
  const weigh = weighByUse(usesIn(templates));
  const bases = namedFiles(
    tree,
    helmfile,
    tree.documents(helmfile).flatMap((one) => leavesIn(get(one, "bases"))),
  );
  return [helmfile, ...bases].flatMap((file) =>
    tree.documents(file).flatMap((document) => {
      const environments =
        get(document, "releases") || get(document, "environments")
          ? [["", document] as const, ...entriesAt(document, "environments")]
          : [];
      return environments.flatMap(([name, node]) => {
        const leaves = [...leavesIn(get(node, "values")), ...leavesIn(get(node, "secrets"))];
        const context = entriesOf(leavesIn(get(node, "kubeContext"), ["kubeContext"]));
        const inline = leaves.filter(({ path }) => path.length > 0);
        const files = namedFiles(tree, file, leaves).map((path) => fileInput(tree, path, weigh));
        const values = [...entriesOf(inline, weigh), ...files.flatMap((one) => one.entries)];
        const entries = [...values, ...context];
        return [
          { id: `environment ${name}`, files: [], entries, isInstance: true },
          ...files.map((one) => ({ ...one, entries: [] })),
        ];
      });
    }),
  );
}

/** Returns an input for each Application of an ApplicationSet that installs Milvus' chart. */
export function generatedInputs({ tree, main, installation }: Subject): readonly Input[] {
  const sets = tree.documents(main).filter((one) => textAt(one, "kind") === "ApplicationSet");
  return sets.flatMap((set) => {
    const template = get(set, "spec", "template") as YamlNode;
    const isRead = installation !== undefined && namesMilvus(textOf(template));
    const written = new Set(leavesIn(template).map(({ id, value }) => `${id} ${value}`));
    return applicationsOf(tree, set)
      .filter(({ application }) => namesMilvus(textOf(application)))
      .flatMap(({ application, open }) => {
        const leaves = leavesIn(application).filter(
          ({ id, value }) => !(isRead && written.has(`${id} ${value}`)),
        );
        const files = namedFiles(tree, main, leaves).map((path) => fileInput(tree, path));
        const entries = [
          ...entriesOf(leaves, weighApplication),
          ...entriesOf(open, () => "unknown"),
          ...files.flatMap((one) => one.entries),
        ];
        const id = `Application ${textAt(application, "metadata", "name")}`;
        return {
          id,
          files: [main, ...files.flatMap((one) => one.files)],
          entries,
          isInstance: true,
        };
      });
  });
}

export const weighApplication: Weigh = (path) => {
  const verdict = ruleOfField("Application", path.join("."), "folder")?.verdict;
  if (/^spec\.(?:project|syncPolicy\.retry)/.test(path.join("."))) return "silent";
  return verdict === "harmless" && path[0] === "spec" ? "harmless" : keyWeight(path);
};
