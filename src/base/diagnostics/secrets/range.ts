/** A secret's place in a text, and the parts of a value that must be hidden. */
import { isPublicValue, type NameKind } from "./names.ts";

export interface SecretRange {
  readonly start: number;
  readonly end: number;
  /**
   * `password`: its name or its place in an address says so. `secret-data`: a value of a Kubernetes Secret.
   * `webhook`: what follows the host of a webhook's address.
   * `private`: a value of `.env`, a user or a word of a comment. Excerpts hide it, but a message may name it.
   * `unknown`: the value of a variable or a key that isn't known to be public.
   */
  readonly kind: "password" | "secret-data" | "webhook" | "private" | "unknown";
  /** The value without its escapes, if it has any. */
  readonly decoded?: string | undefined;
}

type Offsets = Pick<SecretRange, "start" | "end">;

export function byStart(one: Offsets, other: Offsets): number {
  return one.start - other.start;
}

export function rangesOf(
  text: string,
  pattern: RegExp,
  kind: SecretRange["kind"],
  offset = 0,
): SecretRange[] {
  return Array.from(text.matchAll(pattern), ({ 0: found, index }) => ({
    start: offset + index,
    end: offset + index + found.length,
    kind,
  }));
}

const rangeKinds = {
  password: "password",
  possible: "password",
  login: "private",
  webhook: "webhook",
  unknown: "unknown",
} as const satisfies Record<NameKind, SecretRange["kind"]>;

/** A variable, a mark of a template, or the start of a variable whose default follows. */
const reference =
  /\$\$?\{\w+:?-|\$\$?\{[^{}]*\}|\$\$?\([^()]*\)|^\$+[A-Z_][A-Z\d_]*$|\{\{.{0,300}?\}\}/g;

/**
 * Returns the parts of a value that its name makes secret. It leaves out quotes, references and public values, which
 * a reader needs to understand a finding.
 */
export function secretParts(
  text: string,
  { start, end }: Offsets,
  nameKind: NameKind,
  decoded?: string,
): readonly SecretRange[] {
  const written = text.slice(start, end).trimEnd();
  const [opening = ""] =
    /^(?:[&!]\S+ +)?(?:\\?["']|[|>][+\d-]{0,2}(?: +#.*)?\s+)?/.exec(written) ?? [];
  const value = written.slice(opening.length).replace(/\\?["']$/, "");
  if (isPublicValue(value, nameKind)) return [];

  const literal = (/\$\{\w+:?-/.test(value) ? value.replace(/\}$/, "") : value).replace(
    reference,
    (found) => "\n".repeat(found.length),
  );
  const kind = rangeKinds[nameKind];
  const partKind = kind === "unknown" ? kind : undefined;
  const parts = rangesOf(literal, /\S.*/g, kind, start + opening.length)
    .flatMap((part) => (kind === "webhook" ? afterHost(text, part) : part))
    .filter((part) => !isPublicValue(text.slice(part.start, part.end), partKind));

  const hasEscapes = decoded !== undefined && decoded !== value && literal === value;
  return parts.map((part, index) => (hasEscapes && index === 0 ? { ...part, decoded } : part));
}

/** How the addresses of all webhooks of Slack, Discord or Teams go on after the host. */
const commonPath = /^(?:(?:services|api|webhooks|webhookb2|workflows)\/?){0,2}$/;

/** The host stays readable, because findings about the network name it. */
function afterHost(text: string, part: SecretRange): readonly SecretRange[] {
  const address = text.slice(part.start, part.end);
  const [host] = /^(?:\w+:\/\/|(?!\w+:\/\/))[^/?]*[/?]+/.exec(address) ?? [];
  if (host === undefined || commonPath.test(address.slice(host.length))) return [];
  return [{ ...part, start: part.start + host.length }];
}
