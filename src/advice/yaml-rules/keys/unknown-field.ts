import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { suggest } from "../../../base/diagnostics/suggest.ts";
import { isDataField } from "../../../catalog/charts/data-fields.ts";
import { isUnknownPatch } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { defineFileRule } from "../rule.ts";
import { isForeign, type Typed, walked } from "./fields.ts";

/** Fields of another format, which people carry over. */
const strays = [
  "enabled",
  "env",
  "environment",
  "persistence",
  "pulsarv3",
  "replicaCount",
  "resources",
  "service",
];

export const unknownField = defineFileRule({
  code: "unknown-field",
  severity: "error",
  harm: "start",
  isLocal: true,
  summary: "a Compose file, Kubernetes object or Milvus resource has a field that doesn't exist",
  why: "`kubectl apply` will reject the file, and other tools silently drop the field.",
  help: "Remove the field, or fix its name or indentation.",
  source: "the schemas of Docker Compose and of the API server; milvus-io/milvus#44457",
  messages: {
    unknown: message`${"tool"} doesn't support a field called "${"key"}" here`,
    newer: message`${"tool"} doesn't support a field called "${"key"}" here, unless it's a new field that milvusc
      doesn't know yet`,
  },
  examples: {
    wrong: { standalone: "restrat: always" },
    right: {},
  },
  check({ view, version, report }) {
    for (const { part, key, node, parent } of walked(view).unknown) {
      const names = [...parent.fields.keys()];
      const maps = names.filter((name) => /^[A-Z]/.test(`${parent.fields.get(name)?.types}`));
      const home = homeOf(key, parent);
      const near = (suggest(key, node.fields ? maps : []) ?? suggest(key, names))?.name;
      const help = home ?? (near && `Did you mean \`${near}\`?`);
      // Compose refuses the file, so no cluster has run without the field.
      const meant = part.tool === "Compose" ? undefined : home ? key : near;
      // A name that is like no other may be newer than milvusc.
      const isCertain =
        help !== undefined ||
        part.schema.has(key) ||
        !/^[a-z]/.test(key) ||
        strays.includes(key) ||
        node.fields?.has("image");
      // kubectl drops a field without a value, and Helm 3 drops any unknown field.
      const isDropped =
        part.tool === "the chart" || (node.value === null && part.tool !== "Compose");
      // Before operator 1.2, each role had a `port`.
      const isFormer = key === "port" && parent.parent?.key === "components";
      const isOthers = isForeign(view, part);
      // The files do not name the release of the operator, but a newer Milvus tends to come with a newer one.
      const isNewOperator =
        part.tool === "the operator" && version !== undefined && isUnknownPatch(version);
      const mayBeNew = !isCertain || isNewOperator;
      report(mayBeNew ? "newer" : "unknown", {
        at: node.keyAt ?? node.at,
        params: { tool: part.tool, key },
        ...(part.tool === "Compose" && { why: "Compose will reject the file." }),
        help: help ?? (mayBeNew ? newerHelp(part.tool) : undefined),
        dataWarning:
          meant && isDataField(`${parent.key}.${meant}`) ? dataWarnings.takesEffect : undefined,
        severity: !mayBeNew && !isDropped && !isFormer && !isOthers ? "error" : "warning",
        harm: isOthers ? "none" : undefined,
      });
    }
  },
});

function newerHelp(tool: string): string {
  const command = tool === "Compose" ? "docker compose config" : "kubectl apply --dry-run=server";
  const input = tool === "the chart" ? "the rendered chart" : "the file";
  return `If \`${command}\` accepts ${input}, keep the field, and add \`# milvusc: allow unknown-field "REASON"\`.`;
}

/** A help that names the map just above or below, if that has the field. */
function homeOf(key: string, { parent, fields, part }: Typed): string | undefined {
  if (parent?.fields.has(key))
    return (
      "Indent it one level less, because it belongs directly in " +
      `${parent.key === "" ? "the file" : `\`${parent.key}\``}.`
    );
  const [home, other] = [...fields].filter(([, { types }]) =>
    types.some((type) => part.schema.fieldsOf(type.replace("[]", ""))?.has(key)),
  );
  if (fields.has("limits") && fields.has("requests") && ["cpu", "memory"].includes(key))
    return "Move it under `requests` or `limits`.";
  return home && !other && !fields.has(`${key}s`) ? `Move it under \`${home[0]}\`.` : undefined;
}
