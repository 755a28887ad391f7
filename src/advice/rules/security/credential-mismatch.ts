import type { Span } from "../../../base/text/source.ts";
import { edit, type FixMaker, remove, removedTogether } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, loginIn, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";

export const credentialMismatch = defineRule({
  code: "credential-mismatch",
  severity: "error",
  summary: "Milvus and its object store are configured with different credentials",
  why: `Milvus won't be able to log in to the object store. It will log "Access Denied" and exit with code 134.`,
  help:
    "Replace the variables with a `credentials` setting on the object store, " +
    "which configures both Milvus and the object store.",
  source: "milvus-io/milvus#24864, #22553; milvus-io/milvus-docs#2251",
  messages: {
    differ: message`${"component"} logs in to ${"store"} with a different ${"what"} than ${"store"} expects`,
    both: message`${"component"} logs in to ${"store"} with a different user and password than ${"store"} expects`,
    inFile: message`"${"role"}" logs in to "${"server"}" with the wrong ${"what"}`,
    cloud: message`Milvus will try to log in to ${"host"} with the default user "minioadmin"`,
    oneSided: message`"${"server"}" gets its ${"what"} from outside this file, but "${"role"}" always logs in with the
      default`,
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
        see: [{ at: password.at, message: "the password is set here" }],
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
  yaml: { via: "yaml-rules" },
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
