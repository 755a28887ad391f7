/** Finds the secrets with which a container would not start, or a client not connect. */

import { leastLengths } from "../../../advice/rules/security/short-credentials.ts";
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { findCertificateFault } from "../../../base/host/crypto.ts";
import { loginIn } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";
import type { Findings, Refusal } from "../installer.ts";
import { isPublicPassword } from "../record/passwords.ts";
import { includesKey, type Lookup, listGeneratedKeys, type Stored, secretKeyOf } from "./store.ts";

const notice = defineNotices({
  "unreadable-secret": {
    effect: "none",
    text: message`${"title"}`,
    why: message`you don't have permission to read it`,
  },
});

/** The limit of bcrypt, and the default of `proxy.minPasswordLength`. */
const passwordBytes = { most: 72, least: 6 } as const;

/** Returns a refusal for each certificate that has expired at `now`, or does not match its key. */
export function checkCertificates(
  { secrets }: Deployment,
  lookUp: Lookup,
  now: number,
): Omit<Findings, "warnings"> {
  const pairs = secrets
    .filter(({ keys }) =>
      ["tls.crt", "tls.key"].every((name) => keys.some(({ key }) => key === name)),
    )
    .map(
      ({ name: secret }) =>
        [lookUp({ secret, key: "tls.crt" }), lookUp({ secret, key: "tls.key" })] as const,
    );

  const refusals = pairs.flatMap(([{ title, value }, key]): readonly Refusal[] => {
    const fault = value === undefined ? undefined : findCertificateFault(value, key.value, now);
    if (fault === undefined) return [];

    const remedy = [
      "Store a valid certificate as tls.crt, and the matching private key as tls.key.",
    ];
    return [{ code: "unusable-secret", reason: `the certificate in ${title} ${fault}`, remedy }];
  });
  const unreadable = pairs.flat().filter(({ isUnreadable }) => isUnreadable);
  return {
    refusals,
    unchecked: unreadable.map(({ title }) => notice("unreadable-secret", { title })),
  };
}

/** Returns a refusal for each user or password that is too short for its object store. SeaweedFS takes any length. */
export function refuseShortLogins({ components }: Deployment, lookUp: Lookup): readonly Refusal[] {
  return components
    .filter(({ product }) => product !== "seaweedfs")
    .flatMap((store) =>
      (["user", "password"] as const).flatMap((part): readonly Refusal[] => {
        const key = secretKeyOf(loginIn(store, store.login)?.[part].value);
        const stored = key && lookUp(key);
        if (stored?.value === undefined || stored.value.length >= leastLengths[part]) return [];

        const reason = `the ${part} in ${stored.title} is too short for ${store.name}`;
        return [
          {
            code: "unusable-secret",
            reason,
            remedy: [`Use at least ${leastLengths[part]} characters.`],
          },
        ];
      }),
    );
}

/** Returns a refusal if a generated secret has a public password. Helm's own Secret of MinIO has one. */
export function refusePublicLogins(deployment: Deployment, lookUp: Lookup): readonly Refusal[] {
  return deployment.components.flatMap((store): readonly Refusal[] => {
    const key = secretKeyOf(loginIn(store, store.login)?.password.value);
    if (key === undefined || !includesKey(listGeneratedKeys(deployment), key)) return [];

    const { title, value } = lookUp(key);
    if (!isPublicPassword(value)) return [];
    const reason =
      `no password will be generated for ${store.name}, because ${title} already contains its ` +
      "publicly known default password";
    return [
      {
        code: "unusable-secret",
        reason,
        remedy: [
          "Remove that value so that milvusc can generate one, or replace it with your own password.",
        ],
      },
    ];
  });
}

/** Returns a refusal if Milvus would reject this password. Its first start takes a short one, but a change does not. */
export function refusePassword(
  { title, value }: Stored,
  view: View,
  isChange: boolean,
  whose = "root password",
): readonly Refusal[] {
  if (value === undefined) return [];

  const configured = (key: string): number => Number(resolvedOf(settingOf(view, key)));
  const least = configured("proxy.minPasswordLength") || passwordBytes.least;
  const refuse = (fault: string): readonly Refusal[] => [
    {
      code: "unusable-secret",
      reason: `the ${whose} in ${title} ${fault}`,
      remedy: [`Use a password of ${least} to ${passwordBytes.most} bytes, on a single line.`],
    },
  ];

  const bytes = Buffer.byteLength(value);
  if (bytes > passwordBytes.most) return refuse("is too long for Milvus");
  if (bytes < (isChange ? least : 1)) return refuse("is too short for Milvus");
  return isChange && /\p{Cc}/u.test(value)
    ? refuse("contains a line break or another control character")
    : [];
}
