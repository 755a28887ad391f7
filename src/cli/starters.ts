/**
 * The starter programs of `milvusc init`, which run on a laptop as they are. Begin explanatory comments with a capital
 * letter: that is how a test tells them from commented-out statements.
 */
import { stableVersion } from "../catalog/version.ts";
import { productionStarter } from "./production-starter.ts";

export const starterModes = ["standalone", "distributed"] as const;

type Mode = (typeof starterModes)[number];

/** Where the Compose files go, and the lines that fit them to an application. */
export interface ComposePlace {
  readonly out: string;
  readonly statements: readonly string[];
  /** For `target compose`. */
  readonly settings: readonly string[];
}

const modeLines = {
  standalone: {
    processes: "one process",
    roles: "",
    sizes: "standalone { cpu 2; memory 2Gi..4Gi }",
  },
  distributed: {
    processes: "several processes",
    roles: "  querynode x2\n",
    sizes: "proxy x2 { cpu 1; memory 1Gi..2Gi }",
  },
} as const;

const tuning = `\
  // Starts faster and uses less CPU, but allows only 2 shards per collection.
  tuning small`;

/** Whether the starter is the temporary Milvus of docs/deploy/integration-tests.md. */
export function isForIntegrationTests(mode: Mode, target: string, environment?: string): boolean {
  return mode === "standalone" && target === "compose" && environment === "test";
}

/** `project` is a name that Compose accepts. */
export function starter(
  mode: Mode,
  target: string,
  project: string,
  environment = "development",
  place: ComposePlace = { out: ".", statements: [], settings: [] },
  hasOldEngine = false,
): string {
  if (isForIntegrationTests(mode, target, environment)) return testStarter(project);

  const isCompose = target === "compose";
  const isProduction = environment === "production";
  const block = isCompose
    ? composeBlock(project, place, !isProduction && !hasOldEngine)
    : kubernetesBlock(target, project, isProduction);
  if (isProduction) return productionStarter(mode, target, block);

  const { processes, roles, sizes } = modeLines[mode];
  const expose = "  // Only this host can connect.\n  expose client 127.0.0.1:19530\n\n";
  const options = [
    // The operator cannot deploy Attu.
    ...(target === "operator" ? [] : ["attu; expose attu 127.0.0.1:3000 // A web UI"]),
    `authorization on { root ${isCompose ? "env MILVUS_ROOT_PASSWORD" : "secret milvus-root"} }`,
    sizes,
    "config { quotaAndLimits.dml.enabled true } // Any key of milvus.yaml",
  ];
  return `// Milvus in ${processes}. Run \`milvusc apply\` to start or update it.
cluster dev ${mode} <
  milvus ${stableVersion}${environment === "test" ? "\n  environment test" : ""}
${roles}  ${storageLines(target)}

${tuning}

${isCompose ? expose : ""}${block}

  // To use an option, remove the \`//\` before it:
${options.map((option) => `  // ${option}\n`).join("")}>
`;
}

function storageLines(target: string): string {
  return target === "compose"
    ? "storage woodpecker, etcd, minio // The message queue, metadata and data"
    : "storage etcd, minio // Metadata and data, each in a PVC";
}

function testStarter(project: string): string {
  return `// A temporary Milvus for your tests, in one container.
// To run it in CI, see \`milvusc explain integration-tests\`.
cluster ci standalone <
  milvus ${stableVersion}
  environment test
  storage rocksmq, embedded-etcd, local

${tuning}

  // Docker picks a free port, and only this host can connect.
  expose client 127.0.0.1:0

  target compose { out "ci"; project ${nameWord(`${project}-ci`)} }
>
`;
}

/** Production has no `quick-start`, because its etcd should wait as long as it can for a stalled disk. */
function composeBlock(
  project: string,
  { out, statements, settings }: ComposePlace,
  isQuick: boolean,
): string {
  const lines = [
    `out "${out}" // The folder for compose.yaml`,
    `project ${nameWord(project)} // If you rename it, Milvus will start empty.`,
    ...(isQuick ? ["quick-start on // Needs Docker 25 or later. Remove it for Podman."] : []),
    ...settings,
  ];
  const before = statements.length === 0 ? "" : `${indent(statements, "  ")}\n`;
  return `${before}  target compose {\n${indent(lines, "    ")}  }`;
}

/** In production, where they need a password, the application's clients are let in. */
function kubernetesBlock(target: string, project: string, isProduction: boolean): string {
  const namespace = namespaceName(project);
  const application = namespace === "milvus" ? "my-app" : namespace.replace(/-milvus$/, "");
  const clients = `clients namespace ${nameWord(application)}`;
  const lines = [
    'out "deploy" // The folder for the generated files',
    `namespace ${nameWord(namespace)} // If you change it, Milvus will start empty.`,
    ...(isProduction
      ? [
          "// The namespaces of your applications. They need a password, and no other namespace can connect.",
          `${clients} { to client }`,
        ]
      : ["// To let in applications from other namespaces, list those:", `// ${clients}`]),
    "// storage-class standard // Instead of the default StorageClass",
  ];
  return `  target ${target} {\n${indent(lines, "    ")}  }`;
}

function indent(lines: readonly string[], margin: string): string {
  return lines.map((line) => `${margin}${line}\n`).join("");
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
