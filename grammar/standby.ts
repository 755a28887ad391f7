/** The statement that makes a cluster the standby of another. */
import { entry } from "./entry.ts";

const secret = "secret SECRET:object-name";

export const standbyOf = entry(
  "makes this cluster a copy of another in the same file, which it can replace. Children do not inherit it",
  "PRIMARY:name",
  {
    example: 'host "west.example.com"; standby-of east',
    settings: {
      address: entry(
        "where the other cluster reaches this one of the two",
        "CLUSTER:name URL:url",
        {
          keyBy: ["cluster"],
          default: "its host, and the port that it publishes for clients",
        },
      ),
      ca: entry(
        "Secret with the CA that signed the certificates of both clusters (`ca.crt`)",
        secret,
        {
          default: "the public authorities",
        },
      ),
      certificate: entry(
        "with `tls mutual`: Secret with the certificate that each cluster shows to the other (`tls.crt`, `tls.key`)",
        secret,
      ),
    },
  },
);
