/** Says which names and values are secret. No other file has such a list, so what one command hides, all hide. */

/**
 * `password`: the name says so. `login`: the user or key ID that belongs to a password.
 * `possible`: the name only suggests a secret, as `MILVUS_AUTH` and `TOKEN_OF_SHOP` do.
 */
export type NameKind = "password" | "login" | "possible";

/** Each secret's name contains one of these, so a search need not look at other names. */
export const nameStems =
  "pass|pw|secret|token|credential|key|auth|jaas|conn|dsn|sig|salt|headers|root_?user|(?<![a-z])[as]k";

/** Milvus ignores case and separators in its keys, so most of these need no separator before them. */
const passwordEnding = new RegExp(
  "(?:pass(?:word|wd|phrase)?|pwd?|secret|token|credentials?(?:_?json)?|key_?json|" +
    "auth(?:entication)?_?param(?:eter)?s|jaas[._]?config|conn\\w*string|dsn|\\bsig|salt|_key|(?<![a-z])sk|" +
    "(?:secret|access|api|private|account|master|license|cert|tls)[_.-]?key)(?:_?id|_?old)?$",
  "i",
);

const loginEnding =
  /(?:(?<!secret[_.-]?)access[_.-]?key|(?:key|token|secret)_?id|root_?user|(?<![a-z])ak)(?:_?old)?$/i;

/** A plain `key` is that of a label or a toleration. */
const possibleEnding = /(?:auth|headers|passwords|[a-z\d]-?key)$/i;
const switchName = /^(?:enable|disable|allow|use) /;
const possibleWord =
  /(?:^| )(?:pass|\w*passw(?:or)?d|passphrase|pwd|secret|token|credentials?|dsn|jaas)\d*(?: |$)/;

/** Names that say where a secret is, or how it is used. The cluster token of etcd is only a name. */
const harmlessName = new RegExp(
  [
    "existing[_-]?secret|secret_?key_?ref|automount|kubernetes\\.io/",
    "(?:pull|tls|use|create)[_-]?secret$|cluster[_-]token$",
    "(?:topology|partition|clustering|primary|label)key$",
    "(?:name|ref|file|path|dir|length|enabled|mode|type|ttl|timeout|seconds)$",
  ].join("|"),
  "i",
);

/** `name` is that of a variable or a flag, or a key with or without its dotted path. */
export function kindOfName(name: string): NameKind | undefined {
  if (harmlessName.test(name)) return undefined;
  if (loginEnding.test(name)) return "login";
  if (passwordEnding.test(name)) return "password";

  const words = name
    .slice(name.lastIndexOf(".") + 1)
    .replace(/(?<=[a-z])(?=[A-Z])|[^A-Za-z\d]+/g, " ")
    .toLowerCase();
  const isPossible = name === "KEY" || possibleEnding.test(name) || possibleWord.test(words);
  return isPossible && !switchName.test(words) ? "possible" : undefined;
}

export function namesSecret(name: string): boolean {
  return kindOfName(name) !== undefined;
}

const certainEnding =
  /(?:password|passwd|secret|secretkey|accesskey|token|apikey|credentialjson)$|_(?:api|access|secret)_key$/i;

/** For rules that report a password in a file. Hiding too much costs little, but a false finding fails a build. */
export function surelyNamesSecret(name: string): boolean {
  return certainEnding.test(name);
}

/** Switches, the documented defaults of MinIO and Milvus, and what `doctor` has hidden already. */
const publicValue =
  /^(?:[Tt]rue|[Ff]alse|TRUE|FALSE|null|yes|no|on|off|~|\{\}?|\[\]|minioadmin|Milvus|HIDDEN(?:_\w+)?)?$/;
const fileWithSecret = /^\/[\w/-]+\.[a-z]{2,4}$/;
/** A small number, a duration, a file of values, or a map, whose keys have names of their own. */
const ordinaryValue = /^(?:\d{1,5}[a-z]{0,2}|[\w./-]+\.ya?ml|\{\s*["']?[\w.-]+["']?:.*)$/s;

export function isPublicValue(text: string, kind?: NameKind): boolean {
  return (
    publicValue.test(text) ||
    fileWithSecret.test(text) ||
    (kind === "possible" && ordinaryValue.test(text))
  );
}
