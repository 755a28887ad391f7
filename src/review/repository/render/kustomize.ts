/**
 * Prepares a run of `kustomize build` on an overlay. Each file that Kustomize would load is checked and added to the
 * copy on which it runs. Remote bases, Helm charts and most plugins are refused, because a repository is untrusted.
 */
import {
  isInline,
  kustomizationNames,
  type Reference,
  referencesOf,
  unknownKeyOf,
} from "../../../view/kubernetes/kustomization-references.ts";
import { get, itemsAt, merged, nodeOf, textAt, type YamlNode } from "../../../view/node.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { isInside } from "../files/sources.ts";
import {
  type CheckedJob,
  type CheckedPath,
  lineOf,
  NotRendered,
  RenderCopy,
  type RenderSide,
  yamlOf,
} from "./copy.ts";

const pluginFields = ["generators", "transformers", "validators"];
/** The plugins that are a part of Kustomize, and load no file. */
const plainPlugin =
  /^(?:Namespace|Label|Annotations|Prefix|Suffix|PrefixSuffix|ImageTag|ReplicaCount)Transformer$/;

export function kustomizeJob(
  side: RenderSide,
  folder: string,
  components: readonly string[] = [],
): CheckedJob {
  const walk = new OverlayCopier(new RenderCopy(side));
  walk.addFolder(folder, components);
  // Flux also allows files outside the overlay's folder. That is safe here, because all are checked and copied.
  const options = walk.leavesFolder ? ["--load-restrictor", "LoadRestrictionsNone"] : [];
  const words = ["build", ...options, `./${walk.copy.pathOf(folder)}`];
  return { tool: "kustomize", words, files: walk.copy.files, loaded: walk.copy.loaded };
}

class OverlayCopier {
  readonly copy: RenderCopy;
  /** Whether a kustomization names a file that is not below its own folder. */
  leavesFolder = false;
  readonly #seen = new Set<string>();

  constructor(copy: RenderCopy) {
    this.copy = copy;
  }

  addFolder(folder: string, components: readonly string[] = []): void {
    const { copy } = this;
    if (this.#seen.has(copy.pathOf(folder))) return;
    this.#seen.add(copy.pathOf(folder));
    const { paths } = copy.side.disk;
    const [entry, second] = kustomizationNames.flatMap(
      (name) => copy.find(paths.join(folder, name)) ?? [],
    );
    if (entry === undefined || second !== undefined)
      throw new NotRendered(`${folder} does not have exactly one kustomization`);
    const [written] = yamlOf(entry).documents;
    if (!written?.fields) throw new NotRendered(`${entry.path} is empty`);
    const root = withComponents(written, components);
    const charts = get(root, "helmCharts")?.keyAt;
    if (charts)
      throw new NotRendered(`${lineOf(charts)} would make Kustomize download and run a chart`);
    const unknown = unknownKeyOf(root);
    if (unknown)
      throw new NotRendered(
        `${lineOf(unknown)} has a key that milvusc doesn't know, and that might load other files`,
      );
    // Kustomize gets JSON of what was checked, so that it cannot read the same text in another way.
    copy.write(copy.pathOf(entry.path), JSON.stringify(withCheckedInlines(root)));
    for (const reference of referencesOf(root)) this.#addReference(folder, reference);
  }

  #addReference(folder: string, { field, path, at }: Reference): void {
    const { copy } = this;
    const entry = copy.follow(folder, path, lineOf(at));
    if (pluginFields.includes(field)) this.#addPlugins(entry, lineOf(at));
    else if (entry.kind === "directory") this.addFolder(entry.path);
    else copy.add(entry);
    const { disk } = copy.side;
    const [file, own] = [entry.path, folder].map((one) => disk.paths.resolve(disk.cwd, one));
    if (entry.kind === "file" && !isInside(disk, file ?? "", own ?? "")) this.leavesFolder = true;
  }

  #addPlugins(entry: CheckedPath, referrer: string): void {
    if (entry.kind === "directory")
      throw new NotRendered(`${referrer} may refer to a plugin, which milvusc doesn't run`);
    const { documents } = yamlOf(entry);
    requirePlain(documents, referrer);
    this.copy.write(this.copy.pathOf(entry.path), asJson(documents));
  }
}

/** Flux and Argo CD append their components to those of the kustomization. */
function withComponents(root: YamlNode, components: readonly string[]): YamlNode {
  if (components.length === 0) return root;

  const own = itemsAt(root, "components").map(({ value }) => value);
  return merged(root, nodeOf({ components: [...own, ...components] }, root.at));
}

function requirePlain(plugins: readonly YamlNode[], referrer: string): void {
  const isPlain = (plugin: YamlNode) =>
    textAt(plugin, "apiVersion") === "builtin" && plainPlugin.test(textAt(plugin, "kind") ?? "");
  if (!plugins.every(isPlain))
    throw new NotRendered(`${referrer} refers to a plugin, which milvusc doesn't run`);
}

function asJson(documents: readonly YamlNode[]): string {
  return documents.map(({ value }) => JSON.stringify(value)).join("\n---\n");
}

/**
 * Returns the kustomization with its inline patches and plugins checked and rewritten as JSON. Kustomize takes an item
 * for a path if it cannot parse it, and no path or URL starts like JSON.
 */
function withCheckedInlines(root: YamlNode): unknown {
  const lists = [...pluginFields, "patchesStrategicMerge"].flatMap((field) => {
    const items = itemsAt(root, field).map((item) => {
      if (!isInline(item)) return item.value;
      const documents = loadYaml({ name: "", text: textAt(item) ?? "" }).value?.documents ?? [];
      if (documents.length === 0 || !documents.every(({ fields }) => fields))
        throw new NotRendered(`${lineOf(item.at)} is neither a path nor an object`);
      if (pluginFields.includes(field)) requirePlain(documents, lineOf(item.at));
      return asJson(documents);
    });
    return items.length > 0 ? [[field, items] as const] : [];
  });
  return { ...(root.value as object), ...Object.fromEntries(lists) };
}
