import type { Component, Deployment } from "../../model/schema.ts";
import type { Span } from "../../text/source.ts";
import { edit, type FixMaker, remove, removedTogether } from "../fixes.ts";
import { dependencyOf, loginIn, milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const credentialMismatch = defineRule({
  code: "credential-mismatch",
  severity: "error",
  summary: "Milvus and its object store have different users or passwords",
  why: 'Milvus cannot log in: it logs "Access Denied" and exits with code 134.',
  help: "Replace the variables with `credentials` on the object store, which configures both sides.",
  source: "milvus-io/milvus#24864, #22553; milvus-io/milvus-docs#2251",
  messages: {
    differ: message`${"component"} and ${"store"} are configured with different ${"what"}s`,
    both: message`${"component"} and ${"store"} are configured with different users and passwords`,
  },
  examples: {
    wrong: 'storage minio { variables { MINIO_ROOT_PASSWORD "something" } }',
    right: 'storage minio { credentials { access-key "someone"; secret-key "something" } }',
  },
  check({ deployment, written, report }) {
    const store = deployment.components.find(({ login }) => login !== undefined);
    const { login } = dependencyOf(deployment, "objects");
    if (store?.login === undefined || login === undefined) return;
    const server = store.login;
    const found = (["user", "password"] as const).flatMap((what) => {
      const client = clientWithOther(what, deployment, store);
      if (client === undefined) return [];
      const serverAt = ["components", store.name, "variables", server[what]] as const;
      const clientAt = ["components", client.name, "variables", login[what]] as const;
      const at = written(serverAt) === undefined ? clientAt : serverAt;
      return [{ what, at, component: client.name }];
    });
    const [user, password] = found;
    if (user !== undefined && password !== undefined) {
      const params = { component: user.component, store: store.name };
      report("both", {
        at: user.at,
        params,
        see: [{ at: password.at, message: "and here" }],
        fixes: withoutBoth(written(user.at), written(password.at)),
      });
      return;
    }
    for (const { what, at, component } of found)
      report("differ", {
        at,
        params: { what, component, store: store.name },
        fixes: [remove("the variable")],
      });
  },
});

/** Removes both variables: with only one removed, the other would still be wrong. */
function withoutBoth(user: Span | undefined, password: Span | undefined): FixMaker[] {
  if (user === undefined || password === undefined || user.source !== password.source) return [];
  return [edit("remove both variables", () => removedTogether([user, password]))];
}

/** Finds a Milvus component whose user or password differs from the object store's. */
export function clientWithOther(
  what: "user" | "password",
  deployment: Deployment,
  store: Component,
): Component | undefined {
  const { login } = dependencyOf(deployment, "objects");
  const accepted = JSON.stringify(loginIn(store, store.login)?.[what].value);
  return milvusComponents(deployment).find((client) => {
    const given = loginIn(client, login)?.[what].value;
    return given !== undefined && JSON.stringify(given) !== accepted;
  });
}
