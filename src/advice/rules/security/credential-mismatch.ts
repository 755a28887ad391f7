import { listed } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { cloudAt } from "../../../catalog/stores/clouds.ts";
import { edit, type FixMaker, remove, removedTogether } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, loginIn, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { serverCredential } from "../../../view/cluster/object-servers.ts";
import { seaweedUsers } from "../../../view/cluster/seaweedfs.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import type { Value } from "../../../view/value.ts";
import { currentText, known, resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf, type Workload } from "../../../view/view.ts";
import type { LintContext } from "../../yaml-rules/rule.ts";
import { serversOf } from "../../yaml-rules/view-queries.ts";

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
  yaml: {
    via: "view",
    harm: "start",
    examples: {
      wrong: { minio: ["MINIO_ROOT_USER: minioadmin", "MINIO_ROOT_PASSWORD: long-enough"] },
      right: {
        minio: ["MINIO_ROOT_USER: $S3_USER", "MINIO_ROOT_PASSWORD: $S3_PASSWORD"],
        standalone: ["MINIO_ACCESS_KEY_ID: $S3_USER", "MINIO_SECRET_ACCESS_KEY: $S3_PASSWORD"],
      },
    },
    check(context) {
      const objects = storeOf(context.view, "objects");
      const [address] =
        context.hasSettings && !context.roles[0]?.isInstalled ? (objects?.addresses ?? []) : [];
      const host = hostOf(currentText(address));
      const usesIdentity = currentText(settingOf(context.view, "minio.useIAM")) === "true";
      if (
        address?.at &&
        cloudAt(host) &&
        !usesIdentity &&
        (objects?.login?.user ?? standard).text === standard.text
      )
        context.report("cloud", {
          at: address.at,
          params: { host },
          severity: "warning",
          help: "Set MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY to your credentials, or turn on `minio.useIAM`.",
        });
      const store = context.stores.find(({ product }) => productOf(product)?.server !== undefined);
      const [server] = store ? serversOf(context, store) : [];
      const [role] = context.roles;
      if (
        !store ||
        !server ||
        !role ||
        store.unread.some(({ hides }) => hides !== "clusters") ||
        [...server.variables.keys()].some((name) => name.endsWith("_FILE"))
      )
        return;
      const accepted = acceptedBy(context, server, store.login?.user ?? standard);
      if (accepted === undefined) return;
      const differing = sides
        .map(([side, own]) => ({
          side,
          own,
          ours: store.login?.[side] ?? standard,
          theirs: accepted[side],
        }))
        .filter(({ ours, theirs }) => isDifferent(ours, theirs) || isOneSided(ours, theirs));
      const certain = differing.filter(({ ours, theirs }) => isDifferent(ours, theirs));
      const shown = certain.length > 0 ? certain : differing;
      if (shown[0] === undefined) return;
      const { side, ours, theirs } = shown[0];
      // Milvus may have a user of its own, made in MinIO's console.
      const isError =
        certain.length > 0 && (side === "password" || currentText(ours) === standard.text);
      const variables = listed(shown.map(({ own }) => own));
      const sources = shown.flatMap(({ side }) => {
        const name = `MINIO_ROOT_${side.toUpperCase()}`;
        return server.variables.has(name) ? name : [];
      });
      const wanted =
        sources.length === shown.length
          ? `the same value${sources.length > 1 ? "s" : ""} as ${listed(sources)}`
          : `the ${listed(shown.map((one) => one.side))} of "${server.name}"`;
      const isUnset = ours.at === undefined && certain.length > 0;
      context.report(certain.length > 0 ? "inFile" : "oneSided", {
        at: theirs.at ?? ours.at ?? server.at,
        component: server.component,
        params: {
          role: role.name,
          server: server.name,
          what: listed(shown.map((one) => one.side)),
        },
        severity: isError ? "error" : "warning",
        why: isUnset
          ? `Milvus will try its default, "minioadmin", log "Access Denied" and exit.`
          : undefined,
        help: [ours, theirs].some((one) => currentText(one).endsWith("\n"))
          ? "The value in the Secret ends with a line break. Encode it again " +
            "with `echo -n`, which leaves the line break out."
          : `In \`${context.spell("variables", role)}\` of "${role.name}", set ${variables} to ${wanted}.`,
      });
    },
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

const standard = known("minioadmin");
const sides = [
  ["user", "MINIO_ACCESS_KEY_ID"],
  ["password", "MINIO_SECRET_ACCESS_KEY"],
] as const;

/** The credentials of the server that Milvus should have. Undefined if the files do not tell. */
function acceptedBy(
  { fileAt }: LintContext,
  server: Workload,
  user: Value,
): Readonly<Record<"user" | "password", Value>> | undefined {
  if (server.product === "rustfs") return undefined;
  if (server.product === "seaweedfs") {
    const users = seaweedUsers(server, fileAt);
    return users?.find((one) => !isDifferent(user, one.user)) ?? users?.[0];
  }
  return {
    user: serverCredential(server, "user") ?? standard,
    password: serverCredential(server, "password") ?? standard,
  };
}

function isDifferent(ours: Value, theirs: Value): boolean {
  const [one, other] = [resolvedOf(ours), resolvedOf(theirs)];
  return !!one && !!other && one !== other;
}

function isOneSided(ours: Value, theirs: Value): boolean {
  if (theirs.kind !== "symbolic" || ours.text !== standard.text) return false;
  // A Secret in the files is settled, but the shell can change a variable.
  return (
    theirs.resolved === undefined ||
    theirs.parts.some((part) => typeof part === "object" && part.kind === "variable")
  );
}
