/** The statements that protect the client port: `authorization`, `user` and `tls`. */
import { changeFiles, newValue, restartMilvus, secret } from "./component-settings.ts";
import { entry } from "./entry.ts";

export const authorization = entry("whether clients must authenticate to Milvus", "on | off", {
  default: "`off`",
  details: [
    "`authorization on` without `root` is an error. If the cluster file shouldn't set the root password, use " +
      "`root unmanaged`. Child clusters never inherit that, and in production, `check` warns that the " +
      "password may still be the public default. Once you have changed it, add " +
      '`allow default-root-password "REASON"`.',
  ],
  acceptsRisk: true,
  example: 'authorization on { root secret "milvus-root" }',
  child: "merges",
  settings: {
    root: entry(
      "the root password. KEY defaults to `password`. With `generated`, `apply` creates the password for you. " +
        "With `unmanaged`, milvusc doesn't set it",
      `${secret} KEY:secret-key | ${secret} | generated ${secret} | unmanaged | ` +
        "env VARIABLE:variable DEFAULT:optional-text | env VARIABLE:variable",
      {
        holds: "password",
        change: [
          newValue,
          "Run `milvusc apply --set-root-password`. Clients must switch to the new password immediately.",
        ],
      },
    ),
    management: entry(
      "whether port 9091 accepts management requests without a password. Health probes and metrics always " +
        "stay open",
      "open | closed",
      {
        default: "closed, if your Milvus version supports that",
        acceptsRisk: true,
        example: "authorization on { root secret milvus-root; management open }",
      },
    ),
  },
});

export const user = entry(
  "a login for an application, which `milvusc apply` creates in Milvus",
  "NAME:user-name off | NAME:user-name",
  {
    default: "only `root`",
    details: [
      "It needs `authorization on`, and Milvus 2.4.19, 2.5.1 or later. `apply` creates the databases that " +
        "are missing, and never drops one. Use `off` to remove a user that a cluster inherits.",
    ],
    example:
      "authorization on { root generated secret milvus-root }; " +
      "user shop { password generated secret shop-login; write shop; read catalog }",
    keyBy: ["name"],
    child: "merges",
    settings: {
      password: entry(
        "the user's password. KEY defaults to `password`. With `generated`, `apply` creates it for you",
        `${secret} KEY:secret-key | ${secret} | generated ${secret} | env VARIABLE:variable`,
        {
          holds: "password",
          change: [newValue, "Run `milvusc apply`. The old password stops working immediately."],
        },
      ),
      write: entry(
        "databases in which the user can create, fill, load, search and drop collections",
        "DATABASES:database…",
        { list: "values" },
      ),
      read: entry("databases in which the user can search and query", "DATABASES:database…", {
        list: "values",
      }),
    },
  },
);

export const tls = entry(
  "TLS for client connections, with only a server certificate or with client certificates too. The REST API " +
    "moves to port 8080",
  "server | mutual | off",
  {
    default: "`off`",
    example: 'tls server { certificate secret "milvus-tls" }',
    child: "merges",
    settings: {
      certificate: entry(
        "Secret with the server's certificate and key (`tls.crt`, `tls.key`)",
        secret,
        { change: [changeFiles, restartMilvus("restart")] },
      ),
      ca: entry(
        "Secret with the CA that signs client certificates (`ca.crt`). Attu also trusts this CA",
        secret,
      ),
    },
  },
);
