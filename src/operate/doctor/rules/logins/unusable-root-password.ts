import { milvusOf, quoteName } from "../../../cluster/system.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const unusableRootPassword = defineSystemRule({
  code: "unusable-root-password",
  severity: "warning",
  effect: "replaces",
  mayBeEffect: true,
  summary: "milvusc can't log in with the root password that the cluster file refers to",
  symptoms: ["`apply` and `doctor` can't confirm that Milvus works"],
  why: "Without valid credentials, milvusc can't send test requests or compare rows after an upgrade.",
  help:
    "If the root password was changed in Milvus, update the stored password to match. To change Milvus to use " +
    "the stored password instead, run `milvusc apply --set-root-password`. To log in as another user, pass " +
    "`--token-env NAME`. To reset a lost password, see `milvusc explain passwords`.",
  source: "the response from the Milvus REST API",
  messages: { unusable: message`milvusc can't log in to Milvus: ${"problem"}` },
  check(system, report) {
    const milvus = milvusOf(system).find(({ request }) => request?.loginProblem);
    const problem = milvus?.request?.loginProblem;
    if (milvus === undefined || problem === undefined) return;

    report("unusable", {
      at: undefined,
      seen: [`${quoteName(milvus)} requires authentication`],
      params: { problem },
    });
  },
});
