/** Settings that roles, dependencies and tools have in common. */
import { entry, orOptionalEnv } from "./entry.ts";

export const healthcheck = entry("interval, timeout and retries of health checks", "", {
  default: "depends on the component",
  example: "healthcheck { interval 30s; timeout 10s; retries 3; start 90s }",
  child: "merges",
  settings: {
    interval: entry("time between two checks", "TIME:duration"),
    timeout: entry("time limit of one check", "TIME:duration"),
    retries: entry("consecutive failures until a component is unhealthy", "COUNT:positive"),
    start: entry("time after the start in which failures are ignored", "TIME:duration"),
  },
});

export const logging = entry("size limits of container logs", "", {
  default: "3 files of 100m with Compose",
  example: "logging { max-size 50m; max-file 5 }",
  child: "merges",
  settings: {
    "max-size": entry("largest size of a log file before it is rotated", "SIZE:log-size"),
    "max-file": entry("number of log files", "COUNT:positive"),
  },
});

export const cpu = entry(
  "CPU cores of each replica, as `request..limit` or one value for both",
  "CORES:cpu-range",
  { default: "depends on the component" },
);
export const memory = entry(
  "memory of each replica, as `request..limit` or one value for both",
  "AMOUNT:memory-range",
  { default: "depends on the component" },
);
const disk = entry("disk size of each replica; `off` keeps no data", "off | AMOUNT:quantity", {
  default: "depends on the component",
});
export const image = entry("image to use instead of the default", "IMAGE:image");
export const alias = entry("additional host name of the component", "NAME:alias", {
  keyBy: ["name"],
});
export const variables = entry("environment variables, except those for Milvus configuration", "", {
  child: "merges",
  example: 'standalone { variables { TZ "Europe/Berlin"; HTTP_USER secret web "user" } }',
  open: entry(
    "sets the container's variable `NAME` to a value, to one key of a secret, or on Compose to `VARIABLE` of `.env`",
    `secret SECRET:object-name KEY:secret-key | ${orOptionalEnv("VALUE:config-value")}`,
    { keyword: "variable" },
  ),
});
const keyed = "NAME:object-name KEY:secret-key | NAME:object-name";
export const mount = entry(
  "a file or folder of your own, read-only at this path in the containers",
  "PATH:container-path",
  {
    example: 'standalone { mount "/milvus/dicts" { from "./dicts"; configmap dicts } }',
    keyBy: ["path"],
    settings: {
      from: entry("Compose: the file or folder, relative to compose.yaml", "SOURCE:path"),
      configmap: entry("Kubernetes: a ConfigMap as a folder, or one of its keys as a file", keyed),
      secret: entry(
        "the same from a Secret. Without `from`, Compose mounts ./secrets/NAME or ./secrets/NAME/KEY",
        keyed,
      ),
    },
  },
);
export const stopTimeout = entry(
  "time that each replica gets to stop before it is killed; for Milvus, at least the " +
    "`gracefulStopTimeout` in `config`",
  "TIME:duration",
  { default: "10 seconds to 10 minutes, by component and memory" },
);
export const after = entry(
  "components that must be ready before this one starts, in addition to the derived order",
  "off | COMPONENTS:member…",
  {
    default: "only the derived order, in which Milvus starts after its stores",
    example: "proxy { after mixcoord, querynode }",
    list: "values",
  },
);
const spread = entry("divide the replicas evenly among hosts or zones", "zone | host");
export const newValue =
  "Put the new value into `.env`. On Kubernetes, change the Secret: add `--dry-run=client -o yaml | " +
  "kubectl apply -f -` to the command that created it, which is in the comments at the top of the files.";
export const restartMilvus = (compose: string) =>
  `Restart Milvus. Compose: \`docker compose ${compose}\`. Kubernetes, Helm and the operator: ` +
  "`kubectl rollout restart deployment,statefulset -l app.kubernetes.io/name=milvus`, in the namespace " +
  "of the cluster.";
export const changeFiles =
  "Replace the files in the folder `./secrets`, or on Kubernetes the Secret.";

export const credentials = (fallback: string, change: readonly string[]) =>
  entry(
    "user and password, from an existing Secret, given at installation, or as values",
    "secret SECRET:object-name | given |",
    {
      default: fallback,
      change,
      settings: {
        keys: entry("keys of user and password in the Secret", "USER:text PASSWORD:text", {
          default: '`"accesskey" "secretkey"`',
        }),
        "access-key": entry("user name", orOptionalEnv("VALUE:text"), { holds: "login" }),
        "secret-key": entry("password", orOptionalEnv("VALUE:text"), { holds: "password" }),
      },
    },
  );

/** Only a store that milvusc deploys takes any credentials, so only those can be generated. */
export const ownCredentials = (fallback: string, change: readonly string[]) => ({
  ...credentials(fallback, change),
  ...entry(
    "user and password, from a Secret that exists or that `apply` generates, given at installation, or as values",
    "secret SECRET:object-name | generated secret SECRET:object-name | given |",
  ),
});

export const sizes = { cpu, memory, disk };
export const common = {
  spread,
  image,
  alias,
  variables,
  healthcheck,
  logging,
  "stop-timeout": stopTimeout,
  after,
};

export const secret = "secret SECRET:object-name";
export const ca = entry(
  "Secret with the CA that signed the server's certificate (`ca.crt`)",
  secret,
);
