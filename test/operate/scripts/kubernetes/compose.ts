/** The Compose project from which a cluster moves to Kubernetes. A service's volume has the text `SERVICE rows`. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { Refusal } from "../../../support/kubernetes/server.ts";
import { Docker } from "../../apply/docker.ts";
import { Neighbours } from "./neighbours.ts";
import { now } from "./program.ts";
import { program, Team } from "./team.ts";

export const onCompose = program().replace("k8s", "compose");

const networks = ["backend", "frontend"].map((key) => ({
  Id: key,
  Name: `a_${key}`,
  Internal: key === "backend",
  Labels: { "com.docker.compose.project": "a", "com.docker.compose.network": key },
}));

class Project extends Docker {
  project = "a";

  constructor() {
    const read = (_, name) => {
      const path = join(this.folder, name);
      return existsSync(path) ? readFileSync(path, "utf8") : undefined;
    };
    super({ read, now, changed: [] });
  }

  get isRunning() {
    return this.named("a-standalone-1")?.State.Status === "running";
  }

  answer(words, cwd) {
    this.folder = cwd.endsWith("deploy") ? cwd : this.folder;
    try {
      return this.#answer(words);
    } catch (error) {
      throw typeof error === "string" ? new Refusal(error) : error;
    }
  }

  #answer(words) {
    const fence = words.find((word) => word.startsWith("--volumes-from="))?.split("=")[1];
    if (fence && !this.containers.some(({ Id }) => Id === fence)) throw "No such container";
    if (words[0] === "run") return this.#runHelper(words);
    if (words[0] === "network")
      return words[1] === "ls" ? networks.map(({ Id }) => Id).join("\n") : JSON.stringify(networks);
    if (words[0] !== "compose") return this.run(words, {});

    if (words.includes("--format=json")) {
      const text = this.world.read("", "compose.yaml");
      if (text === undefined) throw "no configuration file provided: not found";
      const { services } = parse(text, { merge: true });
      return JSON.stringify({ name: this.project, services });
    }
    if (words[1] === "run") return this.#startProbe(words);
    if (words.includes("down") || words[1] === "exec" || words.includes("--no-start")) return "";
    return this.run(words, {});
  }

  #runHelper(words) {
    const service = words[words.indexOf("-v") + 1].replace(/^a_|:.*/g, "");
    const task = words.at(-1).split("\n").at(-1);
    if (task.startsWith("measure")) return "1024 3";
    // The files of a running store are no complete copy.
    const isRunning = this.named(`a-${service}-1`)?.State.Status === "running";
    return `${service} ${isRunning ? "ro" : "rows"}`;
  }

  #startProbe(words) {
    const service = words.at(-1);
    const Destination =
      { etcd: "/etcd", minio: "/data" }[service.replace(/-\d$/, "")] ?? "/var/lib/milvus";
    const Mounts = [{ Type: "volume", Name: `a_${service}`, Destination }];
    this.add(`probe-${this.count}`, { "milvusc.helper": this.project }, { Mounts });
    return this.containers.at(-1).Id;
  }
}

/** Returns a team whose Milvus runs on Compose, and a checkout with move.sh. The namespace has only neighbours. */
export async function beforeAdoption(stores = "etcd, minio") {
  const team = await Team.with(program(), true);
  const { cluster } = team;
  for (const key of cluster.objects.keys()) if (key !== "namespace/a") cluster.objects.delete(key);
  team.neighbours = new Neighbours(cluster);
  cluster.settle();
  team.rows = "";

  const text = program("", stores);
  const folder = await team.move(text, text.replace("k8s", "compose"));
  team.docker = new Project();
  team.docker.answer(["compose", "up"], join(folder, "deploy"));
  return { team, folder };
}
