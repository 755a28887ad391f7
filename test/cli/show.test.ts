/** Commands that show something: explain, graph, completion. */
import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

const program = `cluster base <
  milvus 2.6.27
>

cluster prod distributed extends base <
  querynode x2 { memory 4Gi..8Gi };
  storage pulsar(3), minio(4), etcd(3);
  expose attu 127.0.0.1:3000;
  attu;
  config { quotaAndLimits.dml.enabled true }
>
`;
const files = { "a.mvs": program };
const explain = async (path: string) => await milvusc(["explain", "a.mvs", path], { files });

describe("explain", () => {
  test("lists all codes, each once", async () => {
    const { exit, output } = await milvusc(["explain", "--all"]);
    expect(exit).toBe(0);
    const [list] = output.split("Reasons why apply");
    const codes = [...list.matchAll(/^ {2}([a-z0-9-]+) /gm)].map(([, code]) => code);
    expect(codes).toContain("duplicate-host-port");
    expect(codes).toContain("invalid-body");
    expect(new Set(codes).size).toBe(codes.length);
  });

  test("one code", async () => {
    const { output } = await milvusc(["explain", "invalid-body"]);
    expect(output).toMatchSnapshot();
  });

  test("a written value with its place", async () => {
    expect(await explain("prod.querynode.memory")).toMatchObject({
      exit: 0,
      errors: "",
      output: `prod.querynode.memory = 4Gi..8Gi
  set here:
    ┌─ a.mvs:6:18
  6 │   querynode x2 { memory 4Gi..8Gi };
    │                  ━━━━━━━━━━━━━━━
`,
    });
  });

  test("a value from a parent is shown at the parent", async () => {
    expect((await explain("prod.milvus")).output).toContain("set here:\n    ┌─ a.mvs:2:3");
  });

  test("a default with its source", async () => {
    const { output } = await explain("prod.proxy.memory");
    expect(output).toMatch(/^prod\.proxy\.memory = .+\n {2}default: .+\n/);
  });

  test("configuration keys, written or not", async () => {
    const written = await explain("prod.config.quotaAndLimits.dml.enabled");
    expect(written.output).toMatch(/ = true\n {2}set here:\n/);
    const left = await explain("prod.config.quotaAndLimits.ddl.enabled");
    expect(left.output).toMatchSnapshot();
  });

  test("a short path lists the paths below it", async () => {
    const { output } = await explain("prod.querynode");
    expect(output).toMatch(/^prod\.querynode\.replicas +\S* *= 2 {2}\(written\)$/m);
    expect((await explain("prod")).output).toMatch(/^prod\.mode += distributed/);
    const parts = (await explain("prod.pulsar.memory")).output;
    expect(parts.match(/^prod\.pulsar\S+\.memory += .* {2}\(default\)$/gm)?.length).toBeGreaterThan(
      1,
    );
  });

  test("members are explained by the dependency", async () => {
    expect((await explain("prod.etcd.members")).output).toMatch(/= 3\n {2}set here:\n/);
  });

  test("a value of every kind can be explained", async () => {
    const all = (await explain("prod")).output.trimEnd().split("\n");
    const paths = all.map((line) => line.split(/ +=/)[0] ?? "");
    // One path of each kind is enough: the memory of one role is explained like that of the others.
    const byKind = new Map(paths.map((path) => [path.replace(/^.*\./, ""), path]));
    expect(byKind.size).toBeGreaterThan(20);
    for (const path of byKind.values()) {
      const { exit, output } = await explain(path);
      expect({ path, exit }).toEqual({ path, exit: 0 });
      expect(output).toMatch(/\n {2}(?:set here|not set|default|derived):/);
    }
  });
});

describe("graph", () => {
  const graph = async (...words: string[]) =>
    await milvusc(["graph", "a.mvs", ...words], { files });

  test("as text: size, start order, connections with reasons, published ports", async () => {
    const { exit, output } = await graph();
    expect(exit).toBe(0);
    expect(output).toMatch(
      /^prod: distributed, Milvus 2\.6\.27\n\d+ containers, .* of disk\n\nStart order\n {2}1\. /,
    );
    expect(output).toMatch(/\n {2}querynode\n {4}\S+:\d+ +\S/);
    expect(output).toContain("attu.web: port 3000 on 127.0.0.1\n");
    expect(output.match(/proxy\.client: .*/g)).toMatchSnapshot();
  });

  test("with a target: connections that are allowed but not needed", async () => {
    const compose = await graph("--target", "compose", "--format", "json");
    const [cluster] = JSON.parse(compose.output).clusters;
    expect(cluster.target.name).toBe("compose");
    const needed = new Set(
      cluster.connections.map(({ from, to }: Record<string, string>) => [from, to].sort().join()),
    );
    expect(cluster.target.opensBeyond.length).toBeGreaterThan(0);
    for (const pair of cluster.target.opensBeyond) expect(needed).not.toContain(pair.sort().join());
  });

  test("mermaid and dot: one arrow per group, with ports in the boxes", async () => {
    const mermaid = (await graph("--format", "mermaid", "--target", "compose")).output;
    const box = /subgraph (\w+)\["milvus"\]/.exec(mermaid)?.[1];
    const etcd = /(\w+)\["etcd x3<br\/>2379<br\/>[a-z :]+2380"\]/.exec(mermaid)?.[1];
    expect(mermaid).toContain(`  ${box} --> ${etcd}\n`);
    expect(mermaid.match(new RegExp(`--> ${etcd}\\n`, "g"))).toHaveLength(1);
    expect(mermaid).toMatch(/remark>"compose .*\d+ unneeded /);
    expect(mermaid).not.toContain("-.-");
    const dot = (await graph("--format", "dot", "--target", "k8s")).output;
    expect(dot).toMatch(/ -> "etcd" \[ltail="cluster_milvus"\];/);
    expect(dot).not.toContain("unneeded");
  });

  test("svg: all components, with marks for findings", async () => {
    const [cluster] = JSON.parse((await graph("--format", "json")).output).clusters;
    const { exit, output } = await graph("--format", "svg", "--target", "compose");
    expect(exit).toBe(0);
    expect(output).toMatch(/^<svg .*<\/svg>\n$/s);
    for (const { name } of cluster.vertices) expect(output).toContain(`data-component="${name}"`);
    expect(output).toMatch(/compose [^<]*\d+ unneeded /);
    const text = "cluster a standalone <\n  storage etcd(2)\n>\n";
    const marked = await milvusc(["graph", "a.mvs", "--format", "svg"], {
      files: { "a.mvs": text },
    });
    expect(marked.output).toContain("<title>warning: 2 etcd");
  });

  test("mermaid and dot name every component", async () => {
    const [cluster] = JSON.parse((await graph("--format", "json")).output).clusters;
    const mermaid = (await graph("--format", "mermaid")).output;
    const dot = (await graph("--format", "dot")).output;
    expect(mermaid.startsWith("flowchart LR\n")).toBe(true);
    expect(dot).toMatch(/^digraph milvus \{\n.*\n\}\n$/s);
    for (const { name } of cluster.vertices) {
      expect(mermaid).toContain(`"${name}`);
      expect(dot).toContain(`"${name}" [label=`);
    }
  });
});

describe("completion", () => {
  const shells = [
    ["bash", ["-n"]],
    ["zsh", ["-n"]],
    ["fish", ["--no-execute"]],
  ] as const;

  test.each(shells)("%s", async (shell, syntaxCheck) => {
    const { exit, output } = await milvusc(["completion", shell]);
    expect(exit).toBe(0);
    for (const word of [
      "check",
      "strict",
      "compose",
      "production",
      "duplicate-host-port",
      "mermaid",
    ])
      expect(output).toContain(word);
    const { error, status, stderr } = spawnSync(shell, syntaxCheck, { input: output });
    // The shell may not be installed.
    if (error === undefined)
      expect({ status, stderr: String(stderr) }).toEqual({ status: 0, stderr: "" });
  });

  test("bash completes", async () => {
    const { output } = await milvusc(["completion", "bash"]);
    const ask = (words: string) => {
      const line = `COMP_WORDS=(milvusc ${words}); COMP_CWORD=$((\${#COMP_WORDS[@]}-1))
        _milvusc; echo "\${COMPREPLY[@]}"`;
      const { error, stdout } = spawnSync("bash", ["-c", `${output}\n${line}`], {
        encoding: "utf8",
      });
      return error === undefined ? stdout.trim() : undefined;
    };
    if (ask("") === undefined) return;
    expect(ask("ch")).toBe("check");
    expect(ask("check --fo")).toBe("--format");
    expect(ask("check --format s")).toBe("sarif");
    expect(ask("build a --target c")).toBe("compose");
    expect(ask("explain duplicate-host-p")).toBe("duplicate-host-port");
  });
});
