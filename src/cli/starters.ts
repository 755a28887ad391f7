/**
 * The starter programs of `milvusc init`, which run on a laptop as they are. Begin explanatory comments with a capital
 * letter: that is how a test tells them from commented-out statements.
 */
import { stableVersion } from "../compiler/catalog/version.ts";
import { productionStarter, siloBlock } from "./production-starter.ts";
import {
  fewChannels,
  quickHealthCheck,
  quickProbes,
  quickSearches,
  quickStart,
} from "./starter-tuning.ts";

export const starterModes = ["standalone", "distributed"] as const;

type Mode = (typeof starterModes)[number];

/** The lines of a starter that depend on its target. */
interface TargetLines {
  /** What `build` writes. */
  readonly files: string;
  readonly storage: string;
  readonly expose: readonly string[];
  readonly target: string;
  readonly authentication: string;
}

/** Where the Compose files go, and the lines that fit them to an application. */
export interface ComposePlace {
  readonly out: string;
  readonly statements: readonly string[];
  /** For `target compose`. */
  readonly settings: readonly string[];
}

const modeLines = {
  standalone: {
    title: "// Milvus in one process, with etcd and MinIO.",
    roles: "",
    sizes: `  // CPU and memory of Milvus:
  // standalone { cpu 2; memory 2Gi..4Gi }`,
  },
  distributed: {
    title: "// Milvus in several processes, small enough for one host.",
    roles: `  // Two query nodes. The other roles have one replica each.
  querynode x2

`,
    sizes: `  // Two proxies, and CPU and memory of each:
  // proxy x2 { cpu 1; memory 1Gi..2Gi }`,
  },
} as const;

/** The operator cannot deploy Attu. */
const webUi = `  // The web UI:
  // attu
  // expose attu 127.0.0.1:3000
`;

/** `project` is a name that Compose accepts. */
export function starter(
  mode: Mode,
  target: string,
  project: string,
  environment = "development",
  place: ComposePlace = { out: ".", statements: [], settings: [] },
  hasOldEngine = false,
): string {
  const { title, roles, sizes } = modeLines[mode];
  const isQuick = target === "compose" && environment !== "production" && !hasOldEngine;
  const lines =
    target === "compose" ? composeLines(project, place, isQuick) : kubernetesLines(target, project);
  if (environment === "production") return productionStarter(mode, target, lines.target);

  const healthCheck = target === "compose" ? quickHealthCheck : quickProbes;
  const tuning = [
    ...(environment === "test" ? [] : [fewChannels, quickSearches]),
    ...(isQuick ? [] : [healthCheck]),
  ];
  const production =
    mode === "distributed" ? "\n// milvusc check --as production   checks it for production" : "";
  return `${title}
// milvusc check                   finds problems
// milvusc apply                   starts the cluster, and changes it after each edit of this file
// milvusc doctor                  says whether it works
// milvusc build                   only writes ${lines.files}${production}
cluster dev ${mode} <
  // The Milvus version. Without it, a newer milvusc may use another default.
  milvus ${stableVersion}${environment === "test" ? "\n  environment test" : ""}

${roles}${lines.storage}

${[...lines.expose, lines.target, ...tuning].join("\n\n")}

  // Remove the \`//\` before a statement to use it.
${target === "operator" ? "" : webUi}${lines.authentication}
  // Any key of milvus.yaml:
  // config { quotaAndLimits.dml.enabled true }
${sizes}
>
`;
}

function composeLines(
  project: string,
  { out, statements, settings }: ComposePlace,
  isQuick: boolean,
): TargetLines {
  const paragraph = (lines: readonly string[], indent: string): string =>
    lines.length === 0 ? "" : `${lines.map((line) => indent + line).join("\n")}\n\n`;

  return {
    files: out === "." ? "compose.yaml and data-check.yaml" : `${out}/`,
    storage: `  // Woodpecker is the message queue inside Milvus, etcd stores metadata, MinIO stores data.
  storage woodpecker, etcd, minio`,
    expose: [
      `  // Applications connect to this port.
  // Only this host can connect. To let others in, remove \`127.0.0.1:\` and turn on authentication, below.
  expose client 127.0.0.1:19530`,
    ],
    target: `${paragraph(statements, "  ")}  target compose {
    // The folder for compose.yaml, relative to this file.
    out "${out}"

    // Containers and volumes are named after the project. With another name, Milvus starts empty.
    project ${nameWord(project)}

${paragraph(settings, "    ")}    // A script starts Milvus only if its stores belong together.
    // This line puts it into data-check.yaml, so that compose.yaml stays short.
    data-check-script extends${isQuick ? `\n\n${quickStart}` : ""}
  }`,
    authentication: `  // Authentication, with the password from the file .env:
  // authorization on { root env MILVUS_ROOT_PASSWORD }`,
  };
}

function kubernetesLines(target: string, project: string): TargetLines {
  const namespace = nameWord(namespaceName(project));
  return {
    files: "deploy/, for Argo CD, Flux or your own commands",
    storage: `  // MinIO stores data and etcd metadata, each in a PVC. The message queue runs inside Milvus.
  // The top of the emitted files has the size of all disks. To change one, write \`minio { disk 10Gi }\`.
  ${target === "operator" ? `storage etcd\n  storage minio ${siloBlock([])}` : "storage etcd, minio"}`,
    expose: [],
    target: `  target ${target} {
    // The folder for the emitted files, relative to this file.
    out "deploy"

    // The PVCs are in this namespace. In another one, Milvus starts empty.
    namespace ${namespace}

    // Only this namespace and \`kubectl port-forward\` can connect, or all namespaces if authentication is on.
    // To choose who may connect instead, list the namespaces of your applications:
    // clients namespace my-app

    // Without this line, the PVCs get the default StorageClass.
    // storage-class standard
  }`,
    authentication: `  // Authentication, with the password from a Secret:
  // authorization on { root secret milvus-root }`,
  };
}

/** `shop-milvus` for `shop`, because the application may have the namespace `shop`. At most 63 characters. */
function namespaceName(project: string): string {
  const stem = project.replace(/[-_]+/g, "-").replace(/-?milvus$/, "");
  return `${stem.slice(0, 56)}-milvus`.replace(/--/, "-").replace(/^-/, "");
}

/** Quotes a name that the language would read as something else, such as `2024`, `x2` or `env`. */
function nameWord(name: string): string {
  return /^(?!env$|x\d)[a-z](?:[-_]?[a-z0-9])*$/.test(name) ? name : `"${name}"`;
}
