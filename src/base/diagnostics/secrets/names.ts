/**
 * Says which names look like those of passwords. That is all there is to go by for a field, a flag or a line of a log.
 * For variables and Milvus keys, src/catalog/public-values.ts decides what may be printed.
 */
import { RecentTexts } from "../../text/recent.ts";
import { editDistance } from "../suggest.ts";

/**
 * `password`: the name says so. `login`: the user or key ID that belongs to a password.
 * `possible`: the name only suggests a secret, as `MILVUS_AUTH` and `TOKEN_OF_SHOP` do.
 * `webhook`: an address that lets everybody who knows it post messages.
 * `unknown`: a variable or a key that milvusc doesn't know, and that may therefore hold anything.
 */
export type NameKind = "password" | "login" | "possible" | "webhook" | "unknown";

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
    "(?:name|ref|file|path|dir|length|enabled|mode|type|ttl|timeout|seconds|algorithm|endpoints)$",
  ].join("|"),
  "i",
);

/** Only the end of a longer name is looked at, because some patterns take quadratic time. */
const longestName = 120;

/** `fullName` is that of a variable or a flag, or a key with or without its dotted path. */
export function kindOfName(fullName: string): NameKind | undefined {
  const name = fullName.slice(-longestName);
  if (harmlessName.test(name)) return undefined;
  if (loginEnding.test(name)) return "login";
  if (passwordEnding.test(name)) return "password";

  const words = wordsOf(name);
  const isPossible = name === "KEY" || possibleEnding.test(name) || possibleWord.test(words);
  return isPossible && !switchName.test(words) ? "possible" : undefined;
}

/** `minio.secretAccessKey` has the words `secret access key`. */
function wordsOf(name: string): string {
  return name
    .slice(name.lastIndexOf(".") + 1)
    .replace(/(?<=[a-z])(?=[A-Z])|[^A-Za-z\d]+/g, " ")
    .toLowerCase();
}

/** How the name of a webhook's address ends, as `ALERT_URL` and `slack_api_url` do. */
export const webhookEnding =
  "(?:web_?hook(?:[_-]?ur[li])?|(?:alerts?|hook|slack(?:_api)?|discord|teams)[_-]?ur[li])";
const webhookName = new RegExp(`${webhookEnding}$`, "i");

/** Like `kindOfName`, but also for a webhook and for a misspelt name. Only what is printed may depend on it. */
export function kindToHide(fullName: string): NameKind | undefined {
  return kindsToHide.answer(fullName.slice(-longestName), findKindToHide);
}

const kindsToHide = new RecentTexts<NameKind | undefined>(100_000);

function findKindToHide(name: string): NameKind | undefined {
  const kind = kindOfName(name);
  if (kind !== undefined || harmlessName.test(name)) return kind;
  if (webhookName.test(name)) return "webhook";
  return isMisspeltSecret(name) ? "password" : undefined;
}

/** The endings of secrets' names, each with the number of wrong letters that still leaves no doubt. */
const typosByEnding = Object.entries({
  password: 2,
  passphrase: 2,
  secretkey: 2,
  accesskey: 2,
  accesskeyid: 2,
  credential: 2,
  credentialjson: 2,
  authparams: 2,
  otlpheaders: 2,
  passwd: 1,
  passw: 0,
  pwrd: 0,
  pswd: 0,
  tlskey: 1,
  apikey: 1,
  secret: 1,
  token: 1,
});

/** These words are near to one of the endings, and are no typos. */
const ordinaryEnding = /(?:secrets|tokens|[rpw]oken|taken|passe[ds]|accessed)$/;

function isMisspeltSecret(name: string): boolean {
  const letters = name.toLowerCase().replace(/[^a-z]/g, "");
  if (ordinaryEnding.test(letters) || switchName.test(wordsOf(name))) return false;

  return typosByEnding.some(([ending, typos]) => {
    // This cheap test rules out most names: a file may have 100,000.
    const tail = letters.slice(-ending.length - typos);
    if ([...ending].filter((letter) => !tail.includes(letter)).length > typos) return false;

    for (let length = ending.length - typos; length <= ending.length + typos; length += 1)
      if (editDistance(letters.slice(-length), ending, typos) <= typos) return true;
    return false;
  });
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

/** Switches, the documented defaults of MinIO and Milvus, and what `doctor` has hidden already, also in a flow. */
const publicValue =
  /^(?:[Tt]rue|[Ff]alse|TRUE|FALSE|null|yes|no|on|off|~|\{\}?|\[\]|minioadmin|Milvus|HIDDEN(?:_\w+)?)?,?$/;
const fileWithSecret = /^\/[\w/-]+\.[a-z]{2,4}$/;
/** A small number, a duration, a file of values, or a map, whose keys have names of their own. */
const ordinaryValue = /^(?:\d{1,5}[a-z]{0,2}|[\w./-]+\.ya?ml|\{\s*["']?[\w.-]+["']?:.*)$/s;

export function isPublicValue(text: string, kind?: NameKind): boolean {
  return (
    publicValue.test(text) ||
    (kind !== "webhook" && kind !== "unknown" && fileWithSecret.test(text)) ||
    (kind === "possible" && ordinaryValue.test(text))
  );
}
