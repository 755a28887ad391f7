import { milvusOf, quoteName } from "../../../cluster/system.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const publicRootPassword = defineSystemRule({
  code: "public-root-password",
  severity: "warning",
  effect: "none",
  summary: "authentication is on, but the default credentials `root:Milvus` still work",
  symptoms: ["the configured root password is rejected, but `Milvus` is accepted"],
  why:
    "Anyone who can reach Milvus can log in as root. Milvus only uses a configured root password the first " +
    "time it starts.",
  help: "Change the root password. For the steps, see `milvusc explain passwords`.",
  source: "the response from the Milvus REST API",
  messages: { accepted: message`the root user still has the default password, "Milvus"` },
  check(system, report) {
    const milvus = milvusOf(system).find(({ request }) => request?.takesDefaultLogin);
    if (milvus === undefined) return;

    report("accepted", {
      at: undefined,
      seen: [`${quoteName(milvus)} accepted a test request with the default credentials`],
    });
  },
});
