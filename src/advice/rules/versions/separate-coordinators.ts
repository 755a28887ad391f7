import { separateCoordinators as separateIn } from "../../../catalog/milvus/roles.ts";
import { lineOf, lines } from "../../../catalog/version.ts";
import { listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { resource } from "../yaml-examples.ts";

export const separateCoordinators = defineRule({
  code: "separate-coordinators",
  severity: { development: "note", test: "note", production: "warning" },
  summary: "a Milvus 2.5 cluster runs separate coordinators instead of mixcoord",
  why: "You can only upgrade from Milvus 2.5.16 or later running `mixcoord`.",
  help: "Replace the separate coordinators with `mixcoord`.",
  source: "zilliztech/milvus-helm charts/milvus/README.md; milvus-io/milvus#47806",
  messages: {
    separate: message`before you can upgrade to Milvus ${"next"}, you'll need to replace ${"roles"} with mixcoord`,
  },
  examples: {
    wrong: "distributed < milvus 2.5.27; rootcoord >",
    right: "distributed < milvus 2.5.27; mixcoord >",
  },
  check({ deployment, written, report }) {
    const line = lineOf(deployment.milvusVersion);
    const next = lines[lines.indexOf(line) + 1];
    if (next === undefined || separateIn(next).length > 0) return;
    const separate: readonly string[] = separateIn(line);
    const roles = milvusComponents(deployment);
    const found = roles.filter(({ role }) => separate.includes(role));
    const [first] = found;
    // If mixcoord is present too, `mixed-coordinators` reports the more serious mistake.
    if (first === undefined || roles.some(({ role }) => role === "mixcoord")) return;
    const named = found.find(({ name }) => written(["components", name]) !== undefined) ?? first;
    report("separate", {
      at: ["components", named.name],
      asksNothing: true,
      params: { next: next.name, roles: listed(found.map(({ role }) => role)) },
    });
  },
  yaml: {
    via: "program",
    needs: ["version"],
    examples: {
      wrong: resource(
        "mode: cluster",
        "components: { image: milvusdb/milvus:v2.5.27, rootCoord: {}, dataCoord: {}, queryCoord: {} }",
      ),
      right: resource(
        "mode: cluster",
        "components: { image: milvusdb/milvus:v2.5.27, mixCoord: {} }",
      ),
    },
  },
});
