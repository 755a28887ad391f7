/** The statement that makes a cluster the standby of another. */
import { entry } from "./entry.ts";

const secret = "secret SECRET:object-name";

export const standbyOf = entry(
  "makes this cluster a standby that replicates another cluster in the same file and can take over from it. " +
    "Child clusters don't inherit this",
  "PRIMARY:name",
  {
    example: 'host "west.example.com"; standby-of east',
    settings: {
      address: entry(
        "the URL that the other cluster uses to reach CLUSTER",
        "CLUSTER:name URL:url",
        {
          keyBy: ["cluster"],
          default: "that cluster's host and published client port",
        },
      ),
      ca: entry(
        "Secret with the CA that signed the certificates of both clusters (`ca.crt`)",
        secret,
        {
          default: "the public certificate authorities",
        },
      ),
      certificate: entry(
        "with `tls mutual`: Secret with the client certificate that each cluster presents to the other " +
          "(`tls.crt`, `tls.key`)",
        secret,
      ),
    },
  },
);
