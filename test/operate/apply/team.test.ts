/** Several clones of one repository that work on one cluster: reviewed plans, other people's work, and the history. */
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { createRepository } from "../../support/repository.ts";
import { program, World } from "./world.ts";

const nodeHost = createNodeHost();
const folders: string[] = [];
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

const setting = "config { log.level warn }";
const hotfix = "standalone { memory 6Gi }";

/** A real clone, whose files milvusc sees in memory. Each is on a computer of its own. */
class Clone {
  readonly host = createMemoryHost();
  readonly world: World;
  readonly folder: string;

  constructor(world: World, origin: string, name: string, ...options: string[]) {
    this.world = world;
    this.folder = join(origin, ".git", "clones", name);
    execFileSync("git", ["clone", "--quiet", ...options, `file://${origin}`, this.folder]);
    this.host.runGit = (words) => nodeHost.runGit(["-C", this.folder, ...words], "");
  }

  git(...words: string[]): void {
    const identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
    execFileSync("git", [...identity, ...words, "--quiet"], { cwd: this.folder });
  }

  edit(text: string): void {
    writeFileSync(join(this.folder, "cluster.mvs"), text);
  }

  commit(text: string): void {
    this.edit(text);
    this.git("commit", "--all", "--message=change");
  }

  /** Runs a line such as `milvusc apply --dry-run > plan.json`. */
  async run(line: string) {
    const [command = "", file] = line.split(" > ");
    const [, name = "", ...words] = command.split(" ");
    this.host.writeFile("cluster.mvs", readFileSync(join(this.folder, "cluster.mvs"), "utf8"));
    Object.assign(this.world, { host: this.host, computer: this.folder });
    this.world.pass(60);

    const result = await this.world[name](words);
    if (file) this.host.writeFile(file, result.output);
    return result;
  }

  /** Returns the codes of the refusals, or else the outcome. */
  async apply(options = "--yes"): Promise<string> {
    const { outcome, refusals } = JSON.parse(
      (await this.run(`milvusc apply ${options} --format json`)).output,
    );
    return refusals.map(({ code }) => code).join(" ") || outcome;
  }
}

async function install(target: string) {
  const origin = createRepository();
  folders.push(origin.top);
  origin.write("cluster.mvs", program(target));
  origin.commit();

  const world = new World("");
  const clone = (name: string, ...options: string[]) =>
    new Clone(world, origin.top, name, ...options);
  expect(await clone("first").apply()).toBe("applied");

  const squash = ({ folder }: Clone): void => {
    origin.git("pull", "--quiet", "--squash", "--ff", folder, "HEAD");
    origin.git("commit", "--quiet", "--message=squashed");
  };
  return { world, clone, squash };
}

/** The commands of the manual's workflow: those of the pull request, and the one after the merge. */
function readRecipe() {
  const page = readFileSync(new URL("../../../docs/operate/teams.md", import.meta.url), "utf8");
  const workflows = page.match(/^```yaml\n.*?^```/gms)?.join("") ?? "";
  const lines = workflows.match(/milvusc apply .*/g) ?? [];
  return { review: lines.slice(0, -1), deploy: lines.at(-1) as string };
}

async function reviewAndMerge(target: string) {
  const team = await install(target);
  const { review, deploy } = readRecipe();
  const pullRequest = team.clone("pull-request");
  pullRequest.commit(program(target, setting));
  for (const line of review) expect((await pullRequest.run(line)).exit).toBe(0);

  const colleague = team.clone("colleague");
  team.squash(pullRequest);
  const ci = team.clone("ci");
  ci.host.writeFile("plan.json", pullRequest.host.files()["plan.json"]);
  return { ...team, colleague, ci, deploy };
}

test.each(["compose", "k8s", "helm", "operator"])(
  "on %s, the manual's recipe applies a reviewed plan after a squash merge, and only once",
  async (target) => {
    const { ci, deploy } = await reviewAndMerge(target);
    const { exit, said } = await ci.run(deploy);
    expect(exit, said).toBe(0);

    const { revisions } = JSON.parse((await ci.run("milvusc history --format json")).output);
    expect(revisions).toMatchObject([
      { number: 1, outcome: "succeeded" },
      { number: 2, outcome: "succeeded", summary: expect.stringContaining("log.level") },
    ]);
    expect(await ci.apply("--plan plan.json")).toBe("stale-plan");
  },
);

test.each(["compose", "helm"])(
  "on %s, a colleague's apply in between is refused",
  async (target) => {
    const { colleague, ci, deploy } = await reviewAndMerge(target);
    colleague.commit(program(target, hotfix));
    expect(await colleague.apply()).toBe("applied");

    expect(await ci.run(deploy)).toMatchObject({
      exit: 1,
      changed: [],
      errors: expect.stringMatching(/out of date: revision 2 .*memory/),
    });
    expect(await ci.apply()).toBe("undone-revision");
    expect(await ci.apply("--yes --allow undone-revision")).toBe("applied");
  },
);

test("a plan is stale after a change by hand, with other options, and if a run gets the lock first", async () => {
  const { world, ci } = await reviewAndMerge("k8s");
  expect(await ci.apply("--plan plan.json --dry-run")).toBe("planned");
  expect(await ci.apply("--plan plan.json --context other")).toBe("stale-plan");

  const scale = (replicas: number) =>
    world.kubernetes.patch("statefulset/minio", { spec: { replicas } });
  scale(0);
  expect(await ci.apply("--plan plan.json")).toBe("stale-plan");
  scale(1);

  world.fault = (call) => {
    if (!/^kubectl.* create /.test(call) || call.includes("--dry-run")) return undefined;
    const { data } = world.kubernetes.objects.get("configmap/milvusc-record-shop");
    const record = JSON.parse(data.record);
    data.record = JSON.stringify({ ...record, revisions: [{ ...record.revisions[0], number: 2 }] });
  };
  expect(await ci.apply("--plan plan.json")).toBe("stale-plan");
  expect(world.changed.join()).toContain("milvusc-lock");
});

test.each([
  ["{}", "isn't a plan"],
  ["Cluster shop: nothing will change", "isn't a plan"],
  ['{ "outcome": "refused" }', 'its outcome is "refused"'],
  [undefined, "couldn't read the plan"],
])("--plan rejects %s", async (text, message) => {
  const world = new World(program("k8s"), text ? { "plan.json": text } : {});
  await expect(world.apply(["--plan=plan.json"])).rejects.toThrow(message);
});

test("an uncommitted hotfix stops everyone but its author, also in a shallow clone and after a stop", async () => {
  const { clone } = await install("compose");
  const [author, ci] = [clone("author"), clone("ci", "--depth=1")];
  author.edit(program("compose", hotfix));
  expect(await author.apply()).toBe("applied");

  ci.commit(program("compose", setting));
  expect(await ci.apply()).toBe("undone-revision");
  await ci.run("milvusc stop --yes");
  expect(await ci.apply()).toBe("undone-revision");

  author.edit(program("compose"));
  expect(await author.apply("--dry-run")).toBe("planned");
  expect((await ci.run("milvusc history")).output).toMatch(
    /^REVISION .*\n1 .*install.*\n2 .* [\da-f]{10}\* .*memory.*\n3 .*stop.*\n\n\* with uncommitted/,
  );
});

test("a hotfix from a branch that was squashed stops nothing", async () => {
  const { clone, squash } = await install("k8s");
  const author = clone("author");
  author.commit(program("k8s", hotfix));
  await author.apply();
  squash(author);

  const ci = clone("ci");
  ci.edit(program("k8s", `${hotfix}; ${setting}`));
  expect((await ci.run("milvusc apply --dry-run")).said).not.toContain("checkout");
  ci.edit(program("k8s", "standalone { memory 7Gi }"));
  expect(await ci.run("milvusc apply --dry-run")).toMatchObject({
    exit: 0,
    output: expect.stringContaining("was set by revision 2"),
  });

  // The job after the merge shows that the squashed commit has the hotfix, so a later commit may take it back.
  ci.edit(program("k8s", hotfix));
  expect(await ci.apply()).toBe("unchanged");
  ci.commit(program("k8s"));
  expect(await ci.apply()).toBe("applied");
});

test("without revisions, as after 0.19, a missing commit is enough to refuse", async () => {
  const { world, clone } = await install("k8s");
  const [author, ci] = [clone("author"), clone("ci")];
  author.commit(program("k8s", hotfix));
  await author.apply();

  const { data } = world.kubernetes.objects.get("configmap/milvusc-record-shop");
  data.record = JSON.stringify({ ...JSON.parse(data.record), revisions: undefined });
  expect((await ci.run("milvusc history")).output).toContain("has no history");
  expect(await ci.apply()).toBe("undone-revision");
});
