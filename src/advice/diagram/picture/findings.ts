/** Assigns diagnostics to the components of a cluster. */
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { overlapsAny } from "../../../base/text/lines.ts";
import { spanInFile } from "../../../base/text/source.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Deployment } from "../../../ir/schema.ts";

/** Errors and warnings by component. Those about the whole cluster have the key `undefined`. */
export type Findings = ReadonlyMap<string | undefined, readonly Diagnostic[]>;

/** Groups this cluster's errors and warnings by component. Ignores diagnostics about other clusters. */
export function findingsIn(
  { deployment, origins }: Resolved,
  diagnostics: readonly Diagnostic[],
): Findings {
  const places = [...origins.entries()].flatMap(([path, origin]) =>
    origin.kind === "written"
      ? [{ span: spanInFile(origin.span), component: componentAt(deployment, path) }]
      : [],
  );
  const known = new Set(deployment.components.map(({ name }) => name));
  const owners = [...Map.groupBy(places, ({ component }) => component)].map(([component, own]) => ({
    component,
    isAt: overlapsAny(own.map(({ span }) => span)),
  }));
  const found = diagnostics.flatMap((diagnostic) => {
    const here = owners.filter(({ isAt }) => isAt(diagnostic.primary));
    if (diagnostic.severity === "note" || here.length === 0) return [];
    const names = [diagnostic.component, ...here.map(({ component }) => component)];
    return [{ diagnostic, component: names.find((name) => name !== undefined && known.has(name)) }];
  });
  return new Map(
    [...Map.groupBy(found, ({ component }) => component)].map(([component, list]) => [
      component,
      list.map(({ diagnostic }) => diagnostic),
    ]),
  );
}

/** Returns the component that an IR path belongs to: `proxy` for `components/proxy/count`. */
function componentAt({ components, dependencies }: Deployment, path: string): string | undefined {
  const [section, name = ""] = path.split("/");
  if (section === "components") return name;
  if (section === "publications") return name.split(".")[0];
  if (section !== "dependencies") return undefined;
  const product = dependencies.find(({ kind }) => kind === name)?.product;
  return components.find((component) => component.product === product)?.name;
}
