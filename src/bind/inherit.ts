/** Decides which statements repeat or override each other, and merges a cluster with its parent. */
import { exposableEndpoints, productOf } from "../catalog/products.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  bodyOf,
  hasWord,
  kindOf,
  productName,
  type Statement,
  textOf,
} from "./bound.ts";

/** Entries with the same key are duplicates within one body. In a child, such an entry overrides that of the parent. */
export function keyOf(bound: Statement): string {
  switch (bound.keyword) {
    case "role":
    case "configuration":
    case "variable":
      return `${bound.keyword}:${bound.name}`;
    case "storage":
    case "external":
      return dependencyKey(productName(bound));
    case "expose":
      return `expose:${exposedKey(bound)}`;
    case "config":
      return hasWord(bound, "file") ? `config:${textOf(bound, "file")}` : "config";
    default: {
      const parts = (bound.entry.keyBy ?? []).map(
        (argument) => argumentOf(bound, argument)?.text ?? "",
      );
      return [bound.keyword, ...parts].join(":");
    }
  }
}

/** A cluster has one dependency of each kind, so all products of a kind share a key. */
function dependencyKey(product: string): string {
  return `dependency:${productOf(product)?.kind ?? product}`;
}

/**
 * `client`, `proxy` and `standalone` all mean the client endpoint. Names of other components mean their first endpoint.
 */
function exposedKey(bound: Statement): string {
  const what = kindOf("endpoint-name", argumentOf(bound, "what"));
  if (what === undefined) return "";
  const servesClients = ["client", "proxy", "standalone"].includes(what.component);
  if (servesClients && (what.endpoint === undefined || what.endpoint === "client")) return "client";
  const endpoint = what.endpoint ?? exposableEndpoints(what.component)[0] ?? "";
  return `${what.component}.${endpoint}`;
}

/** The child's statements override the parent's and keep their position; new ones follow. */
export function inherit(parent: Body, child: Body): Body {
  const replaced = new Set(
    [...child.values()]
      .filter(({ entry }) => entry.child === "replaces-all")
      .map(({ keyword }) => keyword),
  );
  const body = new Map([...parent].filter(([, { keyword }]) => !replaced.has(keyword)));
  for (const [key, bound] of child) {
    const earlier = body.get(key);
    body.set(key, earlier === undefined ? bound : inheritOne(earlier, bound));
  }
  return bodyOf(body, new Map([...(parent.invalid ?? []), ...(child.invalid ?? [])]));
}

/** Arguments are replaced and settings merged; a different product replaces the whole statement. */
function inheritOne(parent: Bound, child: Bound): Bound {
  const isSame = parent.keyword === child.keyword && productName(parent) === productName(child);
  if (child.entry.child !== "merges" || !isSame) return child;
  const writesArguments = child.form.length > 0;
  const settings = inherit(parent.settings, child.settings);
  if (writesArguments) return { ...child, settings };
  return { ...child, form: parent.form, args: parent.args, settings };
}
