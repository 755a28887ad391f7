/** Rules quote the name of a workload. In Kubernetes manifests, that name starts with the kind. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { objectsIn, titleOf } from "../../view/kubernetes/objects.ts";
import type { View } from "../../view/view.ts";

/** Returns the findings with `StatefulSet "etcd"` instead of `"StatefulSet etcd"`. */
export function withKindsOutsideQuotes(
  findings: readonly Diagnostic[],
  view: View,
): readonly Diagnostic[] {
  const titles = new Set(
    [...view.workloads.map(({ name }) => name), ...objectsIn(view.files).map(titleOf)].map(
      (title) => `"${title}"`,
    ),
  );
  const requote = (text: string): string =>
    text.replace(/"([A-Z]\w+) ([^"\s]+)"/g, (title, kind, name) =>
      titles.has(title) ? `${kind} "${name}"` : title,
    );

  return findings.map((finding) => ({
    ...finding,
    message: requote(finding.message),
    ...(finding.help && { help: requote(finding.help) }),
  }));
}
