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
    sizes: `  // Set the CPU and memory for Milvus:
  // standalone { cpu 2; memory 2Gi..4Gi }`,
  },
  distributed: {
    title: "// Milvus in several processes, small enough for one host.",
    roles: `  // Two query nodes. The other roles have one replica each.
  querynode x2

`,
    sizes: `  // Run two proxies, and set the CPU and memory for each:
  // proxy x2 { cpu 1; memory 1Gi..2Gi }`,
  },
} as const;

/** The operator cannot deploy Attu. */
const webUi = `  // Add Attu, the web UI:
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
    mode === "distributed"
      ? "\n// milvusc check --as production   checks whether this file is ready for production"
      : "";
  return `${title}
// milvusc check                   finds problems in this file
// milvusc apply                   starts the cluster, or updates it after you edit this file
// milvusc doctor                  checks whether the running cluster is healthy
// milvusc build                   only generates ${lines.files}${production}
cluster dev ${mode} <
  // The Milvus version. If you remove this line, updating milvusc may change the version.
  milvus ${stableVersion}${environment === "test" ? "\n  environment test" : ""}

${roles}${lines.storage}

${[...lines.expose, lines.target, ...tuning].join("\n\n")}

  // To use one of the following options, remove the \`//\` before it.
${target === "operator" ? "" : webUi}${lines.authentication}
  // Set any key from milvus.yaml:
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
    storage: `  // Woodpecker is the message queue built into Milvus. etcd stores metadata, and MinIO stores data.
  storage woodpecker, etcd, minio`,
    expose: [
      `  // Applications connect to this port, but only from this host.
  // To allow other hosts, remove \`127.0.0.1:\` and turn on authentication (see below).
  expose client 127.0.0.1:19530`,
    ],
    target: `${paragraph(statements, "  ")}  target compose {
    // The folder for compose.yaml, relative to this file.
    out "${out}"

    // Containers and volumes are named after the project. If you rename it, Milvus will start empty.
    project ${nameWord(project)}

${paragraph(settings, "    ")}    // Before Milvus starts, a script checks that the data in its data stores matches.
    // This line puts that script in data-check.yaml, to keep compose.yaml short.
    data-check-script extends${isQuick ? `\n\n${quickStart}` : ""}
  }`,
    authentication: `  // Turn on authentication, with the root password from the .env file:
  // authorization on { root env MILVUS_ROOT_PASSWORD }`,
  };
}

function kubernetesLines(target: string, project: string): TargetLines {
  const namespace = nameWord(namespaceName(project));
  return {
    files: "deploy/, for Argo CD, Flux or your own commands",
    storage: `  // MinIO stores data and etcd stores metadata, each in a PVC. The message queue runs inside Milvus.
  // The total disk size is shown at the top of the generated files. To resize a disk, use \`minio { disk 10Gi }\`.
  ${target === "operator" ? `storage etcd\n  storage minio ${siloBlock([])}` : "storage etcd, minio"}`,
    expose: [],
    target: `  target ${target} {
    // The folder for the generated files, relative to this file.
    out "deploy"

    // The PVCs are in this namespace. If you change it, Milvus will start empty.
    namespace ${namespace}

    // Only this namespace and \`kubectl port-forward\` can connect.
    // To let your applications connect, list their namespaces:
    // clients namespace my-app

    // Without this line, the PVCs use the default StorageClass.
    // storage-class standard
  }`,
    authentication: `  // Turn on authentication, with the root password from a Secret:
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
