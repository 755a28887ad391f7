import { accessRole } from "../../ir/queries.ts";
import type { Check, Variable } from "../../ir/schema.ts";
import type {
  ClusterContext,
  DefaultSizes,
  Plan,
  PlannedComponent,
  Product,
  Sizes,
} from "../catalog.ts";
import { imageOf, isReleaseAtLeast, releaseOf } from "../images.ts";
import { clientPort } from "../milvus/roles.ts";
import {
  atMost,
  confined,
  consoleDefaults,
  gibibyte,
  health,
  mebibyte,
  plannedProcess,
  planOf,
  seededFolder,
  tcpEndpoint,
  volume,
  wait,
} from "../processes.ts";
import { host, text, variable } from "../variables.ts";

const name = "attu";
const webPort = 3000;

/** Where Attu 3 keeps its database, and as which user (zilliztech/attu#1030). */
export const attuData = { folder: "/data", uid: 1000 } as const;

export function hasDatabase(image: string): boolean {
  return isReleaseAtLeast(releaseOf(image), "3.0");
}

/** Uses Node, since the images lack curl. Any status below 500 passes. Relies on the health check's timeout. */
const insideCheck: Check = {
  kind: "exec",
  command: [
    "node",
    "-e",
    `require("http").get({port:${webPort},agent:false},` +
      "r=>{if(r.statusCode>=500)throw r.statusCode;r.resume()})",
  ],
};

const listens: Check = { kind: "tcp", port: webPort };

const defaultSizes = (): DefaultSizes => ({
  requirements: atMost(512 * mebibyte),
  diskBytes: gibibyte,
  source: "an estimate: it is a small Node process, and no sizes are published",
});

/** Attu 3 has a login of its own, and an open form that creates the first account (zilliztech/attu README.md @3.0). */
const firstVisitor = {
  text:
    "The first person to open Attu becomes its administrator. Open Attu right after it starts, or set " +
    "ATTU_ADMIN_USER and ATTU_ADMIN_PASSWORD in its environment.",
  unless: ["ATTU_ADMIN_PASSWORD", "ATTU_AUTH_MODE"],
};

/**
 * Returns whether the first visitor of Attu 3 can create its administrator. Attu only creates one itself if it has
 * both variables, and it has no accounts in the mode `none`. `textOf` returns an empty text for an unset variable.
 */
export function hasOpenSetupForm(image: string, textOf: (variable: string) => string): boolean {
  const hasAdministrator = textOf("ATTU_ADMIN_USER") !== "" && textOf("ATTU_ADMIN_PASSWORD") !== "";
  return hasDatabase(image) && !hasAdministrator && textOf("ATTU_AUTH_MODE") !== "none";
}

/** Attu 3 has the variables of Attu 2 with a prefix (zilliztech/attu README.md @2.5.12, @3.0). */
function tlsOf(
  { certificate, attuCertificate }: ClusterContext,
  isVersion3: boolean,
): Pick<PlannedComponent, "variables" | "secretFiles"> {
  if (certificate === undefined) return { variables: [], secretFiles: [] };
  const prefix = isVersion3 ? "MILVUS_TLS_" : "";
  const file = (name: string, secret: string, key: string, as = key) => ({
    name,
    secret,
    key,
    path: `/certificates/${as}`,
  });
  const files = [
    // Without a CA, the certificate is self-signed or public. As the only root, a public one would not verify.
    certificate.authority === undefined
      ? file("NODE_EXTRA_CA_CERTS", certificate.secret, "tls.crt", "server.crt")
      : file(`${prefix}ROOT_CERT_PATH`, certificate.authority, "ca.crt"),
    ...(attuCertificate === undefined
      ? []
      : [
          file(`${prefix}CERT_CHAIN_PATH`, attuCertificate, "tls.crt"),
          file(`${prefix}PRIVATE_KEY_PATH`, attuCertificate, "tls.key"),
        ]),
  ];
  return {
    variables: [
      ...(isVersion3 ? [variable("MILVUS_SSL", "true")] : []),
      ...files.map((one) => variable(one.name, one.path)),
    ],
    secretFiles: files.map(({ secret, key, path }) => ({ secret, key, path })),
  };
}

function plan(context: ClusterContext, count: number, sizes: Sizes): Plan {
  const image = sizes.image ?? imageOf(name, context.line.name);
  const isVersion3 = hasDatabase(image);
  const role = accessRole(context);
  const tls = tlsOf(context, isVersion3);
  // Attu 2 has no switch for TLS but the scheme.
  const scheme = context.tls === "off" || isVersion3 ? [] : ["https://"];
  const address: Variable["value"] = text(
    ...scheme,
    context.serverName ?? host(role),
    `:${clientPort}`,
  );
  const component = plannedProcess({
    name,
    count,
    image,
    // Attu 3 stores connections and logins in a file. Earlier releases have no persistent data.
    identity: isVersion3 ? "members" : "replicas",
    ...(isVersion3 ? { user: { uid: attuData.uid, gid: 1000 } } : {}),
    // Attu 2.x writes its settings to /app/build at startup, which any user in group root may do (zilliztech/attu
    // Dockerfile @2.5). The folders that 3.x writes to are undocumented.
    confinement: isVersion3
      ? { uid: attuData.uid, gid: 1000, groups: [] }
      : { ...confined(seededFolder("/app/build", 256 * mebibyte)), groups: [0] },
    shell: "bash",
    variables: [variable(isVersion3 ? "MILVUS_ADDRESS" : "MILVUS_URL", address), ...tls.variables],
    secretFiles: tls.secretFiles,
    endpoints: [tcpEndpoint("web", webPort, "http")],
    health: health({ ready: listens, inside: insideCheck, alive: listens }, 30, 10),
    volumes: isVersion3 ? [volume(attuData.folder, sizes, defaultSizes())] : [],
    requirements: sizes.requirements,
    stopSeconds: 10,
    exclusive: isVersion3,
    ...(isVersion3 && { notice: firstVisitor }),
  });
  return {
    ...planOf(component),
    connections: [{ from: name, to: role, endpoint: "client", why: "connects as a client" }],
    startDependencies: [wait(name, role, "ready")],
  };
}

export const attu: Product = {
  ...consoleDefaults,
  name,
  summary: "Attu, the web UI",
  source: "zilliztech/attu README.md, Dockerfile, deploy/attu-k8s-deploy.yaml",
  defaultSizes,
  plan,
  exposable: ["web"],
  console: "web",
};
