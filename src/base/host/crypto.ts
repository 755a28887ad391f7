/** Random passwords, and what Node's OpenSSL says about a certificate. */
import { createPrivateKey, randomBytes, X509Certificate } from "node:crypto";
import { formatTime } from "./machine.ts";

/** Returns 128 random bits after a letter, so that YAML never takes the password for a number. */
export function createPassword(): string {
  return `m${randomBytes(16).toString("hex")}`;
}

/** Returns why TLS would fail with these PEM texts, as a clause. Without `key`, only the certificate is checked. */
export function findCertificateFault(
  certificate: string,
  key: string | undefined,
  now: number,
): string | undefined {
  const leaf = tryParse(() => new X509Certificate(certificate));
  if (leaf === undefined) return "is not a certificate in PEM format";

  const expiry = Date.parse(leaf.validTo) / 1000;
  if (expiry < now) return `expired at ${formatTime(expiry)}`;
  if (key === undefined) return undefined;

  const privateKey = tryParse(() => createPrivateKey(key));
  if (privateKey === undefined) return "has a tls.key that is encrypted, or not in PEM format";
  return leaf.checkPrivateKey(privateKey) ? undefined : "does not match its tls.key";
}

/** In seconds since 1970. */
export interface Validity {
  readonly validFrom: number;
  readonly validTo: number;
}

/** Returns the dates of the first certificate in a PEM text. */
export function readValidity(certificate: string): Validity | undefined {
  const leaf = tryParse(() => new X509Certificate(certificate));
  if (leaf === undefined) return undefined;
  return { validFrom: Date.parse(leaf.validFrom) / 1000, validTo: Date.parse(leaf.validTo) / 1000 };
}

function tryParse<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
