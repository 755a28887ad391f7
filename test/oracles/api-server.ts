/** A real API server of Kubernetes: one that is already running, or an installed one that is started on loopback. */
import { type ChildProcess, spawn } from "node:child_process";
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Availability, isThere, lastLines, oracleFolder, run } from "./support.ts";

/** The release of an API server, and how tests find or start it. */
export interface Release {
  readonly oracle: string;
  /** The environment variable with the folder of kube-apiserver and kubectl. etcd comes from the PATH. */
  readonly programs: string;
  /** The environment variable with the path of a kubeconfig, to use a server that is already running. */
  readonly variable: string;
  /** The first of three ports for a server that the tests start. */
  readonly port: number;
}

export const newest: Release = {
  oracle: "kubernetes",
  programs: "MILVUSC_KUBERNETES",
  variable: "MILVUSC_KUBECONFIG",
  port: 16443,
};

/** The oldest supported minor release. */
export const oldest: Release = {
  oracle: "kubernetes-oldest",
  programs: "MILVUSC_KUBERNETES_OLDEST",
  variable: "MILVUSC_KUBECONFIG_OLDEST",
  port: 16453,
};

export interface ApiServer {
  /** Call this in `beforeAll` and not on import: if a filter skips all tests, nothing would stop the server. */
  readonly start: () => void;
  readonly kubectl: (args: readonly string[], input?: string) => ReturnType<typeof run>;
  /** The path of its kubeconfig, once it has started. */
  readonly kubeconfig: () => string;
  readonly stop: () => void;
}

/** Files or folders with the definitions of the Gateway API and of the Prometheus operator, separated by `:`. */
const definitions = process.env.MILVUSC_CRDS?.split(":") ?? [];

export function addDefinitions({ kubectl }: ApiServer): void {
  for (const path of definitions) {
    const applied = kubectl(["apply", "--server-side", "-f", path]);
    if (applied.status !== 0) throw new Error(lastLines(applied));
    kubectl(["wait", "--for=condition=Established", "--timeout=60s", "crd", "--all"]);
  }
}

/** Leaves out the objects of a stream that need definitions, if there are none. */
export function withKnownKinds(stream: string): string {
  const needsDefinition =
    /^apiVersion: (?:gateway\.networking\.k8s\.io|monitoring\.coreos\.com)\//m;
  const documents = stream.split(/^---\n/m);
  return documents
    .filter((one) => definitions.length > 0 || !needsDefinition.test(one))
    .join("---\n");
}

export function findApiServer({ programs, variable, port }: Release): Availability<ApiServer> {
  const given = process.env[variable];
  if (given !== undefined) {
    if (!isThere("kubectl", "version", "--client")) return { reason: "there is no kubectl" };
    const server = connect("kubectl", given, () => undefined);
    const answer = server.kubectl(["get", "--raw", "/readyz"]);
    return answer.status === 0 ? { oracle: server } : { reason: lastLines(answer) };
  }
  const bin = process.env[programs];
  if (bin === undefined) return { reason: `set ${programs} or ${variable}` };
  const missing = [join(bin, "kube-apiserver"), "etcd"].find((one) => !isThere(one));
  return missing === undefined
    ? { oracle: startable(bin, port) }
    : { reason: `there is no ${missing}` };
}

function startable(bin: string, port: number): ApiServer {
  let server: ApiServer | undefined;
  return {
    start: () => {
      server = start(bin, port);
    },
    kubectl: (...question) => (server as ApiServer).kubectl(...question),
    kubeconfig: () => (server as ApiServer).kubeconfig(),
    stop: () => server?.stop(),
  };
}

function connect(kubectl: string, kubeconfig: string, stop: () => void): ApiServer {
  return {
    start: () => undefined,
    kubeconfig: () => kubeconfig,
    kubectl: (args, input) =>
      run(kubectl, ["--kubeconfig", kubeconfig, ...args], {
        timeoutSeconds: 300,
        ...(input === undefined ? {} : { input }),
      }),
    stop,
  };
}

/** Starts the server in a temporary folder, which `stop` removes. */
function start(bin: string, port: number): ApiServer {
  const work = mkdtempSync(join(oracleFolder(), "api-server-"));
  const children: ChildProcess[] = [];
  const stop = () => {
    for (const child of children.reverse()) child.kill("SIGKILL");
    rmSync(work, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  };
  const launch = (name: string, ...args: string[]) =>
    children.push(spawn(name, args, { cwd: work, stdio: "ignore" }));
  const token = randomBytes(16).toString("hex");
  const kubeconfig = writeCredentials(work, token, port);
  const [clients, peers] = [port + 1, port + 2].map((one) => `http://127.0.0.1:${one}`);
  launch(
    "etcd",
    ...["--data-dir", join(work, "etcd"), "--unsafe-no-fsync"],
    ...["--listen-client-urls", `${clients}`, "--advertise-client-urls", `${clients}`],
    ...["--listen-peer-urls", `${peers}`, "--initial-advertise-peer-urls", `${peers}`],
    ...["--initial-cluster", `default=${peers}`],
  );
  launch(
    join(bin, "kube-apiserver"),
    ...[
      `--etcd-servers=${clients}`,
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      "--endpoint-reconciler-type=none",
      `--secure-port=${port}`,
    ],
    ...[`--cert-dir=${join(work, "certs")}`, `--token-auth-file=${join(work, "tokens")}`],
    ...["--authorization-mode=RBAC", "--service-cluster-ip-range=10.96.0.0/16"],
    "--service-account-issuer=https://kubernetes.default.svc",
    ...["key-file", "signing-key-file"].map(
      (flag) => `--service-account-${flag}=${join(work, "key")}`,
    ),
    "--disable-admission-plugins=ServiceAccount",
  );
  const server = connect(join(bin, "kubectl"), kubeconfig, stop);
  for (let attempt = 0; attempt < 120; attempt += 1) {
    if (server.kubectl(["get", "namespace", "default"]).status === 0) return server;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  }
  stop();
  throw new Error(`the API server does not start on port ${port}`);
}

function writeCredentials(work: string, token: string, port: number): string {
  mkdirSync(join(work, "certs"));
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const secret = { mode: 0o600 };
  writeFileSync(join(work, "key"), privateKey.export({ type: "pkcs8", format: "pem" }), secret);
  writeFileSync(join(work, "tokens"), `${token},admin,admin,system:masters\n`, secret);
  const kubeconfig = join(work, "kubeconfig");
  const server = `https://127.0.0.1:${port}`;
  const content = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": "oracle",
    contexts: [{ name: "oracle", context: { cluster: "oracle", user: "admin" } }],
    users: [{ name: "admin", user: { token } }],
    clusters: [{ name: "oracle", cluster: { server, "insecure-skip-tls-verify": true } }],
  };
  writeFileSync(kubeconfig, JSON.stringify(content), secret);
  return kubeconfig;
}
