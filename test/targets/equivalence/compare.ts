/** Compares a deployment with its own emitted files. */

import { parse, parseAllDocuments, stringify } from "yaml";
import type { OutputFile } from "../../../src/compiler/artifact.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { isMilvus, shareNetwork } from "../../../src/ir/queries.ts";
import { nameSettingsOf } from "../../../src/ir/service-names.ts";
import { dataPathOf } from "../../../src/ir/target-settings.ts";
import { asDeployed } from "../../../targets/shared/kubernetes/layout.ts";
import { withQuickStart } from "../../../targets/shared/quick-start.ts";
import { withExtended } from "../../support/compose-project.ts";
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

export function composeDifferences(one: Resolved, files: readonly OutputFile[]): readonly string[] {
  const { deployment } = one;
  const names = new Set(deployment.components.map(({ name }) => name));
  const text = withoutAliases(withComponentNames(files, deployment), deployment);
  const found = readCompose(text, (name) => names.has(name), isConfigured(one));
  const wanted = withDataPaths(graphOf(withQuickStart(deployment)), deployment);
  const ports = new Set(deployment.publications.map(({ port }) => String(port)));
  return [
    ...shown(differences(named({ ...wanted, edges: new Set(), published: ports }, found), found)),
    ...connections(wanted, found.pairs, deployment),
  ];
}

/** `data-path` must move both the mount and the folder in the command. */
function withDataPaths(graph: Graph, deployment: Resolved["deployment"]): Graph {
  const nodes = new Map(graph.nodes);
  for (const component of deployment.components) {
    const path = dataPathOf(component, deployment);
    if (path === undefined) continue;

    const node = nodes.get(component.name);
    const command = node.command.replace(new RegExp(`(?<=[ =])${node.kept[0]}`), path);
    nodes.set(component.name, { ...node, command, kept: [path] });
  }
  return { ...graph, nodes };
}

/** Returns the main file with what it extends. Each own name, also in an address, becomes the component. */
function withComponentNames(
  files: readonly OutputFile[],
  deployment: Resolved["deployment"],
): string {
  const file = parse(files[0].text, { merge: true });
  const services = withExtended(file.services, files);

  const hosts = new Map();
  for (const { kind, subject, name } of nameSettingsOf(deployment)) {
    if (kind !== "service") continue;
    services[subject] = services[name];
    delete services[name];
    hosts.set(subject, "no-such-host").set(services[subject].hostname ?? name, subject);
  }
  const text = stringify({ ...file, services }, { lineWidth: 0, aliasDuplicateObjects: false });
  return text.replace(/[\w-]+(?=:\d+\b)/g, (host) => hosts.get(host) ?? host);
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
