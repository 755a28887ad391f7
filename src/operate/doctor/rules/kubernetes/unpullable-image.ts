import { adviseSuccessor, findWithdrawal } from "../../../../catalog/stores/withdrawn-images.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { withReason } from "./queries.ts";

export const unpullableImage = defineSystemRule({
  code: "unpullable-image",
  severity: "error",
  effect: "replaces",
  summary: "a node can't pull an image",
  symptoms: ["`ImagePullBackOff`", "`ErrImagePull`"],
  why: "Either the tag doesn't exist, the registry requires credentials, or the node can't reach the registry.",
  help:
    "Fix the image name or tag, add an image pull secret, or copy the image to a registry that your nodes can " +
    "reach.",
  source: "kubernetes.io/docs/concepts/containers/images",
  messages: { unpulled: message`Kubernetes can't pull image ${"image"}` },
  check(system, report) {
    for (const all of withReason(
      system,
      /^(?:ErrImage|ImagePull|InvalidImage)/,
      ({ image }) => image,
    )) {
      const [{ name, image, reason, error, workload }] = all;
      const event = system.objects?.events.findLast(
        (one) => one.object === `Pod/${name}` && /^Failed to pull/.test(one.message),
      );
      const seen = [`${namesOf(all)}: ${reason}`, event?.message ?? error ?? ""];
      const withdrawal = findWithdrawal(image);
      report("unpulled", {
        at: workload?.image?.at ?? workload?.at,
        seen,
        params: { image },
        ...(withdrawal && {
          why: `The image is no longer available: ${withdrawal.because}.`,
          help: adviseSuccessor(image, workload?.count ?? 1),
        }),
      });
    }
  },
});
