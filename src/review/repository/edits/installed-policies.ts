/**
 * A hand-written release is read without the network policies that were generated next to its values. When the
 * generated folder replaces that release, they only seem to be new, provided that the old files installed them too.
 */

import { isGenerated } from "../../../view/find/signs.ts";
import { textAt } from "../../../view/node.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Change } from "../../changes/kind.ts";
import type { Tree } from "../files/tree.ts";
import { type Controller, controllersOf } from "../inputs/controllers.ts";
import { listingsOf } from "../inputs/neighbourhood.ts";

const policyFile = "network-policies.yaml";

/** Drops the effects of policies that were already installed. The cluster file's comparison reports real changes. */
export function withoutInstalledPolicies(difference: Difference, old: Tree): Difference {
  const values = difference.before?.found?.whole?.emitted?.source;
  if (values === undefined || difference.after?.resolved === undefined) return difference;

  const file = old.beside(old.absolute(values.name), policyFile);
  if (!old.isFile(file) || !isInstalled(old, file)) return difference;
  return { ...difference, changes: difference.changes.filter((change) => !isOfPolicy(change)) };
}

/** The generated kustomization lists the file too, but the hand-written release bypasses it. */
function isInstalled(tree: Tree, file: string): boolean {
  const kustomizations = listingsOf(tree, file).flatMap(
    (listing) => tree.source(listing.file) ?? [],
  );
  return (
    kustomizations.some((source) => !isGenerated(source)) ||
    controllersOf(tree, file).some(selectsPolicies)
  );
}

/** Argo CD can install a part of a folder. A pattern that may leave the file out is taken to do so. */
function selectsPolicies({ source }: Controller): boolean {
  const included = textAt(source, "directory", "include") ?? policyFile;
  const excluded = textAt(source, "directory", "exclude") ?? "";
  return included.includes(policyFile) && !excluded.includes(policyFile) && !/[*?[]/.test(excluded);
}

/** Clients can also be locked out by a Service, which the values define. */
function isOfPolicy({ code, causes }: Change): boolean {
  const isOfService = causes.some((path) => path.at(-1) === "service");
  return code === "closed-egress" || (code === "locked-out-clients" && !isOfService);
}
