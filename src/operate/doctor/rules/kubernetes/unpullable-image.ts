import {
  adviseSuccessor,
  findWithdrawal,
} from "../../../../compiler/catalog/stores/withdrawn-images.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { withReason } from "./queries.ts";

export const unpullableImage = defineSystemRule({
  code: "unpullable-image",
  severity: "error",
  effect: "replaces",
  summary: "a node cannot pull an image",
  symptoms: ["`ImagePullBackOff`", "`ErrImagePull`"],
  why: "The tag does not exist, the registry requires credentials, or the node cannot reach the registry.",
  help: "Correct the image, add a pull secret, or copy the image to a registry that the nodes reach.",
  source: "kubernetes.io/docs/concepts/containers/images",
  messages: { unpulled: message`the image ${"image"} cannot be pulled` },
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
          why: `The image was withdrawn: ${withdrawal.because}.`,
          help: adviseSuccessor(image, workload?.count ?? 1),
        }),
      });
    }
  },
});
