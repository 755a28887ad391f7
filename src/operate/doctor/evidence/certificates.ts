/** Whether the certificates that Milvus serves are valid. */

import { type Member, milvusOf, quoteName, type System } from "../../cluster/system.ts";
import { failed, type Outcome, passed } from "../diagnosis.ts";

export interface Served extends NonNullable<Member["certificate"]> {
  readonly milvus: Member;
}

/** Returns the certificate of each proxy or standalone. The first one expires first. */
export function listServed(system: System): readonly Served[] {
  return milvusOf(system)
    .flatMap((milvus) => (milvus.certificate ? { ...milvus.certificate, milvus } : []))
    .sort((first, second) => first.validTo - second.validTo);
}

export function isValid({ validFrom, validTo }: Served, { at }: System): boolean {
  return validFrom <= at && at <= validTo;
}

export function describeServed({ milvus, validFrom, validTo }: Served, { at }: System): string {
  const subject = `the TLS certificate of ${quoteName(milvus)}`;
  if (at < validFrom) return `${subject} isn't valid until ${formatMinute(validFrom)}`;
  return `${subject} ${at > validTo ? "expired on" : "is valid until"} ${formatMinute(validTo)}`;
}

function formatMinute(seconds: number): string {
  // This locale writes `2027-01-05 09:30`.
  const format = new Intl.DateTimeFormat("sv", {
    dateStyle: "short",
    timeStyle: "short",
    timeZone: "UTC",
  });
  return `${format.format(seconds * 1000)} UTC`;
}

/** Returns undefined if no certificate was seen. */
export function certificateOutcome(system: System): Outcome | undefined {
  const all = listServed(system);
  const invalid = all.find((served) => !isValid(served, system));
  if (invalid) return failed(describeServed(invalid, system));
  return all[0] && passed(describeServed(all[0], system));
}
