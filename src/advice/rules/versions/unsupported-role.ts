import { using } from "../../../base/diagnostics/define.ts";
import type { Span } from "../../../base/text/source.ts";
import { lineOf, lines } from "../../../catalog/version.ts";
import { edit, type FixMaker, removedTogether, renamed } from "../../../compiler/passes/fixes.ts";
import { isRole, listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

export const unsupportedRole = defineRule({
  code: "unsupported-role",
  severity: "error",
  summary: "a role doesn't exist in this Milvus version",
  why: 'The process will exit at startup with "Unknown server type".',
  help: "Remove the role, or use the role that replaces it.",
  source: "milvus-io/milvus cmd/milvus/util.go; milvus-io/milvus#45966",
  messages: {
    replaced: message`Milvus ${"line"} has no ${"role"}, because ${"successor"} does ${"its"} work in this version`,
    early: message`Milvus ${"line"} has no ${"role"}, which was added in ${"first"}`,
  },
  examples: {
    wrong: "distributed < indexnode x2 >",
    right: "distributed < datanode x2 >",
  },
  check({ deployment, written, report }) {
    const line = lineOf(deployment.milvusVersion);
    const roles = milvusComponents(deployment);
    const absent = roles.flatMap(({ name, role }) =>
      // `unsupported-cdc` knows the releases that have cdc.
      isRole(role) && role !== "cdc" && !line.roles[deployment.mode].includes(role)
        ? [{ name, role }]
        : [],
    );
    // Roles with the same successor are reported together.
    for (const successor of new Set(absent.map(({ role }) => line.successors[role]))) {
      const group = absent.filter(({ role }) => line.successors[role] === successor);
      const [first, ...others] = group.map(({ name }) => ["components", name] as const);
      if (first === undefined) continue;
      const names = group.map(({ role }) => role);
      // The fix does not add the successor if the program already has a statement or an `expose` for it.
      const isThere = roles.some(
        ({ name, role }) =>
          role === successor &&
          (written(["components", name]) !== undefined ||
            deployment.publications.some(({ component }) => component === name)),
      );
      const words = group.flatMap(({ name }) => written(["components", name]) ?? []);
      const place = {
        at: first,
        see: others.map((at) => ({ at, message: "and here" })),
        fixes: fixesFor(words, names, isThere ? undefined : successor),
      };
      const params = { line: line.name, role: listed(names) };
      if (successor === undefined) {
        const since = lines.find((one) =>
          names.every((name) => one.roles.distributed.includes(name)),
        );
        report("early", {
          ...place,
          params: { ...params, first: since?.name ?? "" },
          help: "Remove the role, or use a newer Milvus version.",
        });
      } else {
        const its = others.length > 0 ? "their" : "its";
        const help = `Remove ${listed(names)}, and use ${successor} instead.`;
        report("replaced", { ...place, params: { ...params, successor, its }, help });
      }
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["version"],
    isTolerated: true,
    help: ({ isChart, finding: { params } }) => {
      const spell = (roles: unknown) => (isChart ? chartSections(String(roles)) : roles);
      const removal = `Remove ${spell(params?.role)} from this file`;
      if (params?.successor === undefined)
        return "Remove this role, or use a newer Milvus version.";
      const isDefault = isChart && /^(?:mixcoord|datanode)$/.test(String(params.successor));
      return (
        `${removal}, and move any settings that you need to ${spell(params.successor)}` +
        `${isDefault ? ", which the chart runs by default" : ""}.`
      );
    },
    examples: {
      wrong: values("image: { all: { tag: v2.4.23 } }", "streaming: { enabled: true }"),
      right: values("image: { all: { tag: v2.4.23 } }", "streaming: { enabled: false }"),
    },
  },
});

/** Spells each role in the text as its section of the Helm values. */
function chartSections(roles: string): string {
  return roles.replace(/(\w+)coord/g, "`$1Coordinator`").replace(/(\w+)node/g, "`$1Node`");
}

/** Replaces the roles by their successor, or removes them. */
function fixesFor(
  words: readonly Span[],
  roles: readonly string[],
  successor: string | undefined,
): FixMaker[] {
  // Offer no fix if the roles are spread over several files, as inherited roles can be.
  if (new Set(words.map(({ source }) => source)).size > 1) return [];
  const [, ...others] = words;
  const names = roles.map((role) => `\`${role}\``);
  const remove = edit(`remove ${listed(names)}`, () => removedTogether(words));
  if (successor === undefined) return [remove];
  const replace = edit(using(successor), (first) => [
    ...renamed(first, successor),
    ...removedTogether(others),
  ]);
  return [replace, remove];
}
