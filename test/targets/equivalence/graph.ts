/** The graph that each format is converted to. It only contains what affects the running system. */

/** Sizes in bytes and thousandths of a core; undefined if not set. */
export interface Amounts {
  readonly cpuRequest?: number;
  readonly cpuLimit?: number;
  readonly memoryRequest?: number;
  readonly memoryLimit?: number;
}

export interface GraphNode {
  readonly image: string;
  readonly replicas: number;
  /** Settings by normalized key for Milvus, and environment variables for all other components. */
  readonly settings: ReadonlyMap<string, string>;
  /** Arguments in one line; undefined if the image defines them. */
  readonly command?: string;
  /** Folders whose content survives the container. */
  readonly kept: readonly string[];
  /** The total size of these folders, if the format has sizes. */
  readonly keptBytes?: number;
  readonly amounts: Amounts;
}

export interface Graph {
  readonly nodes: ReadonlyMap<string, GraphNode>;
  /** `from > to:port` */
  readonly edges: ReadonlySet<string>;
  /** `port > component:port` */
  readonly published: ReadonlySet<string>;
}

/** How the graph names a component, whatever its host names are in the format. */
export const hostMark = (component: string): string => component;
export const secretMark = (name: string, key: string): string => `<secret ${name}/${key}>`;
/** Stands for a value that differs between members. */
export const memberMark = "<number>";

/** Shortens a list of equal names to one. The members of etcd have equal names here, because numbers are removed. */
export function collapsed(text: string): string {
  return text
    .replace(/([^,;\s"]+)((?:[,;])\1)+(?![^,;\s"])/g, "$1")
    .replace(/("[^",]+")(?:,\1)+/g, "$1");
}

/** Normalizes names of keys and variables as Milvus does. */
export function reduced(name: string): string {
  return name.toLowerCase().replace(/[/_.]/g, "");
}

export function flattened(value: unknown, path = ""): Map<string, string> {
  const found = new Map<string, string>();
  if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    for (const [key, inner] of Object.entries(value))
      for (const [name, text] of flattened(inner, path === "" ? key : `${path}.${key}`))
        found.set(name, text);
    return found;
  }
  const text = Array.isArray(value) ? value.map(String).join(",") : String(value ?? "");
  return found.set(path, text);
}

export interface Difference {
  readonly where: string;
  readonly wanted: string;
  readonly found: string;
}

/** Differences in the values that `wanted` contains. Additional values in `found` are compared separately. */
export function differences(wanted: Graph, found: Graph): readonly Difference[] {
  const all: Difference[] = [];
  const compare = (where: string, one: unknown, other: unknown) => {
    if (one !== undefined && one !== other)
      all.push({ where, wanted: String(one), found: String(other) });
  };
  for (const [name, node] of wanted.nodes) {
    const other = found.nodes.get(name);
    if (other === undefined) {
      all.push({ where: name, wanted: "there", found: "absent" });
      continue;
    }
    compare(`${name}/image`, node.image, other.image);
    compare(`${name}/replicas`, node.replicas, other.replicas);
    if (other.command !== undefined) compare(`${name}/command`, node.command, other.command);
    compare(`${name}/kept`, node.kept.join(" "), other.kept.join(" "));
    if (other.keptBytes !== undefined)
      compare(`${name}/keptBytes`, node.keptBytes, other.keptBytes);
    for (const [key, value] of Object.entries(node.amounts))
      compare(`${name}/${key}`, value, other.amounts[key as keyof Amounts]);
    for (const [key, value] of node.settings)
      if (value !== memberMark) compare(`${name}/settings/${key}`, value, other.settings.get(key));
  }
  for (const name of found.nodes.keys())
    if (!wanted.nodes.has(name)) all.push({ where: name, wanted: "absent", found: "there" });
  return [
    ...all,
    ...setDifferences("edges", wanted.edges, found.edges),
    ...setDifferences("published", wanted.published, found.published),
  ];
}

function setDifferences(
  what: string,
  wanted: ReadonlySet<string>,
  found: ReadonlySet<string>,
): readonly Difference[] {
  const missing = [...wanted].filter((one) => !found.has(one));
  const added = [...found].filter((one) => !wanted.has(one));
  return [
    ...missing.map((one) => ({ where: `${what}/${one}`, wanted: "there", found: "absent" })),
    ...added.map((one) => ({ where: `${what}/${one}`, wanted: "absent", found: "there" })),
  ];
}

export function shown(all: readonly Difference[]): readonly string[] {
  return all.map(({ where, wanted, found }) => `${where}: wanted ${wanted}, found ${found}`);
}
