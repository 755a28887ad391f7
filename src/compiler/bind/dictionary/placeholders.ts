/** Explains the placeholders in a suggested statement that its own words don't explain. */

export const storeLoginNote =
  "NAME is any name for the Secret that holds the user and password, which keeps them out of this file. On " +
  "Compose, put them in `.env`, as the generated `.env.example` shows. On Kubernetes, create the Secret with " +
  "the entries `accesskey` and `secretkey`.";

export const certificateNote =
  "NAME is any name for the Secret that holds both the certificate and its key. On Compose, save your files as " +
  "`secrets/NAME/tls.crt` and `secrets/NAME/tls.key`, next to the generated compose.yaml. On Kubernetes, " +
  "create a TLS Secret with that name.";

const notes: readonly (readonly [RegExp, string])[] = [
  [/\bcredentials secret NAME/, storeLoginNote],
  [
    /\broot secret NAME/,
    "NAME is any name for the Secret that holds the root password, which keeps it out of this file. On Compose, " +
      "put the password in `.env`, as shown in the `.env.example` that `milvusc build` writes. On Kubernetes, " +
      "create that Secret.",
  ],
  [
    /\broot secret NAME "KEY"/,
    'KEY is the name of the entry in the Secret, not the password itself. It defaults to "password", so ' +
      "`root secret milvus-root` is enough.",
  ],
  [/\bexpose client PORT/, "PORT is the port on the host, usually 19530."],
  [
    /\bfrom NAMESPACE; label/,
    "NAMESPACE is where Prometheus runs, and KEY and VALUE are the label that it selects PodMonitors by.",
  ],
];

export function explainPlaceholders(statement: string): readonly string[] {
  return notes.flatMap(([placeholder, note]) => (placeholder.test(statement) ? note : []));
}
