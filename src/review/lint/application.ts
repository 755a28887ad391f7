/** Checks the application in a folder's main Compose file against a Milvus in a file beside it. */

import { dialsOf } from "../../advice/yaml-rules/addresses/clients.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { withSafeWords } from "../../base/diagnostics/secrets/diagnostic.ts";
import { fileBeside } from "../../view/find/charts.ts";
import type { FoundDeployment } from "../../view/find/found.ts";
import { get } from "../../view/node.ts";
import { readFiles } from "../../view/read.ts";
import { type ClusterPlan, checkClusters } from "./clusters.ts";

/** The faults that occur whether the two files start with one command or with two. */
const wantedCodes = ["unreachable-milvus", "duplicate-host-port"];

/**
 * Returns the findings that involve the main file, if one of its services connects to Milvus. They are at most
 * warnings, because no file says that the two run on one host.
 */
export function checkMainApplication(
  { reading, view, amended, sources: [source] }: FoundDeployment,
  plan: ClusterPlan,
): readonly Diagnostic[] {
  if (reading === undefined || view === undefined || amended !== undefined) return [];
  const { reader, given } = reading;

  // Most often the file is the main one itself, and need not be parsed again.
  const names = reader.mainFiles ?? [];
  const position = names.indexOf(source.name.replace(/.*[\\/]/, ""));
  const preferred = position === -1 ? names : names.slice(0, position);
  const [main] = preferred.flatMap((name) => fileBeside(source, name, given.load) ?? []);

  const ownSources = [...view.files.map((file) => file.source), ...(view.included ?? [])];
  const isPiped = source.name === "-";
  if (main === undefined || isPiped || ownSources.some(({ name }) => name === main.source.name))
    return [];

  const application = readFiles(reader, [main], given).value;
  if (application === undefined || application.mode !== undefined) return [];
  // A file that defines the client anew is another stack, which runs in place of the main one.
  const isDefinedAnew = (service: string): boolean =>
    ["image", "build"].some((key) => get(view.root, "services", service, key));
  if (dialsOf(application).every(({ client }) => isDefinedAnew(client.name))) return [];

  const files = [...application.files, ...reading.files];
  const together = readFiles(reader, files, { ...given, isVariant: true }).value;
  if (together?.mode === undefined) return [];

  const isNews = ({ primary, labels }: Diagnostic): boolean =>
    [primary, ...labels.map(({ span }) => span)].some((span) => !ownSources.includes(span.source));
  const sources = files.map((file) => file.source);
  return checkClusters(together, reader, { ...plan, wantedCodes })
    .filter((finding) => wantedCodes.includes(finding.code) && isNews(finding))
    .map((finding) => ({
      ...withSafeWords(finding, sources),
      severity: finding.severity === "error" ? "warning" : finding.severity,
    }));
}
