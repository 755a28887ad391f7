/** A folder with a program and what `milvusc build --out .` wrote for Compose, used as people use it. */
import { spawn } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { command, commandOrThrow, type Ended, lastOf } from "../support/command.ts";
import { milvusVersion, type Place, smokeWords } from "./smoke.ts";

const milvusc = join(import.meta.dirname, "../../dist/milvusc.js");
const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";

export interface Difference {
  readonly rank: string;
  readonly changes: readonly { code: string; rank: string; object: string }[];
}

/** A standalone with Secrets and logins. `productionValues` is its `.env`. */
export function production(name: string, port: number, more = ""): string {
  return `cluster ${name} standalone <
  milvus ${milvusVersion}
  environment production
  storage rocksmq, etcd, minio { credentials secret "keys" }
  authorization on { root secret "root" }
  expose client 127.0.0.1:${port}
  allow known-vulnerability "a test of each line"
  ${more}
>
`;
}

// The password of root is Milvus' default, because older releases do not read another one.
export const productionValues =
  "KEYS_ACCESSKEY=operator\nKEYS_SECRETKEY=test-password-1\nROOT_PASSWORD=Milvus\n";

/** The commands of a report below each title that starts with "To". */
export const commandsIn = (report: string) =>
  [...report.matchAll(/^To .*:\n((?: {2}.*\n)+)/gm)].map(([, lines]) => lines);

export class Cluster {
  readonly #folder = mkdtempSync(join(tmpdir(), "milvusc-changes-"));
  readonly #project: string;

  constructor(program: string) {
    this.#project = /^cluster (\S+)/.exec(program)?.[1] ?? "";
    mkdirSync(join(this.#folder, "bin"));
    symlinkSync(milvusc, join(this.#folder, "bin/milvusc"));
  }

  /** Runs a script that can call `milvusc`, like the commands that `milvusc` prints. */
  tryShell(script: string): Promise<Ended> {
    const words = ["bash", "-c", `PATH="$PWD/bin:$PATH"\n${script}`];
    return command(words, { timeoutSeconds: 900, cwd: this.#folder });
  }

  async shell(script: string): Promise<string> {
    const ended = await this.tryShell(script);
    if (!ended.isGood) throw new Error(`${script}\n${lastOf(ended, 30)}`);
    return ended.output;
  }

  write(program: string): void {
    writeFileSync(join(this.#folder, "cluster.mvs"), program);
  }

  build(): Promise<Ended> {
    return this.tryShell("milvusc build cluster.mvs --target compose --out .");
  }

  async diff(): Promise<Difference> {
    const output = await this.shell("milvusc diff . cluster.mvs --format json");
    const { differences } = JSON.parse(output) as { differences: [Difference] };
    return differences[0];
  }

  /**
   * Starts the cluster. Before that, the command in `MILVUSC_LIVE_PREPARE` makes the images in the Compose file
   * available.
   */
  async up(): Promise<Ended> {
    await this.shell(`${prepare} compose.yaml`);
    return this.tryShell("docker compose up -d --wait --remove-orphans");
  }

  /** The running containers: one `SERVICE ID` each. */
  async containers(): Promise<readonly string[]> {
    const format = `{{.Label "com.docker.compose.service"}} {{.ID}}`;
    const output = await this.shell(`docker ps --format '${format}' ${ofProject(this.#project)}`);
    return output.trim().split("\n");
  }

  /** The containers of some services with the times at which they started. A restart changes this text. */
  starts(services: string): Promise<string> {
    const ids = `$(docker compose ps -q ${services} | sort)`;
    return this.shell(`docker inspect -f '{{.Id}} {{.State.StartedAt}}' ${ids}`);
  }

  /** Where clients find the cluster that the program describes. */
  get place(): Place {
    const program = readFileSync(join(this.#folder, "cluster.mvs"), "utf8");
    const port = Number(/expose client (?:127\.0\.0\.1:)?(\d+)/.exec(program)?.[1]);
    const hasLogins = program.includes("authorization on");
    const login = hasLogins ? { user: "root", password: "Milvus" } : { user: "", password: "" };
    return { host: "127.0.0.1", port, ...login };
  }

  async restartMilvus(): Promise<void> {
    const roles =
      "docker compose config --services | grep -E '^(standalone|proxy|.*(coord|node))$'";
    await this.shell(
      `docker compose restart --timeout 10 $(${roles}) && docker compose up -d --wait`,
    );
  }

  /** Runs `action`. Returns the longest time in seconds in which a client could not count the rows. */
  async gapDuring(action: () => Promise<void>): Promise<number> {
    const [program = "", ...words] = smokeWords(this.place, ["--watch"]);
    const child = spawn(program, words, { stdio: ["pipe", "pipe", "ignore"] });
    let output = "";
    child.stdout.on("data", (chunk) => {
      output += String(chunk);
    });
    const ended = new Promise((resolve) => child.on("close", resolve));
    await action();
    child.stdin.end();
    await ended;
    return Number(output);
  }

  /** Removes the containers and all volumes, even those that the current file does not name. */
  async remove(): Promise<void> {
    await this.removeRenamed();
    await this.shell(removal(this.#project));
    const left = readdirSync(this.#folder).filter((name) => !["bin", "cluster.mvs"].includes(name));
    if (!(await command(["rm", "-rf", ...left], { cwd: this.#folder })).isGood)
      await this.asRoot(`rm -rf ${left.join(" ")}`);
  }

  /** Runs a script in the folder as root, who owns the data folders. */
  async asRoot(script: string): Promise<void> {
    const options = ["--rm", "--user=0", "--network=none", "--entrypoint=sh", "--workdir=/work"];
    const image = `milvusdb/milvus:v${milvusVersion}`;
    await commandOrThrow(
      ["docker", "run", ...options, `--volume=${this.#folder}:/work`, image, "-ec", script],
      { timeoutSeconds: 300 },
    );
  }

  /** Writes compose.yaml from standard output, so that nothing but the data check stands in the way. */
  async emit(program: string): Promise<void> {
    this.write(program);
    await this.shell("milvusc build cluster.mvs --target compose >new && mv new compose.yaml");
  }

  /** Starts only a MinIO, with its default login. Returns the local address at which other projects reach it. */
  async startBucket(bucket: string, port: number): Promise<string> {
    await this.emit(`cluster ${this.#project} standalone < milvus ${milvusVersion} >`);
    await this.shell(`${prepare} compose.yaml && docker compose up --no-start`);
    const format = "'{{(index .IPAM.Config 0).Gateway}}'";
    const gateway = await this.shell(
      `docker network inspect -f ${format} ${this.#project}_frontend`,
    );
    const address = `${gateway.trim()}:${port}`;
    await this.shell(`set -e
      echo 'services: {minio: {networks: [frontend], ports: ["${address}:9000"]}}' >compose.override.yaml
      docker compose up -d --wait minio
      docker compose exec -e MC_HOST_own=http://minioadmin:minioadmin@localhost:9000 minio mc mb own/${bucket}`);
    return address;
  }

  async start(): Promise<void> {
    const ended = await this.up();
    if (ended.isGood) return;
    const logs = await this.tryShell("docker compose logs --tail 8");
    throw new Error(`${lastOf(ended, 10)}\n${logs.output}`);
  }

  async removeRenamed(): Promise<void> {
    await this.shell(removal(`renamed-${this.#project}`));
  }
}

function removal(project: string): string {
  const those = ofProject(project);
  return `docker ps -aq ${those} | xargs -r docker rm -fv
    docker ps -aq --filter 'name=^${project.replace("renamed-", "(renamed-)?")}-milvusc-' | xargs -r docker rm -fv
    docker network ls -q ${those} | xargs -r docker network rm
    docker volume ls -q ${those} | xargs -r docker volume rm
    docker volume ls -q --filter 'name=^${project}-milvusc-record-' | xargs -r docker volume rm`;
}

function ofProject(name: string): string {
  return `--filter label=com.docker.compose.project=${name}`;
}
