/** The driver of all journeys: a folder in which a user runs commands, and a client of the cluster that they start. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect } from "vitest";
import { shellWord } from "../../src/base/text/shell.ts";
import { lineName } from "../../src/catalog/version.ts";
import { withOracle } from "../oracles/support.ts";
import { command, commandOrThrow, lastOf } from "../support/command.ts";
import { forward, kubeconfig } from "./node.ts";
import { applicationImage, minioImage, ports } from "./programs.ts";
import { milvusVersion } from "./releases.ts";

const milvusc = join(import.meta.dirname, "../../dist/milvusc.js");

/** The rows that `client.py fill` inserts. */
export const firstRows = 2000;

/** The Python that has the pymilvus for this Milvus. */
export function pythonFor(version) {
  const { MILVUSC_CLIENTS: clients, MILVUSC_LIVE_PYTHON: python = "python3" } = process.env;
  const series = lineName(version).replace("3.0", "2.6");
  return clients ? join(clients, `pymilvus-${series}/bin/python`) : python;
}

/** Whether the stand-in for this Milvus has no search engine. It is never guessed: a wrong hit must fail a test. */
export const takesAnyHit = (version) =>
  (process.env.MILVUSC_SKIP ?? "").split(",").includes(`search-${lineName(version)}`);

/**
 * Returns the cluster that the tests of a file or a `describe` share. They run in their order, and none runs after a
 * failure. Whatever has the journey's name is removed before and after them.
 */
export function openJourney(journey, version = milvusVersion) {
  const cluster = new Cluster(journey, version);
  let hasFailed = false;

  beforeAll(() => cluster.remove());
  beforeEach(({ skip, onTestFailed }) => {
    skip(hasFailed, "an earlier step has failed");
    onTestFailed(async () => {
      hasFailed = true;
      await cluster.showState();
    });
  });
  afterAll(async () => {
    if (hasFailed && process.env.MILVUSC_LIVE_KEEP) return;
    await cluster.remove();
    await cluster.asRoot("find . -mindepth 1 -delete", cluster.home);
    rmSync(cluster.home, { recursive: true });
  });

  const reason = "a search must answer, but its hits are not compared";
  if (takesAnyHit(version))
    withOracle(`search-${lineName(version)}`, () => ({ reason }), undefined);
  return cluster;
}

export class Cluster {
  readonly home = mkdtempSync(join(tmpdir(), "milvusc-live-"));
  /** That of the Compose project or the namespace. The names of further ones begin with it. */
  readonly name;
  readonly version;
  /** Where commands run. */
  folder;
  /** On Docker, the port at which clients reach Milvus. */
  port;
  /** On Kubernetes, the Service that they use. */
  service;
  /** Further options of the client, such as a password. */
  login = [];
  /** The rows that Milvus has acknowledged, and so must have. */
  rows = 0;

  constructor(journey, version) {
    this.name = `live-${journey}`;
    this.version = version;
    this.port = ports[journey];
    this.folder = join(this.home, this.name);
    for (const folder of [this.folder, join(this.home, "bin")]) mkdirSync(folder);
    symlinkSync(milvusc, join(this.home, "bin/milvusc"));
  }

  /** Runs a script until a command fails. `k` is kubectl in the namespace. `text` has both streams. */
  async attempt(script) {
    const start = `set -e; export PATH=${this.home}/bin:$PATH KUBECONFIG=${kubeconfig ?? "/dev/null"} NO_COLOR=1
      export HELM_CONFIG_HOME=${this.home}/helm HELM_CACHE_HOME=${this.home}/helm
      name=${this.name}; k() { kubectl --namespace $name "$@"; }`;
    const options = { cwd: this.folder, timeoutSeconds: 900 };
    const ended = await command(["bash", "-c", `${start}\n${script}`], options);

    const text = ended.output + ended.errors;
    const seconds = Math.round(ended.seconds);
    if (process.env.VERBOSE) process.stdout.write(`$ ${script}\n${text}(${seconds} s)\n\n`);
    return { ...ended, text };
  }

  /** Returns the standard output of a script that must succeed. */
  async shell(script) {
    const ended = await this.attempt(script);
    if (!ended.isGood) throw new Error(`${script}\n${lastOf(ended, 60)}`);
    return ended.output;
  }

  /** Returns all that a script prints, which must fail, and leave each container or pod as it is. */
  async refusalOf(script) {
    const before = await this.instances();
    const { isGood, text } = await this.attempt(script);
    expect([isGood, await this.instances()], text).toEqual([false, before]);
    return text;
  }

  apply(options = "") {
    return this.shell(`milvusc apply --yes ${options} 2>&1`);
  }

  /** Sends a signal to a script and all that it has started, once it has printed `pattern`. Returns its output. */
  interrupt(script, pattern, signal = "KILL") {
    this.write("../interrupted.sh", script);
    return this.shell(`set -m; : >../log; sh -e ../interrupted.sh </dev/null >../log 2>&1 & run=$!
      until grep -qE '${pattern}' ../log; do kill -0 $run || { cat ../log; exit 1; }; sleep 0.1; done
      kill -${signal} -- -$run
      while pgrep -r R,S,D -g $run >/dev/null; do sleep 1; done; cat ../log`);
  }

  write(file, text) {
    writeFileSync(join(this.folder, file), text);
  }

  read(file) {
    return readFileSync(join(this.folder, file), "utf8");
  }

  /** Goes on in a new folder that has only these files, as a colleague's clone has. */
  clone(...files) {
    const folder = mkdtempSync(join(this.home, "clone-"));
    for (const file of files)
      cpSync(join(this.folder, file), join(folder, file), { recursive: true });
    this.folder = folder;
  }

  /** Runs a script as root, who owns the data folders. */
  asRoot(script, folder = this.folder) {
    const run = ["docker", "run", "--rm", "--user=0", "--network=none", "--entrypoint=sh"];
    const words = [...run, `--volume=${folder}:/work`, "--workdir=/work"];
    return commandOrThrow([...words, applicationImage, "-ec", script], { timeoutSeconds: 300 });
  }

  async #clientWords(words) {
    const port = this.service ? await forward(this.name, this.service) : this.port;
    const client = [
      pythonFor(this.version),
      "-W",
      "ignore",
      join(import.meta.dirname, "client.py"),
    ];
    const anyHit = takesAnyHit(this.version) ? ["--any-hit"] : [];
    return [...client, String(port), ...this.login, ...anyHit, ...words];
  }

  /** Runs client.py, and returns what it prints. */
  async client(...words) {
    const line = (await this.#clientWords(words)).map(shellWord).join(" ");
    return (await this.shell(`timeout 400 ${line}`)).trim();
  }

  async fill() {
    await this.client("fill");
    this.rows = firstRows;
    expect(await this.client("count")).toBe(String(this.rows));
  }

  /** The collection is still loaded, a search finds an old row, no row is missing, and Milvus takes one more. */
  async expectRows(rows = this.rows) {
    expect(await this.client("count")).toBe(String(rows));
    await this.client("add");
    this.rows = rows + 1;
  }

  /** Runs `action` while a client searches. Returns how many searches have failed. */
  async failedSearchesDuring(action) {
    return (await this.#answersDuring("watch", action)).split("failed").length - 1;
  }

  /** Runs `action` while a client inserts rows. Neither those that Milvus acknowledges nor older ones may be lost. */
  async keepsWritesDuring(action) {
    const answers = await this.#answersDuring("write", action);
    const [, acknowledged, lost] = /(\d+) acknowledged, (\d+) lost/.exec(answers) ?? [];
    // Without a search engine, a query can't look for a key.
    if (!takesAnyHit(this.version)) expect(lost, answers).toBe("0");

    const rows = Number(await this.client("count"));
    expect(rows).toBeGreaterThanOrEqual(this.rows + Number(acknowledged));
    this.rows = rows;
  }

  async #answersDuring(verb, action) {
    const [python, ...words] = await this.#clientWords([verb]);
    const client = spawn(python, words, { stdio: ["pipe", "pipe", "ignore"] });
    const ended = once(client, "close");
    let answers = "";
    client.stdout.on("data", (chunk) => {
      answers += chunk;
    });

    try {
      await expect.poll(() => answers, { timeout: 180_000 }).toContain("ok");
      await action();
      expect(client.exitCode, "the client has ended early").toBeNull();
    } finally {
      client.stdin.end();
      await ended;
    }
    return answers;
  }

  /** A line for each running container or pod whose name matches, which changes when it restarts. */
  async instances(pattern = /./) {
    const listing = this.service
      ? "k get pods --field-selector status.phase=Running --no-headers -o custom-columns=:.metadata.name,:.metadata.uid,:..running.startedAt"
      : "docker ps -q --filter name=^$name | xargs -r docker inspect -f '{{.Name}} {{.Id}} {{.State.StartedAt}}'";
    const lines = (await this.shell(listing)).replace(/ +/g, " ").split("\n");
    return lines.filter((line) => pattern.test(line.split(" ")[0])).sort();
  }

  /** Runs `action`. Returns the names of the containers or pods that it has restarted or replaced. */
  async restartedBy(action) {
    const before = await this.instances();
    await action();
    // A Deployment's old pod can still be stopping when the new one is ready.
    await expect
      .poll(() => this.instances(), { timeout: 90_000, interval: 2000 })
      .toHaveLength(before.length);
    const after = await this.instances();
    return before.filter((line) => !after.includes(line)).map((line) => line.split(" ")[0]);
  }

  /** Starts a MinIO with the bucket `vectors`, and the login `minioadmin`. Returns its address for containers. */
  async startBucket() {
    const address = await this.shell(`docker network create $name-bucket >/dev/null
      gateway=$(docker network inspect -f '{{(index .IPAM.Config 0).Gateway}}' $name-bucket)
      docker run -d --name $name-bucket --network $name-bucket -p $gateway:${this.port}:9000 \\
        --entrypoint minio ${minioImage(this.version)} server /data >/dev/null
      timeout 60 sh -c "until docker exec $name-bucket ${makeBucket}; do sleep 1; done" >/dev/null 2>&1
      echo $gateway:${this.port}`);
    return address.trim();
  }

  async showState() {
    const { text } = await this.attempt(`set +e; echo "The folder is $PWD"
      ${this.service ? "k get pods,pvc; k get events | tail -n 20" : ""}
      for one in $(docker ps -a --filter name=^$name --format '{{.Names}}'); do
        docker ps -a --filter name=^$one$ --format '== {{.Names}}: {{.Status}}'; docker logs --tail 8 $one 2>&1 | cut -c 1-300
        docker logs $one 2>&1 | grep -m 3 -E '^(panic|fatal error):' | cut -c 1-300
      done`);
    process.stderr.write(text);
  }

  /** Removes the containers, networks, volumes and the namespace. */
  async remove() {
    await this.shell(`docker ps -aq --filter name=^$name | xargs -r docker rm -fv
      docker network ls -q --filter name=^$name | xargs -r docker network rm
      docker volume ls -q --filter name=^$name | xargs -r docker volume rm`);
    if (kubeconfig === undefined) return;

    // Without that, Milvus would wait for its whole grace period.
    await this.shell(`[ "$(kubectl get namespace $name --ignore-not-found)" ] || exit 0
      k delete deployments,statefulsets --all --cascade=orphan; k delete replicasets --all --cascade=orphan
      k delete pods --all --grace-period=1; kubectl delete namespace $name
      kubectl delete storageclass $name --ignore-not-found`);
  }
}

/** A command for the image of MinIO. */
export const makeBucket =
  "env MC_HOST_own=http://minioadmin:minioadmin@127.0.0.1:9000 mc mb own/vectors";
