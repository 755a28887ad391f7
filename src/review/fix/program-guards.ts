/** The guards of the YAML fixes that a program needs too, because they read the files around it. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { publicationPath, type Resolved } from "../../ir/origins.ts";
import { currentText } from "../../view/value.ts";
import { outputsBesideApplications } from "../check/applications.ts";
import { mergedViewOf } from "../guard/merged-project.ts";
import { contextOf } from "../lint/context.ts";
import { Projects } from "../repository/files/projects.ts";
import { Unfixable } from "./editor.ts";
import { refuseClientsOfHostPort } from "./fixers/host-clients.ts";
import type { FixGuard } from "./programs.ts";

/** Returns a guard for findings that the project file accepts, and for ports that an application may use. */
export function createProgramGuard(host: Host, root: string | undefined): FixGuard {
  const projects = new Projects(host);

  const guardFinding = async (
    finding: Diagnostic,
    clusters: readonly Resolved[],
  ): Promise<Diagnostic> => {
    const [fix, ...others] = finding.fixes;
    if (fix?.warning === undefined) return finding;

    await projects.load(host.paths.dirname(finding.primary.source.name));
    try {
      if (projects.applyAllows([finding]).length === 0)
        throw new Unfixable("an `allow` in the project file suppresses this finding");
      for (const cluster of clusters)
        await refuseUsedPorts(listPorts(finding, cluster), cluster, clusters, { host, root });
      return finding;
    } catch (error) {
      if (!(error instanceof Unfixable)) throw error;
      const { title, writes, safe, edits } = fix;
      return {
        ...finding,
        fixes: [{ title, writes, safe, edits, obstacle: error.message }, ...others],
      };
    }
  };
  return ({ diagnostics, resolved }) =>
    Promise.all(diagnostics.map((finding) => guardFinding(finding, resolved)));
}

/** Returns the host ports of the `expose` that a finding is about. */
function listPorts({ primary }: Diagnostic, { deployment, origins }: Resolved): readonly string[] {
  return deployment.publications
    .filter((publication) => origins.spanOf(publicationPath(publication)) === primary)
    .map(({ port }) => String(port));
}

async function refuseUsedPorts(
  numbers: readonly string[],
  cluster: Resolved,
  all: readonly Resolved[],
  { host, root }: { readonly host: Host; readonly root: string | undefined },
): Promise<void> {
  if (numbers.length === 0) return;

  const client = all.find(({ deployment }) =>
    deployment.externals.some(({ addresses }) =>
      addresses.some(({ port }) => numbers.includes(String(port))),
    ),
  );
  if (client)
    throw new Unfixable(
      `an \`external\` data store of cluster "${client.deployment.name}" may use this port`,
    );

  for (const output of await outputsBesideApplications(host, cluster, root)) {
    const view = await mergedViewOf(output);
    if (view === undefined) continue;

    const context = contextOf(view, await output.entry.reader(), cluster.deployment.environment);
    for (const server of view.workloads)
      for (const port of server.ports)
        if (numbers.includes(currentText(port.published)))
          refuseClientsOfHostPort(context, server, port);
  }
}
