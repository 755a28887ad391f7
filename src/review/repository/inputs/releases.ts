/** Finds the inputs (see input.ts) of a Helm release in a tool such as helmfile: options, files and variables. */

import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import { applicationsOf } from "./generators.ts";
import { environmentsOf } from "./helmfile.ts";
import {
  anyOf,
  type Input,
  type InputsAndRoutes,
  mergeInputs,
  namedFiles,
  textOfFile,
  usedKeysInput,
  valuesInput,
  withoutKeys,
  wordsIn,
} from "./input.ts";
import { isKustomizationFile } from "./neighbourhood.ts";
import type { Subject } from "./subject.ts";
import { namesMilvus, textOf, variablesIn } from "./templates.ts";

/** The comparison of two releases reads these keys of helmfile, Fleet, k3s, Kustomize, DevSpace and Ansible. */
const comparedKeys =
  anyOf(`name release_?name (?:release_|target|default)?namespace (?:chart_)?version values\\w* value_?files?
  additionalValuesFiles set(?:_values)? secrets parameters`);

/** These options only decide when and how the tool acts, and change no object. */
export const procedureKeys =
  anyOf(`needs wait\\w* atomic \\w*timeout cleanup_?on_?fail create_?namespace historyMax max_history \\w*CRDs devel
  verify keyring labels update_repo_cache dependency_update disable\\w*validation\\w* missingFileHandler\\w* skip\\w+
  jobImage backOffLimit description lint force forceConflicts serverSide takeOwnership recreatePods cascade
  deleteWait suppress\\w+ hideNotes plainHttp insecureSkipTLSVerify rollbackOnFailure syncReleaseLabels`);

export function releaseInputs({ tree, main, installation, view, read }: Subject): readonly Input[] {
  if (installation === undefined) return [];

  const { node, object } = installation;
  const files = namedFiles(tree, main, leavesIn(node)).filter((path) => !view || !read.has(path));
  return [
    // `editsOfObject` accounts for the objects of Flux and Argo CD.
    ...(object ? [] : optionInputs(tree, main, node)),
    ...files.map((path) => valuesInput(tree, path)),
    ...environmentInputs(tree, main, [main, ...files]),
  ];
}

/** Returns the options of a release that no comparison reads, with those around it, such as `helmDefaults`. */
export function optionInputs(tree: Tree, file: string, release: YamlNode): readonly Input[] {
  const own = leavesIn(withoutKeys(withoutKeys(release, comparedKeys), procedureKeys));
  const around = isKustomizationFile(tree, file) ? [] : leavesAround(tree, file, release);
  return [{ file, leaves: [...own, ...around] }];
}

/** The keys around a release that are skipped: they are about other things, or are compared elsewhere. */
const besideRelease =
  anyOf(`releases deployments \\w*tasks handlers roles repositories environments values vars images dev pipelines
  commands build apiVersion version name tags \\w*labels annotations become\\w* gather_facts register notify
  no_log retries delay until changed_when defaultNamespace dependsOn`);

function leavesAround(tree: Tree, file: string, release: YamlNode): readonly Leaf[] {
  const holds = ({ at }: YamlNode) => at.start <= release.at.start && release.at.start < at.end;
  const leavesBeside = (node: YamlNode | undefined, path: readonly string[]): readonly Leaf[] => {
    if (node === undefined || (path.length > 0 && node.at.start === release.at.start)) return [];
    if (node.items) return leavesBeside(node.items.find(holds), path);
    return entriesAt(node).flatMap(([key, one]) => {
      if (holds(one)) return leavesBeside(one, [...path, key]);
      const isSkipped =
        besideRelease.test(key) ||
        path.at(-1) === "deployments" ||
        (key === "namespace" && path.length === 0);
      return isSkipped ? [] : leavesIn(one, [...path, key]);
    });
  };

  // All documents of a helmfile apply to the release. In other files, only its own document does.
  const documents = tree.documents(file);
  const isHelmfile = documents.some((one) => get(one, "releases"));
  const repository = textAt(release, "chart")?.split("/")[0];
  const origins = documents
    .flatMap((one) => itemsAt(one, "repositories"))
    .filter((one) => textAt(one, "name") === repository);
  const contexts = documents
    .flatMap((one) => entriesAt(one, "environments"))
    .flatMap(([name, node]) => leavesIn(get(node, "kubeContext"), [name, "kubeContext"]));
  return [
    ...documents
      .filter((one) => isHelmfile || holds(one))
      .flatMap((one) => leavesBeside(one, []))
      .filter(({ id, path }) => id !== "metadata/name" && !procedureKeys.test(path.at(-1) ?? "")),
    ...origins.flatMap((one) => leavesIn(get(one, "url"), ["repositories", "url"])),
    ...contexts,
  ];
}

/** Returns the values of helmfile's environments whose keys the `templates` have in a placeholder. */
export function environmentInputs(
  tree: Tree,
  helmfile: string,
  templates: readonly string[],
): readonly Input[] {
  const words = wordsIn(templates.flatMap((path) => variablesIn(textOfFile(tree, path))));
  return environmentsOf(tree, helmfile).flatMap(({ files, inline }) => [
    ...files.map((path) => usedKeysInput(tree, path, words)),
    ...inline.map((node) => ({
      file: tree.fileOf(node.at),
      leaves: leavesIn(node).filter(({ path }) => words.has(path[0] ?? "")),
    })),
  ]);
}

/** Returns a route for each Application of an ApplicationSet that installs Milvus' chart. */
export function generatedInputs({ tree, main, installation }: Subject): InputsAndRoutes {
  const sets = tree.documents(main).filter((one) => textAt(one, "kind") === "ApplicationSet");
  const all = sets.flatMap((set) => {
    const template = get(set, "spec", "template") as YamlNode;
    const isRead = installation !== undefined && namesMilvus(textOf(template));
    const written = new Set(leavesIn(template).map(({ id, value }) => `${id} ${value}`));

    return applicationsOf(tree, set)
      .filter(({ application }) => namesMilvus(textOf(application)))
      .map(({ application, open }): InputsAndRoutes => {
        const name = get(application, "metadata", "name") ?? application;
        const from = `Application ${textAt(name)}`;
        const leaves = [...leavesIn(application), ...open]
          .filter(({ id, value }) => !(isRead && written.has(`${id} ${value}`)))
          .map((leaf) => ({ ...leaf, id: `${from} ${leaf.id}` }));
        const byFile = Map.groupBy(leaves, ({ at }) => tree.fileOf(at));
        const namespace = get(application, "spec", "destination", "namespace");
        const text = textAt(namespace);
        return {
          inputs: [
            ...[...byFile].map(([file, own]) => ({ file, leaves: own })),
            ...namedFiles(tree, main, leaves).map((path) => valuesInput(tree, path)),
          ],
          routes: [
            {
              links: [{ from, at: name.at }],
              controllers: [],
              namespace: text ? { text, at: namespace?.at } : undefined,
            },
          ],
        };
      });
  });
  return mergeInputs(all);
}
