/** Settings that roles, dependencies and tools have in common. */
import { entry, orOptionalEnv } from "./entry.ts";

export const healthcheck = entry("interval, timeout and retries of health checks", "", {
  default: "depends on the component",
  example: "healthcheck { interval 30s; timeout 10s; retries 3; start 90s }",
  child: "merges",
  settings: {
    interval: entry("time between checks", "TIME:duration"),
    timeout: entry("time limit for each check", "TIME:duration"),
    retries: entry(
      "number of consecutive failures before a component is considered unhealthy",
      "COUNT:positive",
    ),
    start: entry("time after startup during which failures are ignored", "TIME:duration"),
  },
});

export const logging = entry("size limits for container logs", "", {
  default: "3 files of 100m with Compose",
  example: "logging { max-size 50m; max-file 5 }",
  child: "merges",
  settings: {
    "max-size": entry("maximum size of a log file before it is rotated", "SIZE:log-size"),
    "max-file": entry("number of log files to keep", "COUNT:positive"),
  },
});

export const cpu = entry(
  "CPU cores for each replica, as `request..limit` or a single value for both",
  "CORES:cpu-range",
  { default: "depends on the component" },
);
export const memory = entry(
  "memory for each replica, as `request..limit` or a single value for both",
  "AMOUNT:memory-range",
  { default: "depends on the component" },
);
const disk = entry(
  "disk size for each replica. With `off`, no data is persisted",
  "off | AMOUNT:quantity",
  {
    default: "depends on the component",
    acceptsRisk: true,
  },
);
export const image = entry("image to use instead of the default", "IMAGE:image");
export const alias = entry("an additional host name for the component", "NAME:alias", {
  keyBy: ["name"],
});
export const variables = entry(
  "environment variables for the containers. For Milvus settings, use `config` instead",
  "",
  {
    child: "merges",
    example: 'standalone { variables { TZ "Europe/Berlin"; HTTP_USER secret web "user" } }',
    open: entry(
      "sets the container's environment variable `NAME` to a value, to one key of a secret, or (on Compose) to " +
        "`VARIABLE` from `.env`",
      `secret SECRET:object-name KEY:secret-key | ${orOptionalEnv("VALUE:config-value")}`,
      { keyword: "variable" },
    ),
  },
);
const keyed = "NAME:object-name KEY:secret-key | NAME:object-name";
export const mount = entry(
  "mounts your own file or folder read-only at this path in the containers",
  "PATH:container-path",
  {
    example: 'standalone { mount "/milvus/dicts" { from "./dicts"; configmap dicts } }',
    keyBy: ["path"],
    settings: {
      from: entry("Compose: the file or folder, relative to compose.yaml", "SOURCE:path"),
      configmap: entry(
        "Kubernetes: mounts a ConfigMap as a folder, or one of its keys as a file",
        keyed,
      ),
      secret: entry(
        "mounts a Secret as a folder, or one of its keys as a file. Without `from`, Compose mounts " +
          "./secrets/NAME or ./secrets/NAME/KEY",
        keyed,
      ),
    },
  },
);
export const stopTimeout = entry(
  "grace period that each replica has to shut down before it is killed. For Milvus, it is at least the " +
    "`gracefulStopTimeout` in `config`",
  "TIME:duration",
  { default: "between 10 seconds and 10 minutes, depending on the component and its memory" },
);
export const after = entry(
  "components that must be ready before this one starts, in addition to the automatic startup order",
  "off | COMPONENTS:member…",
  {
    default: "only the automatic order, in which Milvus starts after its data stores",
    details: [
      "With `proxy { after querynode }`, the proxy waits for all query nodes on Compose, but for only one " +
        "on Kubernetes.",
      "On Kubernetes, adding `after` restarts the component that waits. Every later pod waits too, so no " +
        "new proxy can start while all query nodes are down.",
    ],
    example: "proxy { after mixcoord, querynode }",
    list: "values",
  },
);
const spread = entry("spreads the replicas evenly across hosts or zones", "zone | host");
export const newValue =
  "Put the new value in `.env`. On Kubernetes, update the Secret instead: take the command that created it " +
  "from the comments at the top of the generated files, and append `--dry-run=client -o yaml | kubectl apply " +
  "-f -`.";
export const restartMilvus = (compose: string) =>
  `Restart Milvus. On Compose, run \`docker compose ${compose}\`. With Kubernetes, Helm or the operator, run ` +
  "`kubectl rollout restart deployment,statefulset -l app.kubernetes.io/name=milvus` in the cluster's " +
  "namespace.";
export const changeFiles =
  "Replace the files in `./secrets`. On Kubernetes, update the Secret instead.";

export const credentials = (fallback: string, change: readonly string[]) =>
  entry(
    "user name and password: from an existing Secret, supplied at installation (`given`), or set directly",
    "secret SECRET:object-name | given |",
    {
      default: fallback,
      change,
      settings: {
        keys: entry(
          "the keys in the Secret that contain the user name and the password",
          "USER:text PASSWORD:text",
          {
            default: '`"accesskey" "secretkey"`',
          },
        ),
        "access-key": entry("user name", orOptionalEnv("VALUE:text"), { holds: "login" }),
        "secret-key": entry("password", orOptionalEnv("VALUE:text"), { holds: "password" }),
      },
    },
  );

/** Only a store that milvusc deploys takes any credentials, so only those can be generated. */
export const ownCredentials = (fallback: string, change: readonly string[]) => ({
  ...credentials(fallback, change),
  ...entry(
    "user name and password: from an existing Secret, from a Secret that `apply` generates, supplied at " +
      "installation (`given`), or set directly",
    "secret SECRET:object-name | generated secret SECRET:object-name | given |",
    { acceptsRisk: true },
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
