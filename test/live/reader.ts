/** A reader of the manual, who pastes the blocks of a recipe into a terminal in the folder of a running cluster. */
import { expect } from "vitest";
import { isAtLeast, stableVersion } from "../../src/compiler/catalog/version.ts";
import { type Block, edited, recipe, withVariables } from "../docs/recipes.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, python, smoke, usualQueue, woodpeckerKeySed } from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
/** `apply` starts the files that it writes, so the images must be known before. */
const prepareImages = `milvusc images --target compose | sed 's/^/  image: /' >../images.yaml; ${prepare} ../images.yaml`;
const [counting] = recipe("how-to", "Count the rows");

/** As the manual's script, which pymilvus before 2.5 cannot run. */
const olderCounting = `import time
from pymilvus import Collection, MilvusException, connections, utility
connections.connect(uri="http://127.0.0.1:19530", token="root:YOUR-PASSWORD", timeout=60)
for name in utility.list_collections():
    # As in add-row.py: a flush fails while the sessions of Milvus' last run still live.
    for seconds_left in range(120, -1, -2):
        try:
            Collection(name).flush()
            break
        except MilvusException:
            if seconds_left == 0:
                raise
            time.sleep(2)
    print(name, Collection(name).num_entities)`;

const inserting = `from pymilvus import DataType, MilvusClient

# As long as smoke.py waits for a Milvus that has just started.
client = MilvusClient("http://127.0.0.1:19530", token="root:YOUR-PASSWORD", timeout=60)
if "orders" not in client.list_collections():
    schema = client.create_schema(auto_id=True).add_field("id", DataType.INT64, is_primary=True)
    client.create_collection("orders", schema=schema.add_field("vector", DataType.FLOAT_VECTOR, dim=DIMENSIONS))
client.insert("orders", [{"vector": [1.0] * DIMENSIONS}] * ROWS)`;

export class Reader {
  readonly project: string;
  readonly cluster: Cluster;
  /** What the reader writes in place of the manual's examples. */
  readonly words: Map<string, string>;
  /** The folder of the terminal, below that of `cluster`. */
  folder: string;
  host = "127.0.0.1";
  port: number;
  /** That of root, or "" without logins. */
  password = "";
  /** The rows of the collection `orders`. `smoke` has 500 more, which are also read back if this Milvus can search. */
  orders = 0;

  /** Uses `port` and the two after it. */
  constructor(name: string, port: number) {
    this.project = `recipes-${name}`;
    this.folder = this.project;
    this.port = port;
    this.cluster = new Cluster(`cluster ${this.project}`);
    this.words = new Map([
      ["shop", this.project],
      ["127.0.0.1:19530", `127.0.0.1:${port}`],
      ["127.0.0.1:9091", `127.0.0.1:${port + 1}`],
      ["127.0.0.1:3000", `127.0.0.1:${port + 2}`],
      [`milvus ${stableVersion}`, `milvus ${milvusVersion}`],
      ["storage woodpecker", `storage ${usualQueue}`],
    ]);
  }

  adapted(text: string): string {
    // In one pass, so that no replacement is replaced again.
    const any = [...this.words.keys()].map((one) => one.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
    return text.replace(new RegExp(any.join("|"), "g"), (found) => this.words.get(found));
  }

  #script(commands: string): string {
    const prepared = commands
      .replace(/^ *docker compose up/gm, `${prepare} compose.yaml\n$&`)
      .replace(/^ *milvusc (?:apply|destroy)\b(?!.*--yes)/gm, `${prepareImages}\n$& --yes`);
    return `set -e; mkdir -p ${this.folder}; cd ${this.folder}\n${prepared}`;
  }

  shell(commands: string) {
    return this.cluster.shell(this.#script(commands));
  }

  attempt(commands: string) {
    return this.cluster.tryShell(this.#script(commands));
  }

  write(name: string, text: string) {
    return this.shell(`cat >${name} <<'END'\n${text.trimEnd()}\nEND`);
  }

  /** Returns what the last block printed. A `milvusc build --script` must refuse the change. */
  async follow(...blocks: Block[]): Promise<string> {
    let output = "";
    for (const block of blocks) {
      const text = this.adapted(block.text);
      if (block.lang === "diff")
        await this.write("cluster.mvs", edited(await this.shell("cat cluster.mvs"), text));
      else if (block.lang === "dotenv")
        await this.write(".env", withVariables(await this.shell("touch .env; cat .env"), text));
      else if (block.lang === "mvs") await this.write("cluster.mvs", text);
      else if (block.lang === "yaml") await this.write("compose.override.yaml", text);
      else if (block.lang === "python") output = await this.shell(this.#python(block.text));
      else if (text.includes("build --script"))
        expect((await this.attempt(text)).errors).toContain("No deployment files were written");
      else output = await this.shell(text);
    }
    return output;
  }

  #python(code: string): string {
    const here = code.replace("127.0.0.1:19530", `${this.host}:${this.port}`);
    return `timeout 240 ${python} -W ignore - <<'END'\n${here}\nEND`;
  }

  #asClient(code: string, password: string) {
    const token = password === "" ? "" : `, token="root:${password}"`;
    return this.attempt(this.#python(code.replace(', token="root:YOUR-PASSWORD"', token)));
  }

  /** Writes the program of `milvusc init`. */
  async init(): Promise<void> {
    await this.cluster.remove();
    await this.shell("milvusc init");
    await this.write(
      "cluster.mvs",
      this.adapted(await this.shell(`sed '${woodpeckerKeySed}' cluster.mvs`)),
    );
  }

  /** The situation at the beginning of a recipe. */
  async start(): Promise<void> {
    await this.init();
    await this.shell("milvusc apply");
    await this.fill();
  }

  /** The rows of `orders` are not flushed, so only the queue has them. */
  async fill(): Promise<void> {
    await smoke(this.#place(), "--keep");
    await this.insert();
  }

  tryInsert(rows: number, dimensions = 512) {
    const code = inserting.replaceAll("DIMENSIONS", String(dimensions));
    return this.#asClient(code.replace("ROWS", String(rows)), this.password);
  }

  async insert(rows = 10): Promise<void> {
    const { isGood, errors } = await this.tryInsert(rows);
    expect(isGood, errors).toBe(true);
    this.orders += rows;
  }

  /** Runs the manual's script. */
  tryCount(password = this.password) {
    return this.#asClient(
      isAtLeast(milvusVersion, "2.5.0") ? counting.text : olderCounting,
      password,
    );
  }

  /** All rows are there, and Milvus takes new ones. */
  async hasRows(): Promise<void> {
    await this.insert();
    const { output, errors } = await this.tryCount();
    expect(output.trim().split("\n").sort(), errors).toEqual([
      `orders ${this.orders}`,
      "smoke 500",
    ]);
    await smoke(this.#place(), "--check");
  }

  #place() {
    const { host, port, password } = this;
    return { host, port, password, user: password && "root" };
  }
}
