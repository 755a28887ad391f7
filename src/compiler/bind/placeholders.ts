/** Explains the placeholders in a suggested statement that its own words don't explain. */

/** What a secret holds, and how the user provides it on each platform. */
interface SecretUse {
  readonly holds: string;
  readonly compose: string;
  readonly kubernetes: string;
}

const storeLogin: SecretUse = {
  holds: "these credentials",
  compose: "put them in `.env` (`milvusc build` will print the variables to set)",
  kubernetes: "create a Secret with that name and the keys `accesskey` and `secretkey`",
};

const rootPassword: SecretUse = {
  holds: "the root password",
  compose: "put the password in `.env` (`milvusc build` will print the variable to set)",
  kubernetes: "create a Secret with that name and the key `password`",
};

const certificate: SecretUse = {
  holds: "the certificate and its key",
  compose: "save them as `secrets/NAME/tls.crt` and `secrets/NAME/tls.key`, next to compose.yaml",
  kubernetes: "create a TLS Secret with that name",
};

/** A cluster without a `target` block may be meant for either platform. */
function explainSecret(use: SecretUse, targets: readonly string[]): string {
  const name = `NAME is a name that you choose for ${use.holds}.`;
  const kubernetes = targets.filter((target) => target !== "compose");
  if (targets.length > 0 && kubernetes.length === 0) return `${name} Then ${use.compose}.`;
  if (targets.length > 0 && kubernetes.length === targets.length)
    return `${name} Then ${use.kubernetes}.`;
  return `${name} On Compose, ${use.compose}. On Kubernetes, ${use.kubernetes}.`;
}

export const storeLoginNote = explainSecret(storeLogin, []);
export const certificateNote = explainSecret(certificate, []);

const notes: readonly (readonly [RegExp, string | SecretUse])[] = [
  [/\bcredentials secret NAME/, storeLogin],
  [/\broot secret NAME/, rootPassword],
  [/\bcertificate secret NAME/, certificate],
  [
    /\broot secret NAME "KEY"/,
    'KEY is the name of the entry in the Secret, not the password itself. It defaults to "password", so ' +
      "`root secret milvus-root` is enough.",
  ],
  [
    /\bexpose client PORT/,
    "PORT is the port on the host, usually 127.0.0.1:19530. Without the address, other hosts can reach it.",
  ],
  [
    /\bfrom NAMESPACE; label/,
    "NAMESPACE is where Prometheus runs, and KEY and VALUE are the label that it selects PodMonitors by.",
  ],
];

/** `targets` are those that the cluster has a block for. */
export function explainPlaceholders(
  statement: string,
  targets: readonly string[],
): readonly string[] {
  return notes
    .filter(([placeholder]) => placeholder.test(statement))
    .map(([, note]) => (typeof note === "string" ? note : explainSecret(note, targets)));
}
