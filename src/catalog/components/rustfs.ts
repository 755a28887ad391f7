/** RustFS: an object store with the S3 protocol. Its disk format differs from MinIO's. */
import type { Template, Variable } from "../../ir/schema.ts";
import type { ClusterContext, Product, ServerFacts } from "../catalog.ts";
import { curl, health } from "../processes.ts";
import {
  dataPath,
  endpointsLikeMinio,
  likeMinio,
  loginVariables,
  objectLogin,
  objectPort,
  objectServer,
} from "../stores/object-stores.ts";
import { variable } from "../variables.ts";

const server: ServerFacts = {
  port: objectPort,
  login: { user: ["RUSTFS_ACCESS_KEY"], password: ["RUSTFS_SECRET_KEY"] },
  healthPath: "/minio/health/cluster",
};

const login = loginVariables(server);

function variables(context: ClusterContext, count: number): Variable[] {
  const { user, password } = objectLogin(context);
  const drives: Template =
    count > 1
      ? ["http://", { kind: "ellipsis", component: "rustfs" }, `:${objectPort}${dataPath}`]
      : dataPath;
  return [
    variable("RUSTFS_VOLUMES", drives),
    variable("RUSTFS_ADDRESS", `0.0.0.0:${objectPort}`),
    variable("RUSTFS_CONSOLE_ENABLE", "true"),
    variable("RUSTFS_CONSOLE_ADDRESS", "0.0.0.0:9001"),
    variable(login.user, user),
    variable(login.password, password),
    // Empty: logs go to the container output instead of a folder.
    variable("RUSTFS_OBS_LOG_DIRECTORY", ""),
  ];
}

export const rustfs: Product = objectServer({
  name: "rustfs",
  summary: "RustFS object store, which can't read MinIO's disks",
  source:
    "rustfs/rustfs entrypoint.sh, Dockerfile, .docker/compose/docker-compose.cluster.yaml " +
    "at 20d1266496ba",
  // RustFS is documented and tested as a single server and with four members, not with two or three.
  supports: ({ count }) => count === 1 || count >= 4,
  members: { least: 1, most: 16 },
  ...likeMinio,
  server,
  process: (context, count) => ({
    endpoints: endpointsLikeMinio(),
    user: { uid: 10001, gid: 10001 },
    variables: variables(context, count),
    login,
    health: health(
      {
        ready: { kind: "http", path: "/health/ready", port: objectPort },
        inside: curl(objectPort, "/health"),
        alive: { kind: "http", path: "/health", port: objectPort },
      },
      30,
    ),
  }),
  // Taken from RustFS's Compose file for clusters. RustFS's built-in credentials do not work in a cluster: members
  // refuse to derive their shared authentication secret from them.
  wellKnownCredentials: { user: "rustfsadmin-local", password: "rustfssecret-local" },
});
