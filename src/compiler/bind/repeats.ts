/** Merges the statements that one body repeats, so that advice can be pasted below what is already written. */

import { atRisk } from "../../base/diagnostics/data-warnings.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  bodyOf,
  hasWord,
  kindOf,
  productName,
  valuesOf,
} from "./bound.ts";
import { keyClients } from "./clients.ts";
import type { BindReport } from "./diagnostics.ts";

/** Adds a statement to the body. Reports it if the body has another value for the same setting. */
export function addStatement(report: BindReport, body: Map<string, Bound>, added: Bound): void {
  const later = added.keyword === "clients" ? keyClients(report, body, added) : added;
  const earlier = body.get(later.key);
  if (earlier === undefined) {
    body.set(later.key, later);
    return;
  }

  const head = chooseHead(earlier, later);
  if (head === undefined) {
    reportConflict(report, earlier, later);
    return;
  }

  if (later.keyword === "workload" && findReplaced(earlier.settings, later.settings).length > 0) {
    reportSecondWorkload(report, earlier, later);
    return;
  }

  const settings = new Map(earlier.settings);
  for (const setting of later.settings.values()) addStatement(report, settings, setting);
  const invalid = new Map([...(earlier.settings.invalid ?? []), ...(later.settings.invalid ?? [])]);
  const other = head === earlier ? later : earlier;
  // The list grows in place, because a file can repeat a statement on each of its lines.
  const repeats = head.repeats ?? [];
  repeats.push(other, ...(other.repeats ?? []));
  body.set(later.key, { ...head, repeats, settings: bodyOf(settings, invalid) });
}

/** Returns the statements and settings of `body` for which `additions` has another value. */
export function findReplaced(body: Body, additions: Body): readonly Bound[] {
  return [...additions.values()].flatMap((later) => {
    const earlier = body.get(later.key);
    if (earlier === undefined) return [];
    const settings = findReplaced(earlier.settings, later.settings);
    return chooseHead(earlier, later) ? settings : [earlier, ...settings];
  });
}

/** Returns the statement whose arguments hold for both, or undefined if they contradict each other. */
function chooseHead(earlier: Bound, later: Bound): Bound | undefined {
  if (!isSameProduct(earlier, later) || hasWord(earlier, "off") !== hasWord(later, "off"))
    return undefined;
  if (omitsArguments(later) || argumentsKey(earlier) === argumentsKey(later)) return earlier;
  return omitsArguments(earlier) ? later : undefined;
}

function isSameProduct(earlier: Bound, later: Bound): boolean {
  return earlier.keyword === later.keyword && productName(earlier) === productName(later);
}

/** `querynode { … }` and `storage etcd { … }` leave the number of replicas to another statement. */
export function omitsArguments(bound: Bound): boolean {
  if (bound.keyword === "storage")
    return kindOf("product", argumentOf(bound, "product"))?.members === undefined;
  if (bound.keyword === "external") return !bound.args.has("endpoints");
  return bound.entry.child === "merges" && bound.form.length === 0;
}

/** `1Gi` and `1024Mi` have the same key. In a value for YAML, quotes count: `"1"` is not the number 1. */
function argumentsKey(bound: Bound): string {
  const parts = bound.form.map((part) =>
    typeof part === "string"
      ? part
      : valuesOf(bound, part.name).map(({ value, quoted }) => [
          value,
          quoted && part.type === "config-value",
        ]),
  );
  return JSON.stringify(parts);
}

const kindNames: Readonly<Record<string, string>> = {
  metadata: "metadata store",
  objects: "object store",
  queue: "message queue",
};

/** The settings of a workload that describe one vector field. */
const vectorSettings: readonly string[] = ["vectors", "dim", "index"];

function reportSecondWorkload(report: BindReport, earlier: Bound, later: Bound): void {
  report("duplicate-statement", "twice", {
    at: later.words,
    see: [{ span: earlier.words, message: "first set here" }],
    label: "set again here, with different values",
    params: { name: later.name },
    help:
      "To describe several collections, give each workload its own name, as in `workload images { … }`. Their " +
      "sizes are added together. Otherwise, keep only one of the two.",
  });
}

function reportConflict(report: BindReport, earlier: Bound, later: Bound): void {
  const places = { at: later.words, see: [{ span: earlier.words, message: "first set here" }] };
  const [group = "", kind = ""] = later.key.split(":");
  const label = "set again here";

  if (group === "dependency") {
    const help = "Remove one of them.";
    const dataWarning = atRisk("read `milvusc explain moving-data` first.");
    const nameStore = (store: Bound): string =>
      earlier.keyword === later.keyword
        ? productName(store)
        : `${store.keyword} ${productName(store)}`;
    const [first, second] = [nameStore(earlier), nameStore(later)];
    const params = { kind: kindNames[kind] ?? "message queue", first, second };
    if (first !== second)
      report("duplicate-statement", "kind", { ...places, params, dataWarning, help });
    else
      report("duplicate-statement", "twice", { ...places, label, params: { name: first }, help });
  } else if (group === "expose")
    report("duplicate-statement", "endpoint", {
      ...places,
      label,
      help: "Remove one of them. To publish both ports, list them in one `expose`, separated by `and`.",
    });
  else if (earlier.keyword !== later.keyword)
    report("duplicate-statement", "either", {
      ...places,
      params: { first: earlier.name, second: later.name },
      help: "Remove one of them.",
    });
  else
    report("duplicate-statement", "twice", {
      ...places,
      label,
      params: { name: later.name },
      help: vectorSettings.includes(later.keyword)
        ? "To describe a second vector field, add a second workload, as in `workload images { … }`. Their " +
          "sizes are added together. Otherwise, keep only one of the two values."
        : "Keep only one of the two values.",
    });
}
