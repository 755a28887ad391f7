import { defineSystemRule, message } from "../../rule.ts";
import { milvusOf, nameOf } from "../../system.ts";

export const publicRootPassword = defineSystemRule({
  code: "public-root-password",
  severity: "warning",
  effect: "none",
  summary: "authentication is on, but `root:Milvus` works",
  symptoms: ["the configured password of root is rejected, and `Milvus` is accepted"],
  why: "Anybody who reaches Milvus can log in as root. Milvus reads a configured password only at its first start.",
  help: "Change the password: see `milvusc explain passwords`.",
  source: "the answer of Milvus' REST API",
  messages: { accepted: message`root has the default password "Milvus"` },
  check(system, report) {
    const milvus = milvusOf(system).find(({ request }) => request?.takesDefaultLogin);
    if (milvus === undefined) return;

    report("accepted", {
      at: undefined,
      seen: [`${nameOf(milvus)} lists its collections for that login`],
    });
  },
});
