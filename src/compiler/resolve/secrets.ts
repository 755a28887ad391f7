/** Reads credentials and certificates, and collects the Secrets that they refer to. */

import type {
  Certificate,
  Credentials,
  DependencyKind,
  SelectedDependency,
} from "../../catalog/catalog.ts";
import { loginHints } from "../../ir/login-hints.ts";
import { accessRole } from "../../ir/queries.ts";
import type { Component, Secret, Template } from "../../ir/schema.ts";
import {
  argumentOf,
  type Bound,
  enabled,
  entriesOf,
  hasWord,
  textArgument,
} from "../bind/bound.ts";
import { literalKafkaUser, readVariable } from "../bind/hints.ts";
import { meansUnmanagedRoot } from "../bind/not-inherited.ts";
import { type DeployContext, requireSetting } from "./context.ts";

type Keys = Secret["keys"];

/** Registers a Secret. If several statements name the same Secret, their keys are merged. */
export function addSecret(
  { secrets, record }: DeployContext,
  name: string,
  purpose: string,
  keys: Keys,
  setting?: Bound,
): void {
  const earlier = secrets.get(name);
  if (earlier === undefined) record.written(["secrets", name], setting?.words);

  const all = new Map(earlier?.keys.map((entry) => [entry.key, entry]));
  for (const entry of keys) all.set(entry.key, { ...all.get(entry.key), ...entry });

  secrets.set(name, {
    ...earlier,
    name,
    purpose: earlier?.purpose ?? purpose,
    keys: [...all.values()],
  });
}

/** The credentials for a dependency. Undefined if it needs no login or uses the machine's cloud identity. */
export function credentialsOf(
  context: DeployContext,
  kind: DependencyKind,
  selected: SelectedDependency,
  bound: Bound | undefined,
): Credentials | undefined {
  const { product, external } = selected;
  const hasLogin =
    external === undefined
      ? product.wellKnownCredentials !== undefined
      : product.external?.settings?.includes("credentials");
  const written = bound?.settings.get("credentials");
  if (!hasLogin || (external !== undefined && written === undefined)) return undefined;
  const source = `default credentials of ${product.name} (${product.source})`;
  context.record.writtenOr(["dependencies", kind, "credentials"], written?.words, source);
  for (const [name, { words }] of written?.settings ?? [])
    context.record.written(["dependencies", kind, "credentials", name], words);
  return written === undefined
    ? product.wellKnownCredentials
    : credentialsIn(context, selected, written);
}

/** Reads the user and password from a `credentials` setting. */
export function credentialsIn(
  context: DeployContext,
  { product, external }: Pick<SelectedDependency, "product" | "external">,
  setting: Bound,
): Credentials | undefined {
  const { settings } = setting;
  if (hasWord(setting, "identity")) {
    reportUnusedKeys(context, setting);
    return undefined;
  }

  reportUnusedLogin(context, setting, product.name);
  const isGiven = hasWord(setting, "given");
  if (!hasWord(setting, "secret") && !isGiven) {
    const [user, password] = (["access-key", "secret-key"] as const).map((name) => {
      requireSetting(context, setting, name);
      return settings.get(name);
    });
    for (const part of [user, password]) if (part) reportQuotedVariable(context, part);
    return user && password && { user: valueText(user), password: valueText(password) };
  }
  const name = loginSecret(setting, product.name) ?? "";
  // `keys` overrides the default key names, so that one Secret can hold the credentials of several products.
  const user = textArgument(settings.get("keys"), "user") ?? "accesskey";
  const password = textArgument(settings.get("keys"), "password") ?? "secretkey";
  // Mention the minimum length only for servers that milvusc deploys, which refuse to start with shorter values.
  const ofLength = (least: number) =>
    external === undefined ? `, at least ${least} characters` : "";
  const { userLength, passwordLength } = shortestCredentials;
  const hints = loginHints(product.name);
  addSecret(
    context,
    name,
    `user name and password for ${product.name}`,
    [
      {
        key: user,
        file: false,
        hint: hints.user + ofLength(userLength),
        ...markGenerated(setting),
      },
      {
        key: password,
        file: false,
        hint: hints.password + ofLength(passwordLength),
        ...markGenerated(setting),
      },
    ],
    setting,
  );
  if (isGiven) context.secrets.set(name, { ...(context.secrets.get(name) as Secret), isGiven });
  return { user: secretKey(name, user), password: secretKey(name, password) };
}

/** Without braces, the text may be the password, which no help may repeat. */
function reportQuotedVariable({ report }: DeployContext, setting: Bound): void {
  const text = valueText(setting);
  const variable = typeof text === "string" && text.startsWith("${") && readVariable([text]);
  if (!variable) return;

  const { name, words: at } = setting;
  report("unused-setting", "reference", {
    at,
    params: { name },
    help: `Replace it with \`${name} ${variable}\`.`,
  });
}

function markGenerated(setting: Bound): Pick<Keys[number], "isGenerated"> {
  return hasWord(setting, "generated") ? { isGenerated: true } : {};
}

/** A login that is `given` has a Secret too, for backups and for targets without own values. */
function loginSecret(credentials: Bound, product: string): string | undefined {
  return hasWord(credentials, "given") ? `${product}-login` : textArgument(credentials, "secret");
}

function reportUnusedKeys({ report }: DeployContext, credentials: Bound): void {
  for (const { name, words: at } of credentials.settings.values())
    report("unknown-statement", "setting", {
      at,
      params: { owner: "`credentials identity`", name },
      help: "A cloud identity has no keys. Remove either this setting or the word `identity`.",
    });
}

/** A login is either a Secret with its `keys`, or two values. */
function reportUnusedLogin({ report }: DeployContext, credentials: Bound, product: string): void {
  const secret = loginSecret(credentials, product);
  for (const { name, words: at } of credentials.settings.values())
    if (secret !== undefined && name !== "keys")
      report("unused-setting", "login", {
        at,
        params: { name, secret },
        help:
          "Remove this setting, and put both the user name and the password in the Secret. To say which keys " +
          'contain them, give `credentials secret` a block with `keys "USER" "PASSWORD"`.' +
          (product === "kafka" ? ` ${literalKafkaUser}` : ""),
      });
    else if (secret === undefined && name === "keys")
      report("unused-setting", "keys", {
        at,
        help: "Remove `keys`, or use `credentials secret NAME { keys … }` instead of the two literal values.",
      });
}

/** Adds a clause to the hint of the Secret's key from which `value` comes, if it comes from one. */
export function addHint(context: DeployContext, value: Template, clause: string): void {
  const [part] = typeof value === "string" ? [] : value;
  if (typeof part !== "object" || part.kind !== "secret") return;
  const known = context.secrets.get(part.secret)?.keys.find(({ key }) => key === part.key);
  if (known) addSecret(context, part.secret, "", [{ ...known, hint: `${known.hint}; ${clause}` }]);
}

/**
 * Minimum lengths in MinIO, Silo and RustFS (minio/minio internal/auth/credentials.go @RELEASE.2023-03-20T20-16-18Z,
 * @RELEASE.2024-12-18T13-15-44Z; rustfs/rustfs crates/policy/src/auth/credentials.rs).
 */
const shortestCredentials = { userLength: 3, passwordLength: 8 } as const;

function secretKey(secret: string, key: string): Template {
  return [{ kind: "secret", secret, key }];
}

/** A literal value, or a reference for `env NAME ["default"]`. */
export function valueText(bound: Bound): Template {
  const variable = textArgument(bound, "variable");
  if (variable === undefined) return [...bound.args.values()][0]?.[0]?.text ?? "";
  return [{ kind: "environment", variable, default: argumentOf(bound, "default")?.text }];
}

/** Password of the Milvus user root; undefined if Milvus keeps its default password. */
export function rootPassword(context: DeployContext): Template | undefined {
  const authorization = context.cluster.body.get("authorization");
  const root = authorization?.settings.get("root");
  // A cluster with `authorization off` may still inherit a `root` setting from its parent. Ignore it.
  if (!hasWord(authorization, "on")) return undefined;

  // An invalid setting in the block has its own error, and may be meant as `root`.
  const [attempt] = authorization?.settings.invalid?.values() ?? [];
  const source = 'the Milvus default, which is the publicly known password "Milvus"';
  const stated = root ?? entriesOf(context.cluster.body, "allow").find(meansUnmanagedRoot);
  context.record.writtenOr(["authorization", "root"], stated?.words ?? attempt, source);
  if (root === undefined || meansUnmanagedRoot(root)) return undefined;
  return passwordIn(context, root, "Milvus root password");
}

/** Reads a password of a Milvus user, and registers its Secret. */
export function passwordIn(context: DeployContext, setting: Bound, purpose: string): Template {
  if (!hasWord(setting, "secret")) return valueText(setting);
  const name = textArgument(setting, "secret") ?? "";
  const hint = `the ${purpose}, at most 72 characters`;
  const key = textArgument(setting, "key") ?? "password";
  addSecret(
    context,
    name,
    purpose,
    [{ key, file: false, hint, ...markGenerated(setting) }],
    setting,
  );
  return secretKey(name, key);
}

/** A value in `config` or `variables`, which may come from the environment or a Secret. */
export function settingValue(context: DeployContext, setting: string, bound: Bound): Template {
  if (!hasWord(bound, "secret")) return valueText(bound);
  const [secret, key] = [textArgument(bound, "secret") ?? "", textArgument(bound, "key") ?? ""];
  const purpose = `value of ${setting}`;
  addSecret(context, secret, purpose, [{ key, file: false, hint: purpose }], bound);
  return secretKey(secret, key);
}

/** The file of `config { KEY file secret NAME "ENTRY" }`. */
export function settingFile(
  context: DeployContext,
  setting: string,
  bound: Bound,
): Component["secretFiles"][number] {
  const [secret, key] = [textArgument(bound, "secret") ?? "", textArgument(bound, "entry") ?? ""];
  const purpose = `file for the configuration key ${setting}`;
  addSecret(context, secret, purpose, [{ key, file: true, hint: purpose }], bound);
  return { secret, key, path: `/milvus/secrets/${secret}/${key}` };
}

/** The first alias of the role that clients connect to. */
export function serverNameOf(context: DeployContext): string | undefined {
  const role = context.cluster.body.get(`role:${accessRole(context)}`);
  return role && textArgument(entriesOf(role.settings, "alias")[0], "name");
}

/** Tools inside the cluster verify a name that a public certificate does not have. Headers print this reminder. */
function requiredName(context: DeployContext): string {
  const tools = (["backup", "attu"] as const).filter((tool) => {
    const bound = enabled(context.cluster.body, tool);
    // A backup to a folder does not connect to Milvus.
    return bound !== undefined && !bound.settings.get("to")?.args.has("folder");
  });
  const name =
    serverNameOf(context) ??
    `the host name of ${accessRole(context)}, or an alias that you give it`;
  return tools.length === 0 ? "" : ` (for ${tools.join(" and ")}, also valid for ${name})`;
}

/** The Secret with the private CA of an external service, from `tls on { ca … }`. */
export function authorityOf(
  context: DeployContext,
  tls: Bound,
  service: string,
): string | undefined {
  const secret = textArgument(tls.settings.get("ca"), "secret");
  const purpose = `CA that signed the certificate of ${service}`;
  if (secret !== undefined)
    addSecret(
      context,
      secret,
      purpose,
      [{ key: "ca.crt", file: true, hint: purpose }],
      tls.settings.get("ca"),
    );
  return secret;
}

const purposes = {
  clients: ["server certificate and key", "CA that signs the client certificates"],
  attu: ["client certificate and key that Attu presents to Milvus", ""],
  etcd: [
    "client certificate and key that Milvus presents to etcd",
    "CA that signed etcd's certificate",
  ],
} as const;

/**
 * Reads the certificate of a `tls` block and registers its Secrets. Without `ca`, the CA certificate is expected in the
 * same Secret.
 */
export function certificateOf(
  context: DeployContext,
  tls: Bound,
  shownTo: keyof typeof purposes,
  name?: string,
): Certificate | undefined {
  requireSetting(context, tls, "certificate", name);
  const secret = textArgument(tls.settings.get("certificate"), "secret");
  if (secret === undefined) return undefined;
  const ca = textArgument(tls.settings.get("ca"), "secret");
  const authority = ca ?? secret;
  const [own, others] = purposes[shownTo];
  const add = (to: string, purpose: string, ...keys: readonly string[]) =>
    addSecret(
      context,
      to,
      purpose,
      keys.map((key) => ({ key, file: true, hint: purpose })),
      tls.settings.get(to === secret ? "certificate" : "ca"),
    );
  add(secret, shownTo === "clients" ? own + requiredName(context) : own, "tls.crt", "tls.key");
  if (hasWord(tls, "mutual")) requireSetting(context, tls, "ca");
  if (ca !== undefined || shownTo === "etcd") add(authority, others, "ca.crt");
  return { secret, authority: ca };
}
