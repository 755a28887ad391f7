/** Compares a deployment with its own emitted files. */

import { parseAllDocuments } from "yaml";
import type { OutputFile } from "../../../src/compiler/emit/artifact.ts";
import { asDeployed } from "../../../src/compiler/emit/kubernetes/layout.ts";
import type { Resolved } from "../../../src/compiler/model/origins.ts";
import { isMilvus, shareNetwork } from "../../../src/compiler/model/queries.ts";
import { readCompose } from "./from-compose.ts";
import { graphOf, withoutAliases } from "./from-ir.ts";
import { readKubernetes } from "./from-kubernetes.ts";
import { differences, type Graph, shown } from "./graph.ts";
import { toOwnClientPort } from "./policies.ts";

function isConfigured({ deployment }: Resolved) {
  return (name: string) => deployment.components.some((one) => one.name === name && isMilvus(one));
}

export function kubernetesDifferences(
  one: Resolved,
  files: readonly OutputFile[],
): readonly string[] {
  const objects = files
    .filter(({ path }) => path.endsWith(".yaml"))
    .flatMap(({ text }) => parseAllDocuments(text).map((document) => document.toJS()));
  const found = readKubernetes({
    objects,
    nameOf: ({ kind, metadata }) => (kind === "Job" ? undefined : metadata.name),
    isConfigured: isConfigured(one),
  });
  const wanted = graphOf(asDeployed(one.deployment));
  const all = differences(wanted, withPublished(wanted, found));
  return shown(all.filter(({ where }) => !toOwnClientPort.test(where)));
}

/** Ignores ports that the program does not publish: Services have them, too. */
function withPublished(wanted: Graph, found: Graph): Graph {
  const published = [...found.published].filter((each) => wanted.published.has(each));
  return { ...found, published: new Set(published) };
}

export function composeDifferences(
  one: Resolved,
  [main]: readonly OutputFile[],
): readonly string[] {
  const { deployment } = one;
  const names = new Set(deployment.components.map(({ name }) => name));
  const text = withoutAliases(main?.text ?? "", deployment);
  const found = readCompose(text, (name) => names.has(name), isConfigured(one));
  const wanted = graphOf(deployment);
  const ports = new Set(deployment.publications.map(({ port }) => String(port)));
  return [
    ...shown(differences(named({ ...wanted, edges: new Set(), published: ports }, found), found)),
    ...connections(wanted, found.pairs, deployment),
  ];
}

/** Lists required connections that are not allowed, and allowed ones between components without a common network. */
function connections(
  wanted: Graph,
  pairs: ReadonlySet<string>,
  deployment: Resolved["deployment"],
): readonly string[] {
  const closed = [...wanted.edges].filter((edge) => {
    const [from = "", to = ""] = edge.split(/ > |:/);
    return !pairs.has(`${from} ${to}`);
  });
  const open = [...pairs].filter((pair) => {
    const [from = "", to = ""] = pair.split(" ");
    return from !== to && !shareNetwork(deployment, from, to);
  });
  return [...closed.map((edge) => `closed: ${edge}`), ...open.map((pair) => `open: ${pair}`)];
}

/** Replaces keys of Secrets in `wanted` by the variables in `.env` that Compose files use instead. */
function named(wanted: Graph, found: Graph): Graph {
  const variables = new Map<string, string>();
  const secret = /<(?:secret|environment) [^>]+>/g;
  for (const [name, node] of wanted.nodes)
    for (const [key, value] of node.settings) {
      const marks = value.match(secret) ?? [];
      const others =
        found.nodes
          .get(name)
          ?.settings.get(key)
          ?.match(/<variable [^>]+>/g) ?? [];
      for (const [index, mark] of marks.entries()) {
        const variable = others[index];
        if (variable === undefined || variables.has(mark)) continue;
        if (![...variables.values()].includes(variable)) variables.set(mark, variable);
      }
    }
  const renamed = [...wanted.nodes].map(([name, node]) => {
    const settings = [...node.settings].map(
      ([key, value]) =>
        [key, value.replace(secret, (mark) => variables.get(mark) ?? mark)] as const,
    );
    return [name, { ...node, settings: new Map(settings) }] as const;
  });
  return { ...wanted, nodes: new Map(renamed) };
}
