/** Notes on the findings about open ports where these are published, which their messages do not say. */
import type { Diagnostic, HostBinding } from "../../base/diagnostics/diagnostic.ts";
import { clientPort } from "../../catalog/milvus/roles.ts";
import { isLoopback } from "../../ir/queries.ts";
import { currentText } from "../../view/value.ts";
import type { Port, View } from "../../view/view.ts";
import { isAboutOpenPort } from "./minor.ts";

export function withBindings(finding: Diagnostic, view: View | undefined): Diagnostic {
  if (view === undefined || !isAboutOpenPort(finding)) return finding;

  const openPorts = view.workloads
    .flatMap(({ ports }) => ports)
    .filter(({ via, address }) => via === "host" && !isLoopback(currentText(address)));
  const { source, start } = finding.primary;
  const marked = openPorts.find(({ at }) => at.source.name === source.name && at.start === start);

  // In production, `missing-authorization` does not point at a port.
  const target =
    marked?.target ?? (finding.code === "missing-authorization" ? clientPort : undefined);
  return {
    ...finding,
    bindings: openPorts.filter((port) => port.target === target).map(bindingOf),
  };
}

function bindingOf(port: Port): HostBinding {
  const address = currentText(port.address);
  const isEveryAddress = ["", "0.0.0.0", "::", "[::]"].includes(address);
  return { address: isEveryAddress ? undefined : address, port: currentText(port.published) };
}
