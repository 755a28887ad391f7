import { defineSystemRule, message } from "../../rule.ts";
import { milvusOf, nameOf } from "../../system.ts";

export const unusableRootPassword = defineSystemRule({
  code: "unusable-root-password",
  severity: "warning",
  effect: "replaces",
  mayBeEffect: true,
  summary: "milvusc cannot log in with the password that the program names",
  symptoms: ["`apply` and `doctor` cannot confirm that Milvus works"],
  why: "Without a login, milvusc tests no request, and compares no rows after an upgrade.",
  help:
    "If root's password was changed, store the current one there. To give root the stored one, run " +
    "`milvusc apply --set-root-password`. For another login, pass `--token-env NAME`. To reset a lost password, " +
    "see `milvusc explain passwords`.",
  source: "the answer of Milvus' REST API",
  messages: { unusable: message`milvusc cannot log in: ${"problem"}` },
  check(system, report) {
    const milvus = milvusOf(system).find(({ request }) => request?.loginProblem);
    const problem = milvus?.request?.loginProblem;
    if (milvus === undefined || problem === undefined) return;

    report("unusable", {
      at: undefined,
      seen: [`${nameOf(milvus)} requires authentication`],
      params: { problem },
    });
  },
});
