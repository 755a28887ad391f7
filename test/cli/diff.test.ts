/** `milvusc diff`, and what `build --out` says about the files that it replaces. */

import { describe, expect, test } from "vitest";
import { nameCluster } from "../../src/review/changes/headings.ts";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { linesWith } from "../support/printed.ts";

const before = "cluster a standalone < milvus 2.6.27; storage woodpecker, etcd, minio >\n";
const members = before.replace("etcd", "etcd(3)");
const memory = before.replace("minio", "minio { memory 4Gi }");
const out = ["build", "a.mvs", "--target", "compose", "--out", "."];

const diffJson = async (files: Record<string, string>, ...words: readonly string[]) => {
  const { output } = await milvusc(["diff", "old.mvs", "new.mvs", "--format", "json", ...words], {
    files,
  });
  return JSON.parse(output).differences;
};

describe("diff", () => {
  test("ranks the changes of two programs", async () => {
    const files = { "old.mvs": before, "new.mvs": members };
    const { exit, output } = await milvusc(["diff", "old.mvs", "new.mvs"], { files });
    expect(exit).toBe(0);
    const [{ rank, changes }] = await diffJson(files);
    expect([rank, changes[0].code]).toEqual(["data", "moved-metadata"]);
    expect(output).toContain("  (new.mvs:1:59)");
    expect(output).toContain("milvusc apply new.mvs --cluster a --target compose --out . --move");
  });

  test.each([
    ["compose", "milvus 2.4.24; config { etcd.kvSubPath other }"],
    ["compose", "milvus 2.4.24; config { metastore.type tikv }"],
    // This version has another chart for Pulsar, with other claims.
    ["helm", "milvus 2.5.27"],
  ])("data is at risk on %s with `%s`", async (target, statements) => {
    const cluster = (text: string) => `cluster a distributed < ${text}; storage pulsar(3) >`;
    const files = { "old.mvs": cluster("milvus 2.4.24"), "new.mvs": cluster(statements) };
    expect(await diffJson(files, "--target", target)).toMatchObject([{ target, rank: "data" }]);
  });

  test("is empty for programs that differ only in comments", async () => {
    const files = { "old.mvs": before, "new.mvs": `// more\n${before}` };
    const words = ["diff", "old.mvs", "new.mvs", "--fail-on", "restart"];
    for (const target of ["compose", "k8s", "helm", "operator"])
      expect(await milvusc([...words, "--target", target], { files })).toMatchObject({
        exit: 0,
        output: `${nameCluster({ cluster: "a", target })}: nothing changes\n`,
        errors: "",
      });
  });

  test.each([
    ["outage", 1],
    ["refused", 0],
  ])("--fail-on %s exits with %i for an outage", async (rank, exit) => {
    const files = { "old.mvs": before, "new.mvs": memory };
    const ran = await milvusc(["diff", "old.mvs", "new.mvs", "--fail-on", rank], { files });
    expect(ran.exit).toBe(exit);
  });

  test("--against compares with a commit, and takes imports from there", async () => {
    const child =
      'import "base.mvs"\ncluster b standalone extends a < expose client 127.0.0.1:19531 >\n';
    const files = { "base.mvs": memory, "b.mvs": child };
    const commits = { main: { "base.mvs": before, "b.mvs": child } };
    const words = ["diff", "b.mvs", "--against", "main"];
    const { exit, output } = await milvusc(words, { files, commits });
    expect(exit).toBe(0);
    expect(output).toMatch(/"minio".*2Gi -> 4Gi.*\(base\.mvs:1:.*\nresult: outage\n$/s);
    const unknown = await milvusc(["diff", "b.mvs", "--against", "mian"], { files, commits });
    expect(unknown.exit).toBe(1);
    expect(unknown.errors).toContain('"mian"');
    const without = await milvusc(words, { files });
    expect(without.errors).toMatchSnapshot("without Git");
    const missing = await milvusc(words, { files, commits: { main: {} } });
    expect(missing.exit).toBe(0);
    expect(missing.output).toMatchSnapshot();
  });

  test("compares with a folder of emitted files", async () => {
    const host = createMemoryHost({ files: { "a.mvs": before } });
    await milvuscOn(host, [...out.slice(0, -1), "deploy", "--target", "k8s"]);
    const same = await milvuscOn(host, ["diff", "deploy", "a.mvs"]);
    expect(same.output).toMatchSnapshot();
    host.writeFile("a.mvs", members);
    const { output } = await milvuscOn(host, ["diff", "deploy", "a.mvs"]);
    expect(output.match(/data at risk:?$/gm)).toHaveLength(5);
    expect(output).toMatch(/\nresult: data at risk\n$/);
    expect((await milvuscOn(host, ["diff", ".", "a.mvs"])).exit).toBe(0);
  });

  test("lists new, renamed and removed clusters", async () => {
    const other = before
      .replace("cluster a", "cluster b")
      .replace(" >", "; expose client 127.0.0.1:19531 >");
    const ran = (old: string, now: string, ...words: readonly string[]) =>
      diffJson({ "old.mvs": old, "new.mvs": now }, ...words);
    const added = { cluster: "b", note: "new" };
    expect(await ran(before, before + other)).toMatchObject([{ cluster: "a" }, added]);
    expect(
      (await ran(before + other, before)).map(({ cluster, note }) => [cluster, note]),
    ).toMatchSnapshot();
    expect(await ran(before, other)).toMatchObject([{ cluster: "b", rank: "data" }]);
    expect(await ran(before, before + other, "--cluster", "b")).toMatchObject([added]);
  });

  test("an allowed change does not fail", async () => {
    const allowed = members.replace(" >", '; allow data-left-behind for etcd "copied" >');
    const files = { "old.mvs": before, "new.mvs": allowed };
    const words = ["diff", "old.mvs", "new.mvs", "--fail-on", "data", "--format", "json"];
    const { exit, output } = await milvusc(words, { files });
    expect(exit).toBe(0);
    const [difference] = JSON.parse(output).differences;
    expect(difference.rank).toBe("data");
    expect(difference.changes[0]).toMatchObject({
      code: "moved-metadata",
      allowed: "copied",
      file: "new.mvs",
    });
  });

  test("errors of the new program are reported, and those of the old one name its file", async () => {
    const files = { "old.mvs": before, "new.mvs": "cluster a standalone < milvus 9.9.9 >\n" };
    const wrong = await milvusc(["diff", "old.mvs", "new.mvs"], { files });
    expect(wrong).toMatchObject({ exit: 1, output: "" });
    const old = await milvusc(["diff", "new.mvs", "old.mvs"], { files });
    expect(old.exit).toBe(1);
    expect(linesWith(old.errors, /^milvusc: new\.mvs /)).toMatchSnapshot();
  });
});

describe("build --out", () => {
  test("stops if data would be left behind, also with --force, unless it is allowed", async () => {
    const host = createMemoryHost({ files: { "a.mvs": before } });
    const { files } = await milvuscOn(host, out);
    host.writeFile("a.mvs", members);
    for (const words of [out, [...out, "--force"]]) {
      const stopped = await milvuscOn(host, words);
      expect(stopped.exit).toBe(1);
      expect(stopped.errors).toMatch(/^error\[data-left-behind\]: .*metadata/m);
      expect(stopped.errors).toContain(" --move\n");
      expect(stopped.files["compose.yaml"]).toBe(files["compose.yaml"]);
    }
    host.writeFile("a.mvs", members.replace(" >", '; allow data-left-behind for etcd "copied" >'));
    const allowed = await milvuscOn(host, out);
    expect(allowed.exit).toBe(0);
    expect(allowed.errors).not.toContain("error[");
    expect(allowed.errors).toContain("data-check 'rm -f /data/is /data-check/held'\n");
    const after = await milvuscOn(host, out);
    expect(after.errors).toMatch(/\[unused-allow\].*data-left-behind/);
    expect((await milvuscOn(host, ["check", "a.mvs"])).errors).not.toContain("unused-allow");
  });

  test("a copy of the old file is no earlier build", async () => {
    const host = createMemoryHost({ files: { "a.mvs": before } });
    const { files } = await milvuscOn(host, out);
    host.writeFile("a.mvs", members);
    host.writeFile("compose.old.yaml", files["compose.yaml"] ?? "");
    host.removeFile("compose.yaml");
    expect(await milvuscOn(host, out)).toMatchObject({ exit: 0 });
    expect(await milvuscOn(host, out)).toMatchObject({ exit: 0 });
    const { output } = await milvuscOn(host, ["diff", ".", "a.mvs"]);
    expect(output).toMatchSnapshot();
  });

  test("a second target moves the files, together with the folders beside them", async () => {
    const local = before.replace(" >", '; target compose { data all "./data" } >');
    const host = createMemoryHost({ files: { "a.mvs": local } });
    await milvuscOn(host, out);
    const moved = await milvuscOn(host, [...out, "--target", "k8s"]);
    expect(moved.exit).toBe(1);
    expect(moved.errors).toMatch(/^error\[data-left-behind\]: .*\.\/data\/etcd/m);
    expect(moved.errors).toContain("--script move.sh");
    const named = createMemoryHost({ files: { "a.mvs": before } });
    await milvuscOn(named, out);
    expect((await milvuscOn(named, [...out, "--target", "k8s"])).exit).toBe(0);
    named.writeFile("a.mvs", members);
    const { errors } = await milvuscOn(named, out);
    expect(errors).toContain("data-left-behind");
  });

  test("a renamed cluster is recognized", async () => {
    const host = createMemoryHost({ files: { "a.mvs": before } });
    await milvuscOn(host, out);
    host.writeFile("a.mvs", before.replace("cluster a", "cluster b"));
    const { exit, errors } = await milvuscOn(host, out);
    expect(exit).toBe(1);
    expect(errors).toMatch(/^error\[data-left-behind\]: .*project.*"a".*"b"/m);
    expect(errors).toContain("--cluster b --target compose --out . --move");
  });

  test("a renamed cluster is also recognized beside another one", async () => {
    const other = "cluster z standalone < milvus 2.6.27; expose client 127.0.0.1:19531 >\n";
    const host = createMemoryHost({ files: { "a.mvs": before + other } });
    await milvuscOn(host, out);
    host.writeFile("a.mvs", before.replace("cluster a", "cluster b") + other);
    const commands = "then run: sh move.sh\n";
    expect((await milvuscOn(host, out)).errors).toContain(commands);
    expect((await milvuscOn(host, ["diff", ".", "a.mvs"])).output).toContain(commands);
    const { files } = await milvuscOn(host, [...out, "--script", "move.sh"]);
    expect(files["move.sh"]).toContain("\nmkdir -p b\n");
  });

  test.each([
    ['"../data"', '"../data"', 1],
    ['env DATA "./data"', 'env DATA "./data"', 1],
    ['"./data"', '"../data"', 0],
    ['"/srv/data"', '"/srv/data"', 0],
  ])("from %s to %s one folder further down exits with %i", async (old, now, exit) => {
    const at = (place: string) => before.replace(" >", `; target compose { data all ${place} } >`);
    const host = createMemoryHost({ files: { "a.mvs": at(old) } });
    await milvuscOn(host, out);
    host.writeFile("a.mvs", at(now));
    const ran = await milvuscOn(host, [...out, "--target", "k8s"]);
    expect([ran.exit, ran.errors.includes("data-left-behind")]).toEqual([exit, exit === 1]);
  });

  test("--force into the subfolder of an earlier build still compares", async () => {
    const host = createMemoryHost({ files: { "a.mvs": before } });
    await milvuscOn(host, [...out, "--target", "k8s"]);
    host.writeFile("a.mvs", members);
    const { errors } = await milvuscOn(host, [...out.slice(0, -1), "compose", "--force"]);
    expect(errors).toContain("error[data-left-behind]");
  });

  test("outages are warnings, and restarts are one line", async () => {
    const host = createMemoryHost({ files: { "a.mvs": before } });
    await milvuscOn(host, out);
    const more = `${memory.replace(" >", "; attu; expose attu 127.0.0.1:3000 >")}`;
    host.writeFile("a.mvs", more);
    const { exit, errors } = await milvuscOn(host, out);
    expect(exit).toBe(0);
    expect(errors).toMatch(/^warning\[interrupted-service\]: .*"minio"/m);
    expect(errors).toMatchSnapshot();
  });
});
