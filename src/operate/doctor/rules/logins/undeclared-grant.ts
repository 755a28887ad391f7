import { milvusOf } from "../../../cluster/system.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const undeclaredGrant = defineSystemRule({
  code: "undeclared-grant",
  severity: "warning",
  effect: "replaces",
  summary: "a declared user has a role or a grant that the cluster file doesn't give it",
  symptoms: ["an application can use a database that its `user` statement doesn't name"],
  why: "The user can do more than a reader of the cluster file would expect.",
  help: "To revoke it, run `milvusc apply`. To keep a database, add it to the user's `write` or `read` first.",
  source: "the response from the Milvus REST API",
  messages: { extra: message`user "${"name"}" has access that isn't in the cluster file` },
  check(system, report) {
    const all = milvusOf(system).flatMap(({ request }) =>
      Object.entries(request?.extraGrants ?? {}),
    );
    for (const [name, extras] of all)
      report("extra", {
        at: undefined,
        params: { name },
        seen: extras.map((one) => `it has ${one}`),
      });
  },
});
