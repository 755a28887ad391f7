/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */
import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import type { TargetSummary } from "../../src/compiler/emit/target.ts";

const codes = defineCodes({
  "unsupported-by-k8s": {
    severity: "error",
    summary: "a setting is not supported by Kubernetes",
    why: "The manifests would be rejected, or would not do what the program says.",
    source:
      "kubernetes/kubernetes api/openapi-spec; kubernetes/pod-security-admission policy; " +
      "kubernetes/enhancements keps 3960 (sleep), 4017 (pod-index)",
    messages: {
      version: message`the manifests need Kubernetes 1.${"oldest"} or newer, not 1.${"found"}`,
      monitor: message`the manifests have no ${"awaited"}, so nothing waits for it`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  target k8s { namespace milvus; version 1.28 }
>
`,
      right: `cluster prod distributed <
  milvus 2.6.27;
  target k8s { namespace milvus; version 1.33 }
>
`,
    },
  },
});

export const summary = {
  name: "k8s",
  summary: "Kubernetes: manifests for kubectl apply",
  codes,
} satisfies TargetSummary;
