/**
 * Docker with data. Each volume and folder is a folder on the disk, and the tasks of helper containers really run in
 * bash. Each store has a file `rows`, in which a row is the minor version of the Milvus that wrote it.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { parse } from "yaml";
import { Docker } from "../../apply/docker.ts";

const labelOf = ({ Config }, name) => Config.Labels[`com.docker.compose.${name}`];
const locationOf = ({ Name, Source }) => Name ?? Source;
const isStore = (service) => /^(?:etcd|meta|minio|seaweedfs|standalone)(?:-\d+)?$/.test(service);

/** Measuring the disk's speed takes seconds. */
const quickTools = "sync() { :; }; copy_speed() { echo 1000 1000; }";

export class Engine extends Docker {
  /** The folder that has all locations. */
  root = "";
  /** All rows that clients wrote. */
  rows = "";
  /** What a start of Milvus has missed. */
  losses = [];
  /** The stores of which the data check knows. */
  record = "";
  /** Commands that run before each helper's task. */
  inHelper = ":";
  missingImages: RegExp | undefined;
  starts = 0;
  /** So many calls of `up --wait` fail, as when Milvus exits while its earlier sessions are still in etcd. */
  failingStarts = 0;
  snapshot = "";

  pathOf(location, ...parts) {
    return join(this.root, location, ...parts);
  }

  read(location, path = "rows") {
    const file = this.pathOf(location, path);
    return existsSync(file) ? readFileSync(file, "utf8") : undefined;
  }

  write(location, path, text) {
    this.#provide(location);
    mkdirSync(posix.dirname(this.pathOf(location, path)), { recursive: true });
    writeFileSync(this.pathOf(location, path), text);
  }

  /** Adds a container that isn't ours. */
  addOther(name, labels, location = undefined, Status = "running") {
    const Labels = Object.entries(labels).map(([key, value]) => [
      `com.docker.compose.${key}`,
      value,
    ]);
    const Mounts = location ? [{ ...mountOf(`${location}:/data`), RW: true }] : [];
    this.add(name, Object.fromEntries(Labels), { Mounts, State: { Status } });
  }

  run(words, options) {
    const [verb, second] = words;
    const fence = words.find((word) => word.startsWith("--volumes-from="))?.split("=")[1];
    if (fence && !this.containers.some(({ Id }) => Id === fence)) throw "No such container";

    if (verb === "compose" && second !== "version") return this.#compose(words.slice(1), options);
    if (verb === "run") return this.#runHelper(words);
    if (verb === "exec" && words.at(-1).startsWith("printf %s")) return `value of ${words.at(-1)}`;
    if (verb === "pull") throw "manifest unknown";
    if (verb === "image")
      return super.run(
        words.filter((word) => !this.missingImages?.test(word)),
        options,
      );
    if (verb === "volume" && second === "rm") this.#removeData(words.slice(2));
    if (verb === "volume" && second === "ls" && words[3]) {
      const project = words[3].split("=").at(-1);
      return [...this.volumes.keys()].filter((name) => name.startsWith(`${project}_`)).join("\n");
    }
    if (
      verb === "rm" &&
      !words.includes("--force") &&
      !this.containers.some(({ Id }) => Id.startsWith(words.at(-1)))
    )
      throw "No such container";

    const output = super.run(words, options);
    if (verb === "create") {
      const kept = words.flatMap((word) => /^--volume=(.*)/.exec(word)?.[1] ?? []);
      Object.assign(this.containers.at(-1), {
        State: { Status: "created" },
        Mounts: kept.map(mountOf),
      });
    }
    return output;
  }

  #provide(location) {
    if (!location.startsWith("/") && !this.volumes.has(location)) this.volumes.set(location, {});
    mkdirSync(this.pathOf(location), { recursive: true });
  }

  #removeData(volumes) {
    for (const volume of volumes) {
      if (this.containers.some(({ Mounts }) => Mounts?.some(({ Name }) => Name === volume)))
        throw "volume is in use";
      rmSync(this.pathOf(volume), { recursive: true, force: true });
    }
  }

  #runHelper(words) {
    const valuesOf = (option) => words.filter((_, index) => words[index - 1] === option);
    if (words.includes("--entrypoint=sh")) {
      const mirrors = words.at(-1).includes("mc mirror");
      const helpers = this.containers.filter(({ Config }) => Config.Labels["milvusc.helper"]);
      const [old] = this.containers.filter(
        (container) =>
          container.State.Status === "running" &&
          isStore(labelOf(container, "service")) &&
          !helpers.includes(container),
      );
      for (const { Mounts } of mirrors ? helpers : [])
        this.write(locationOf(Mounts[0]), "rows", this.read(locationOf(old.Mounts[0])));
      return "";
    }

    // The last function of file-tasks.sh is `digest`.
    let script = words
      .at(-1)
      .replace(/^digest\(\) \{$/m, () => `${quickTools}; ${this.inHelper}\ndigest() {`);
    for (const [location, path] of valuesOf("-v").map((mount) => mount.split(":"))) {
      this.#provide(location);
      script = script.replaceAll(new RegExp(`${path}\\b`, "g"), this.pathOf(location));
    }
    const variables = Object.fromEntries(valuesOf("-e").map((pair) => pair.split(/=(.*)/s)));
    const env = { PATH: process.env.PATH, ...variables };
    const { status, stdout, stderr } = spawnSync("bash", ["--norc", "-c", script], {
      env,
      encoding: "utf8",
    });
    if (status !== 0) throw (stdout + stderr).replaceAll(`${this.root}/`, "");
    return stdout;
  }

  #compose(all, options) {
    const start = all.findIndex((word) => /^(?:config|up|run|exec|down|stop|logs)$/.test(word));
    const [verb, ...words] = all.slice(start);
    const directory = all[all.indexOf("--project-directory") + 1];
    const cwd = all.includes("--project-directory")
      ? posix.resolve("/work", options.cwd ?? ".", directory)
      : options.cwd;
    this.folder = posix.resolve("/work", cwd ?? ".");
    const [text] = (
      options.input ??
      this.world.read(posix.relative("/work", this.folder), "compose.yaml") ??
      ""
    ).split("\n---\n");
    if (text === "" || text.includes("rollback is unfinished")) throw "no valid configuration file";
    const given = all.find((word) => word.startsWith("--project-name="))?.split("=")[1];
    this.project = given ?? parse(text, { merge: true }).name;

    const { services } = this.load(text, options.variables);
    const names = words.filter((word) => word in services);
    if (words.includes("--format=json")) return JSON.stringify({ name: this.project, services });
    if ((verb === "run" || verb === "exec") && names.length === 0) throw "no such service";
    if (verb === "run") return this.#runService(words, names[0], services[names[0]]);
    if (verb === "exec") {
      this.snapshot = this.read(services[names[0]].volumes[0].split(":")[0]);
      return this.write(services[names[0]].volumes[0].split(":")[0], "copy.db", "");
    }
    if (verb === "down" || verb === "stop") {
      for (const container of this.containers.filter(
        (own) => labelOf(own, "project") === this.project,
      ))
        if (verb === "down") this.remove(container);
        else container.State.Status = "exited";
      return "";
    }
    if (all.includes("--dry-run"))
      return super.run(["compose", ...all], { ...options, input: text });
    if (words.includes("--no-start")) return "";
    if (words.includes("--wait") && this.failingStarts > 0) {
      this.failingStarts -= 1;
      throw "container a-standalone-1 is unhealthy";
    }

    const wasRunning = this.containers.filter(({ State }) => State.Status === "running");
    const output = super.run(["compose", verb, ...words], {
      ...options,
      input: text,
      fault: undefined,
    });
    const started = this.containers.find(
      (container) =>
        labelOf(container, "service") === "standalone" &&
        container.State.Status === "running" &&
        !wasRunning.includes(container),
    );
    if (started) this.#start(started, services);
    return output;
  }

  #runService(words, name, { volumes = [], environment }) {
    const mounts = volumes.map(mountOf);
    for (const mount of mounts) if (mount.RW) this.#provide(locationOf(mount));
    if (words.includes("rm -f /data/is")) this.record = "";
    else if (name === "data-check") this.#checkRecord(environment);
    if (words.includes("etcdutl")) {
      if (this.read(locationOf(mounts[0])) !== undefined) throw "data-dir not empty";
      this.write(locationOf(mounts[0]), "rows", this.snapshot);
    }
    if (!words.includes("-d")) return "";

    const [, key, value] = words.find((word) => word.startsWith("--label=")).split("=");
    this.add(`${name}-run-${this.count}`, { [key]: value }, { Mounts: mounts });
    return `Recreate (data will be lost)?${this.containers.at(-1).Id}\n`;
  }

  #checkRecord({ DATA_CHECK_STORES: stores }) {
    if (this.record !== "" && this.record !== stores) throw "data check: the stores have changed";
  }

  /** Each start looks for all rows, and then writes another one. */
  #start(milvus, services) {
    const { environment } = services["data-check"];
    this.#checkRecord(environment);
    this.record = environment.DATA_CHECK_STORES;
    milvus.State.StartedAt = new Date(
      (this.world.time + ++this.starts / 1000) * 1000,
    ).toISOString();

    const row = /:v\d\.(\d)/.exec(milvus.Config.Image)[1];
    // A rollback gives up the rows of the newer version, and only those.
    const expected = row === "6" ? this.rows : this.rows.replace(/6.*/, "");
    this.rows = expected + row;
    for (const [name, { volumes }] of Object.entries(services).filter(([name]) => isStore(name))) {
      const [location] = volumes[0].split(":");
      const found = this.read(location) ?? "";
      if (found !== expected)
        this.losses.push(`${name} has "${found}" in ${location}, not "${expected}"`);
      this.write(location, "rows", this.rows);
    }
  }
}

function mountOf(text) {
  const [source, Destination, mode] = text.split(":");
  const place = source.startsWith("/")
    ? { Type: "bind", Source: source }
    : { Type: "volume", Name: source };
  return { ...place, Destination, RW: mode !== "ro" };
}
