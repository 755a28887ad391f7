import { milvusOf, quoteName } from "../../../cluster/system.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const rejectedLogin = defineSystemRule({
  code: "rejected-login",
  severity: "error",
  effect: "none",
  // A proxy that cannot reach its coordinator rejects each login.
  mayBeEffect: true,
  summary: "Milvus rejects the credentials passed with `--token-env`",
  symptoms: ["`milvusc doctor` can't test requests, although you passed credentials"],
  why: "Clients that use these credentials can't connect, and milvusc can't send any test requests.",
  help:
    "Set the variable that you pass to `--token-env` to a valid USER:PASSWORD, and use the same token in your " +
    "clients (see `milvusc explain passwords`). Without `--token-env`, milvusc logs in with the password that " +
    "your cluster file refers to.",
  source: "the response from the Milvus REST API",
  messages: { rejected: message`Milvus rejects the credentials passed with --token-env` },
  check(system, report) {
    const milvus = milvusOf(system).find(({ request }) => request?.isFlagRejected);
    if (milvus === undefined) return;

    report("rejected", { at: undefined, seen: [`${quoteName(milvus)}: ${milvus.request?.text}`] });
  },
});
