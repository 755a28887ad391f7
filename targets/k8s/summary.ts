/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */
import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import type { TargetSummary } from "../../src/compiler/target.ts";

const codes = defineCodes({
  "unsupported-by-k8s": {
    severity: "error",
    summary: "Kubernetes doesn't support a setting",
    why: "Kubernetes would reject the manifests, or they wouldn't do what the cluster file says.",
    source:
      "kubernetes/kubernetes api/openapi-spec; kubernetes/pod-security-admission policy; " +
      "kubernetes/enhancements keps 3960 (sleep), 4017 (pod-index)",
    messages: {
      version: message`the generated manifests need Kubernetes 1.${"oldest"} or later, but the cluster file
        specifies 1.${"found"}`,
      monitor: message`nothing will wait for ${"awaited"}, because the generated manifests don't deploy it`,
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
