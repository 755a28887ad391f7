/** Migrates a deployment in the IR of format 1. Both formats say `irVersion: 1`, so their fields tell them apart. */

import { normalizeKey } from "../../../catalog/configuration.ts";
import { dataNamesOf, valuesByKey } from "../../../catalog/data-names.ts";
import { clientLogins } from "../../../catalog/variables.ts";
import { isMilvus, loginIn } from "../../../ir/queries.ts";
import type { Deployment, LoginVariables } from "../../../ir/schema.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Maps fields to their names in format 1, to find them in a file. */
export const formerFields: ReadonlyMap<string, string> = new Map([
  ["connections", "needs"],
  ["startDependencies", "waits"],
  ["registries", "registry"],
  ["appProtocol", "speaks"],
  ["persistent", "kept"],
  ["needsInit", "reaped"],
]);

export function isFormat1(deployment: unknown): deployment is Fields {
  return isFields(deployment) && "needs" in deployment && !("connections" in deployment);
}

/** Renames fields and drops those that are derived now. A value of the wrong type stays, for the schema to report. */
export function renameFields(old: Fields): Fields {
  const { needs, waits, shares, startOrder, helpers, registry, ...rest } = withSecretKeys(old);
  return {
    ...rest,
    registries: registry === undefined ? [] : [{ registry }],
    components: each(rest.components, renameComponent),
    jobs: each(rest.jobs, ({ image, user, ...job }) => ({ done: [], ...job })),
    dependencies: each(rest.dependencies, ({ rootPath, bucket, ...one }) => one),
    connections: each(needs, ({ port, ...one }) => one),
    startDependencies: waits,
    publications: each(rest.publications, ({ targetPort, balanced, ...one }) => one),
    secrets: each(rest.secrets, ({ origin, ...secret }) => ({
      ...secret,
      keys: each(secret.keys, ({ name, ...key }) => key),
    })),
    balancerImage: (isFields(helpers) ? helpers.balancer : undefined) ?? "haproxy",
    // `deriveFields` fills these in, from the validated deployment.
    dataNames: { metadataPrefix: "", bucket: "", objectPrefix: "", channelPrefix: "" },
  };
}

function renameComponent({ configured, pullCaution, reaped, ...rest }: Fields): Fields {
  return {
    // Optional in format 1. No rule depends on the numbers.
    confinement: { uid: 1000, gid: 1000, groups: [] },
    ...rest,
    needsInit: reaped,
    endpoints: each(rest.endpoints, ({ speaks, ...one }) => ({ ...one, appProtocol: speaks })),
    volumes: each(rest.volumes, ({ kept, ...one }) => ({ ...one, persistent: kept })),
  };
}

/** In format 1, references use a name for the key of a Secret, and the Secret maps it to the real key. */
function withSecretKeys(old: Fields): Fields {
  const keys = new Map<string, unknown>();
  each(old.secrets, (secret) =>
    each(secret.keys, ({ name, key }) => keys.set(JSON.stringify([secret.name, name]), key)),
  );
  return JSON.parse(JSON.stringify(old), (_, value: unknown) => {
    const key = isFields(value) ? keys.get(JSON.stringify([value.secret, value.key])) : undefined;
    return key === undefined ? value : { ...(value as Fields), key };
  });
}

/** The logins of the object stores that format 1 knows. */
const storeLogins: readonly LoginVariables[] = [
  { user: "MINIO_ROOT_USER", password: "MINIO_ROOT_PASSWORD" },
  { user: "RUSTFS_ACCESS_KEY", password: "RUSTFS_SECRET_KEY" },
];

/** Adds the fields that format 1 lacks. */
export function deriveFields(deployment: Deployment): Deployment {
  const { components, dependencies, connections, externals, targets } = deployment;
  const client = components.find(isMilvus);
  return {
    ...deployment,
    components: components.map((one) => ({
      ...one,
      login: isMilvus(one) ? undefined : storeLogins.find((names) => loginIn(one, names)),
    })),
    dependencies: dependencies.map((one) => ({
      ...one,
      login: client && loginIn(client, clientLogins[one.kind]) && clientLogins[one.kind],
    })),
    connections: connections.map((one) =>
      externals.some(({ name }) => name === one.to) ? { ...one, endpoint: undefined } : one,
    ),
    dataNames: dataNamesOf(deployment, dependencies),
    rootPassword: valuesByKey(deployment).get(normalizeKey("common.security.defaultRootPassword")),
    // In format 1, `annotate` always means pods.
    targets: Object.fromEntries(
      Object.entries(targets).map(([target, settings]) => [
        target,
        settings.map((one) =>
          one.name === "annotate" ? { ...one, arguments: { ...one.arguments, kind: "pod" } } : one,
        ),
      ]),
    ),
  };
}

function each(list: unknown, change: (item: Fields) => unknown): unknown {
  return Array.isArray(list) ? list.map((item) => (isFields(item) ? change(item) : item)) : list;
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
