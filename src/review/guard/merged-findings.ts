/** Words the findings about a merged Compose project for its owner, who cannot edit the emitted file. */

import { storeDialsOf } from "../../advice/yaml-rules/addresses/clients.ts";
import { areConnected, isEmitted } from "../../advice/yaml-rules/view-queries.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import { entriesAt, spanOfNode } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import type { OuterApplication } from "../includers/search.ts";

/** Returns the services that a finding is about. */
export function servicesNamedBy({ params = {}, component }: Diagnostic, view: View): Workload[] {
  const words = Object.values(params)
    .join(" ")
    .split(/[^\w.-]+/);
  return [...view.workloads, ...view.neighbours].filter(
    (service) => words.includes(service.name) || service.component === component,
  );
}

/** Returns the first place of a finding that is in a file of the user. */
export function usersSpanOf({ primary, labels }: Diagnostic): Span | undefined {
  return [primary, ...labels.map(({ span }) => span)].find((span) => !isEmitted(span));
}

/** Returns the user's entry for a service that the finding is about, or else for one of its networks. */
export function findCause(finding: Diagnostic, view: View): Span | undefined {
  const included = (view.included ?? []).flatMap((source) => loadYaml(source).value ?? []);
  const documents = [...view.files, ...included]
    .flatMap((file) => file.documents)
    .filter(({ at }) => !isEmitted(at));
  const entriesFor = (section: string, keys: readonly string[]): Span[] =>
    documents
      .flatMap((document) => entriesAt(document, section))
      .flatMap(([key, node]) => (keys.includes(key) ? spanOfNode(node) : []));

  const services = servicesNamedBy(finding, view);
  const names = services.map(({ name }) => name);
  const networks = services.flatMap((service) => service.networks.map(({ key }) => key));
  return entriesFor("services", names)[0] ?? entriesFor("networks", networks)[0];
}

/** Returns the finding with a help that neither edits an emitted service nor opens the network of the stores. */
export function withOwnersHelp(finding: Diagnostic, view: View): Diagnostic {
  const role = view.mode === "standalone" ? "standalone" : "proxy";
  const milvus = view.workloads.find(({ component }) => component === role);
  const outsider = servicesNamedBy(finding, view).find(({ at }) => !isEmitted(at));
  const network = outsider?.networks[0];
  if (!milvus || !outsider || !network || network.key === "host") return finding;

  const setting = network.isExternal ? `join "${network.name.text}"` : `network ${network.key}`;
  const dial = storeDialsOf(view).find(({ at }) => at === finding.primary);
  const store = dial && view.workloads.find(({ hosts }) => hosts.includes(dial.host));
  if (store && finding.code === "unreachable-milvus") {
    const statement = `\`${setting} { members ${role}, ${store.component} }\``;
    const help = `Add ${statement} to \`target compose\`, or give the application its own data store.`;
    return { ...finding, help };
  }

  const emitted = view.workloads.filter(({ at }) => isEmitted(at));
  const isConnected = emitted.some((service) => areConnected(outsider, service));
  if (isConnected || finding.code !== "blocked-connection") return finding;

  const help = `Add \`${milvus.networks[0]?.key}\` to the \`networks\` of service "${outsider.name}".`;
  return { ...finding, help };
}

/** The files of an application are loaded by their absolute paths. Findings name them as the user would. */
export function withShortNames(
  finding: Diagnostic,
  application: OuterApplication | undefined,
): Diagnostic {
  if (application === undefined) return finding;
  const folderOf = (path = "") => path.replace(/[^/\\]*$/, "");
  const [long, short] = [
    folderOf(application.view.files[0]?.source.name),
    folderOf(application.name),
  ];

  const shortened = (span: Span): Span => {
    const { source } = span;
    if (!source.name.startsWith(long)) return span;
    return { ...span, source: { ...source, name: short + source.name.slice(long.length) } };
  };
  const labels = finding.labels.map((label) => ({ ...label, span: shortened(label.span) }));
  return { ...finding, primary: shortened(finding.primary), labels };
}
