/** Suggests values for an argument: all valid values, or examples if there are too many. */
import { argumentTypes } from "../../grammar/arguments.ts";
import type { Argument } from "../../grammar/entry.ts";
import { type Product, safeMembers } from "../catalog/catalog.ts";
import { autoscalingRoles } from "../catalog/milvus/roles.ts";
import { exposableEndpoints, isUndeployable, productOf, products } from "../catalog/products.ts";
import { indexKinds } from "../catalog/sizing/indexes.ts";
import { hasLogInObjects } from "../catalog/stores/woodpecker-log.ts";
import { lines, stableVersion } from "../catalog/version.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import type { Deployment } from "../ir/schema.ts";
import { allCodes } from "../review/codes.ts";
import type { Place } from "./place.ts";
import type { Analysis } from "./program.ts";

export interface Choice {
  readonly label: string;
  readonly detail?: string;
}

export function choicesFor(
  argument: Argument,
  place: Place,
  deployment: Deployment | undefined,
  { diagnostics }: Analysis,
): readonly Choice[] {
  const plain = (labels: readonly string[]) =>
    labels.map((label) => ({ label, detail: argumentTypes[argument.type] }));
  const components = [...new Set(deployment?.components.map(({ group }) => group))];
  const { written, entry } = place.levels.at(-1) ?? {};
  switch (argument.type) {
    case "product":
      return productsFor(place, deployment);
    case "external-kind":
      return products
        .filter(({ external }) => external !== undefined)
        .map(({ name, summary }) => ({ label: name, detail: summary }));
    case "target":
      return Object.entries(entry?.settingsBy ?? {}).map(([label, { summary }]) => ({
        label,
        detail: summary,
      }));
    case "version":
      return plain([stableVersion, ...lines.map(({ newest }) => newest).reverse()]);
    case "index":
      return plain(indexKinds.map(({ name }) => name));
    case "replicas": {
      // If the workload needs more than two replicas, suggest that number first.
      const role = deployment?.components.find(({ name }) => name === written?.name.text);
      const needed = role !== undefined && role.count > 2 ? [`x${role.count}`] : [];
      // In production, the data must still fit after the loss of one query node.
      const needsSpare = role?.name === "querynode" && deployment?.environment === "production";
      if (needsSpare && needed.length > 0) needed.unshift(`x${role.count + 1}`);
      const range = autoscalingRoles.includes(written?.name.text ?? "") ? ["x2..8"] : [];
      return plain([...needed, "x2", ...range]);
    }
    case "member":
      return plain(["all", "roles", ...components]);
    case "endpoint-name": {
      const endpoints = components.flatMap((name) =>
        exposableEndpoints(name).map((endpoint) => `${name}.${endpoint}`),
      );
      return plain(["client", ...endpoints]);
    }
    case "code": {
      // List the codes that are currently reported for this program first.
      const found = new Set(diagnostics.map(({ code }) => code));
      return allCodes()
        .filter(({ severity, severities }) => severity !== "error" || severities !== undefined)
        .sort((a, b) => Number(found.has(b.code)) - Number(found.has(a.code)))
        .map(({ code, summary }) => ({ label: code, detail: summary }));
    }
    default:
      return plain([...valuesIn(place), ...secretNames(argument, place), ...examplesOf(argument)]);
  }
}

/** Returns the products that `storage` can still add. A cluster has only one of each kind, such as one queue. */
export function freeProducts(statements: readonly ast.Entry[]): Product[] {
  const written = statements
    .filter(({ name }) => name.text === "storage")
    .flatMap(({ items }) => items.map(({ values }) => productOf(values[0]?.text.text ?? "")?.kind));
  return products.filter(
    ({ name, kind }) => kind !== "console" && !isUndeployable(name) && !written.includes(kind),
  );
}

/** Suggests products for `storage`, defaults first. The fault-tolerant `etcd(3)` comes before plain `etcd`. */
function productsFor({ siblings }: Place, deployment: Deployment | undefined): Choice[] {
  const { milvusVersion: version = stableVersion, mode = "distributed" } = deployment ?? {};
  const isDefault = ({ name }: Product) =>
    deployment?.dependencies.some(({ product }) => product === name) === true;
  const sorted = freeProducts(siblings).sort((a, b) => Number(isDefault(b)) - Number(isDefault(a)));
  return sorted.flatMap((product) => {
    const { name, kind, summary: detail, inside, supports } = product;
    const several = kind === "console" ? 1 : safeMembers[kind];
    const single = supports({ version, mode, count: inside ? 0 : 1 }) ? [name] : [];
    const holdsLog = kind === "objects" && deployment && hasLogInObjects(deployment.dependencies);
    const isSafe =
      mode === "distributed" && !holdsLog && supports({ version, mode, count: several });
    const labels = isSafe ? [`${name}(${several})`, ...single] : single;
    return labels.map((label) => ({ label, detail }));
  });
}

/** Suggests a setting's default and its value in the statement's example, such as 768 for `dim` in `workload`. */
function valuesIn({ levels }: Place): string[] {
  const [outer] = levels;
  const { written, entry } = levels.at(-1) ?? {};
  const [, standard] = /^`([^` ]+)`$/.exec(entry?.default ?? "") ?? [];
  const example = new RegExp(`(?:^|[{;] )${written?.name.text} ([^\\s;{}]+)(?=$|;| [{}])`);
  const [, value] = example.exec(outer?.entry?.example ?? "") ?? [];
  return [standard, value].filter((one) => one !== undefined);
}

/** Extracts the examples from a type description like "a port such as 19530 or 127.0.0.1:19530". */
function examplesOf({ type }: Argument): string[] {
  const [, examples = ""] = / such as (.*)$/.exec(argumentTypes[type]) ?? [];
  return examples.split(/, | or /).filter((one) => one !== "");
}

/** Suggests the same Secret names as quick fixes do: `"prod-minio"` for MinIO's credentials in the cluster `prod`. */
function secretNames({ name }: Argument, { levels, cluster }: Place): string[] {
  const [setting, around] = levels.toReversed();
  if (name !== "secret" || cluster?.name === undefined || around === undefined) return [];
  const purposes: Readonly<Record<string, string | undefined>> = {
    credentials: around.item?.values[0]?.text.text,
    certificate: around.written.name.text === "attu" ? "attu" : "tls",
  };
  const written = setting?.written.name.text ?? "";
  return [`"${cluster.name.text}-${purposes[written] ?? written}"`];
}
