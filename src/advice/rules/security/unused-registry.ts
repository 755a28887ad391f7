import { upstreams } from "../../../catalog/images.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unusedRegistry = defineRule({
  code: "unused-registry",
  severity: "warning",
  summary: "`registry` replaces a registry that no default image comes from",
  why: "Images may still be pulled from a registry that your hosts can't reach.",
  help: `Specify the registry that you want to replace: ${upstreams.join(" or ")}.`,
  source: "the language: milvusc explain language",
  messages: {
    upstream: message`this \`registry\` has no effect, because no default image comes from ${"upstream"}`,
  },
  examples: {
    wrong: 'registry "hub.docker.com" "registry.example.com/hub"',
    right: 'registry "quay.io" "registry.example.com/quay"',
  },
  check({ deployment, report }) {
    // Accept a known registry even if this cluster pulls nothing from it, because other clusters may.
    for (const { upstream } of deployment.registries)
      if (upstream !== undefined && !upstreams.includes(upstream))
        report("upstream", { at: ["registries", upstream], params: { upstream } });
  },
  yaml: {
    via: "never",
    reason: "It checks the `registry` statement, which only cluster files have.",
  },
});
