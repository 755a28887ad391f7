import { listed } from "../../../base/text/lists.ts";
import { productOf } from "../../../catalog/products.ts";
import { cloudAt } from "../../../catalog/stores/clouds.ts";
import { serverCredential } from "../../../view/cluster/object-servers.ts";
import { seaweedUsers } from "../../../view/cluster/seaweedfs.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { currentText, known, resolvedOf, type Value } from "../../../view/value.ts";
import { settingOf, storeOf, type Workload } from "../../../view/view.ts";
import { credentialMismatch } from "../../rules/security/credential-mismatch.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

export const credentialMismatchInYaml = defineYamlCheck(credentialMismatch, {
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
});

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
