/**
 * Finds the conditions under which a template reads each value. They only say which renders are worth making: whether
 * the value then changes anything is for Helm to show.
 */
import type { Requirement } from "../../../../src/catalog/charts/effects.ts";
import { parseTemplate, type TemplateNode } from "./syntax.ts";
import { opaque, resolve, type Scope, type Term } from "./terms.ts";

/** It holds if all requirements of one of its alternatives do. */
export type Guard = readonly (readonly Requirement[])[];

export interface Reading {
  readonly path: readonly string[];
  readonly guard: Guard;
  /** The template loops over the value. */
  readonly isList: boolean;
}

export interface TemplateReadings {
  readonly readings: Reading[];
  /** Each text that the template prints. An expression stands there as JSON. */
  readonly outputs: { readonly text: string; readonly guard: Guard }[];
}

/** By name: the helpers, and the files as `/configmap.yaml`. */
export type Templates = ReadonlyMap<string, readonly TemplateNode[]>;

const always: Guard = [[]];
const mostAlternatives = 12;

export function parseTemplates(files: Iterable<readonly [name: string, text: string]>): Templates {
  const templates = new Map<string, readonly TemplateNode[]>();
  for (const [name, text] of files) {
    const nodes = parseTemplate(text);
    templates.set(name, nodes);
    for (const node of nodes)
      if (node.kind === "define") templates.set(String(node.expression).slice(1, -1), node.body);
  }
  return templates;
}

export function findReadings(
  templates: Templates,
  name: string,
  argument: Term = opaque,
  callers: readonly string[] = [],
): TemplateReadings {
  const found: TemplateReadings = { readings: [], outputs: [] };

  function walk(nodes: readonly TemplateNode[], outer: Scope, guard: Guard): void {
    const scope = new Map(outer);
    for (const node of nodes) {
      if (node.kind === "define") continue;
      if (node.kind === "text") {
        if (node.text.trim() !== "") found.outputs.push({ text: node.text, guard });
        continue;
      }

      const term = resolve(node.expression, scope);
      // A new variable is read where it is used.
      if (node.kind === "assignment" && node.isNew && node.variable !== "$_") {
        scope.set(node.variable, term);
        continue;
      }

      // A loop over a written list, such as `list "affinity" "tolerations"`, may use each item as a key.
      if (node.kind === "range" && term.kind === "call" && term.name === "list") {
        for (const item of term.terms)
          walk(node.body, new Map(scope).set(".", item).set(node.item ?? ".", item), guard);
        continue;
      }

      read(term, guard, node.kind === "range");
      if (node.kind === "output") {
        for (const output of outputsOf(term))
          found.outputs.push({ ...output, guard: both(guard, output.guard) });
      } else if (node.kind !== "assignment") {
        const dot = { if: scope.get("."), with: term, range: opaque }[node.kind] ?? opaque;
        walk(node.body, new Map(scope).set(".", dot), both(guard, guardOf(term, true)));
        walk(node.otherwise, scope, both(guard, guardOf(term, false)));
      }
    }
  }

  function read(term: Term, guard: Guard, isList = false): void {
    if (term.kind === "value") found.readings.push({ path: term.path, guard, isList });
    if (term.kind !== "call") return;

    const helper = included(term);
    for (const inner of helper?.readings ?? [])
      found.readings.push({ ...inner, guard: both(guard, inner.guard) });

    // In `default A B`, A only matters if B is empty.
    const [fallback, preferred] = term.terms;
    if (term.name === "default" && fallback && preferred) {
      read(fallback, both(guard, guardOf(preferred, false)));
      read(preferred, guard);
      return;
    }

    // An operand of `and` only matters if the others are true, and one of `or` if they are false.
    const isLogical = term.name === "and" || term.name === "or";
    for (const operand of helper ? [] : term.terms) {
      const others = isLogical ? term.terms.filter((other) => other !== operand) : [];
      read(operand, others.map((other) => guardOf(other, term.name === "and")).reduce(both, guard));
    }
  }

  /** What a helper prints also counts if it is indented or hashed on the way. */
  function outputsOf(term: Term): TemplateReadings["outputs"] {
    const helper = included(term);
    if (helper) return helper.outputs;

    const inner = term.kind === "call" ? term.terms.filter(({ kind }) => kind === "call") : [];
    return [{ text: JSON.stringify(term), guard: always }, ...inner.flatMap(outputsOf)];
  }

  function included(term: Term): TemplateReadings | undefined {
    if (term.kind !== "call" || !/^(?:include|template)$/.test(term.name)) return undefined;

    // A checksum names its file as `print $.Template.BasePath "/configmap.yaml"`.
    const [first, passed] = term.terms;
    const helper = first?.kind === "call" ? first.terms.at(-1) : first;
    if (helper?.kind !== "constant" || !templates.has(helper.text)) return undefined;
    if (callers.includes(helper.text)) return undefined;
    return findReadings(templates, helper.text, passed, [...callers, name]);
  }

  function guardOf(term: Term, isTrue: boolean): Guard {
    if (term.kind === "value") return [[{ path: term.path, holds: isTrue }]];
    if (term.kind === "constant") return always;

    const { name: operator, terms } = term;
    if (operator === "not" || operator === "empty") return guardOf(terms[0] ?? opaque, !isTrue);
    if (operator === "and" || operator === "or") {
      const guards = terms.map((operand) => guardOf(operand, isTrue));
      return (operator === "and") === isTrue ? guards.reduce(both) : guards.flat();
    }

    // What a helper returns is not known here, so each of its branches is worth a render.
    const branches = [term, ...terms].flatMap((part) => included(part)?.outputs ?? []);
    const guards = branches.flatMap((branch) => branch.guard);
    if (operator === "include" && isTrue && guards.length > 0) return guards;
    return comparisonGuard(operator, terms, isTrue) ?? [...always, ...guards];
  }

  const scope: Scope = new Map([".", "$"].map((variable) => [variable, argument]));
  walk(templates.get(name) ?? [], scope, always);
  return found;
}

/** Understands the comparison of a value with constants. More than one replica is the same as not one. */
function comparisonGuard(
  operator: string,
  operands: readonly Term[],
  isTrue: boolean,
): Guard | undefined {
  const terms = operands.map((term) =>
    term.kind === "call" && /^(?:int|toString|lower)$/.test(term.name) ? term.terms[0] : term,
  );
  const path = terms.find((term) => term?.kind === "value")?.path;
  const texts = terms.flatMap((term) => (term?.kind === "constant" ? term.text : []));
  const isUnequal = operator === "ne" || (operator === "gt" && texts[0] === "1");
  if (!path || texts.length === 0 || !(isUnequal || operator === "eq")) return undefined;

  const holds = isTrue !== isUnequal;
  const requirements = texts.map(
    (text): Requirement =>
      /^(?:|true|false)$/.test(text)
        ? { path, holds: holds === (text === "true") }
        : { path, equals: text, holds },
  );
  return holds ? requirements.map((requirement) => [requirement]) : [requirements];
}

function both(first: Guard, second: Guard): Guard {
  const alternatives = first.flatMap((left) => second.map((right) => [...left, ...right]));
  if (alternatives.length < 2) return alternatives;

  const distinct = new Map(alternatives.map((all) => [JSON.stringify(all), all]));
  return [...distinct.values()].sort((a, b) => a.length - b.length).slice(0, mostAlternatives);
}
