/** A folder with the production starter, and clients that try its logins. */
import { join } from "node:path";
import { expect } from "vitest";
import { stableVersion } from "../../src/compiler/catalog/version.ts";
import { Applied } from "./applied.ts";
import { milvusVersion, smoke, trySmoke } from "./smoke.ts";

/** The starter for one small computer. Older releases lack the key for port 9091. */
const lowered = [
  "s/cpu [0-9]*; memory [0-9]*Gi/memory 128Mi..3Gi/",
  ...(milvusVersion === stableVersion ? [] : ["/managementMetricsOnly/d"]),
];

export class Secured {
  readonly folder: Applied;
  /** All that `milvusc` has printed. */
  transcript = "";
  #service = "";
  #clientOptions: string[] = [];

  constructor(target: string) {
    this.folder = new Applied(target);
  }

  async init(mode: "standalone" | "distributed", ...edits: string[]): Promise<void> {
    const ownService = mode === "standalone" ? "standalone" : "proxy";
    this.#service = this.folder.target === "helm" ? "prod-milvus" : ownService;
    await this.folder.initWith(`${mode} --as production`, [...lowered, ...edits]);
  }

  async storeCertificate(): Promise<void> {
    const store =
      this.folder.target === "compose"
        ? "mkdir -p secrets/milvus-tls; install -m 644 ../tls.crt ../tls.key secrets/milvus-tls"
        : "kubectl create namespace $namespace; k create secret tls milvus-tls --cert=../tls.crt --key=../tls.key";
    await this.folder.shell(`openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost \\
      -addext subjectAltName=DNS:localhost -keyout ../tls.key -out ../tls.crt; ${store}`);
    this.#clientOptions = [`--certificate=${join(this.folder.home, "tls.crt")}`];
  }

  /** Stores a new password of root, as the manual does. */
  async storePassword(password: string): Promise<void> {
    await this.folder.shell(
      this.folder.target === "compose"
        ? `sed -i "s/^MILVUS_ROOT_PASSWORD=.*/MILVUS_ROOT_PASSWORD='${password}'/" .env`
        : `k create secret generic milvus-root --from-literal=password='${password}' --dry-run=client -o yaml | kubectl apply -f -`,
    );
  }

  async apply(options = ""): Promise<string> {
    const output = await this.folder.shell(`milvusc apply --yes ${options}`);
    this.transcript += output;
    return output;
  }

  /** Runs the command with which `apply` has ended. */
  async readPassword(output: string): Promise<string> {
    const [, reading] = /To read the password:\n(.*)\n$/.exec(output);
    return (await this.folder.shell(reading)).trim();
  }

  async client(password: string, argument: "--keep" | "--check"): Promise<void> {
    await smoke(await this.#placeFor(password), argument, ...this.#clientOptions);
  }

  /** An empty password stands for a client without a login. */
  async expectRejected(...passwords: string[]): Promise<void> {
    for (const password of passwords) {
      const place = await this.#placeFor(password);
      const { isGood, errors } = await trySmoke(place, "--check", ...this.#clientOptions);
      expect(isGood, `root:${password}`).toBe(false);
      expect(errors, `root:${password}`).toMatch(/UNAUTHENTICATED|illegal connection params/);
    }
  }

  /** Asks MinIO for its buckets from inside its container, whose shell expands the login. */
  askStore(login: string) {
    const inside = {
      compose: "docker compose exec -T minio",
      k8s: "k exec minio-0 --",
      helm: "k exec deployment/prod-minio --",
    }[this.folder.target];
    return this.folder.attempt(
      `${inside} sh -c 'MC_HOST_own=http://${login}@127.0.0.1:9000 mc --config-dir /tmp/mc ls own'`,
    );
  }

  /** Looks in the output, in the files of the folder and in what the cluster stores outside its Secrets. */
  async expectHidden(...passwords: string[]): Promise<void> {
    const objects =
      this.folder.target === "compose"
        ? `docker volume inspect $(docker volume ls -q --filter name=${this.folder.name})`
        : "k get all,configmaps,pvc,leases -o yaml";
    const stored = await this.folder.shell(`grep -rh --exclude=.env '' .; ${objects}`);
    for (const password of passwords) expect(this.transcript + stored).not.toContain(password);
  }

  async #placeFor(password: string) {
    const address = await this.folder.addressOf(this.#service);
    return { ...address, user: password && "root", password };
  }
}
