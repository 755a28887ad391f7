/** The comparison reads the files that are really there, and finds the old ones of each new cluster. */
import { describe, expect, test } from "vitest";
import { diff } from "../../../src/index.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { linesWith, warningsIn } from "../lines.ts";
import { built, diffOn, edited, handWritten, standalone as S } from "./support.ts";

const second = (name: string, port = 19531) => S(`expose client 127.0.0.1:${port}`, name);
const adopted = S(
  'storage rocksmq; target compose { project o; data all "./volumes"; data standalone "./volumes/milvus" }',
);
const buildWords = (file: string, target = "compose") => [
  "build",
  file,
  "--target",
  target,
  "--out",
  "o",
];

async function expectRefusal(host, codes: string[], words = buildWords("c.mvs")) {
  const diff = await diffOn(host, "o", ...words.slice(1, 4), ...words.slice(6));
  expect(diff).toMatchObject({ exit: 1, data: codes });
  const ran = await milvuscOn(host, [...words, "--force"]);
  expect(ran).toMatchObject({ exit: 1, files: diff.files });
  expect(ran.errors).toContain("error[data-left-behind]");
  return ran.errors;
}

describe("what is on the disk", () => {
  test("an edit by hand counts", async () => {
    const { host, change } = await built(S());
    change("o/compose.yaml", (text) =>
      text.replace(/^( +)MQ_TYPE/m, "$1MINIO_BUCKETNAME: mine\n$&"),
    );
    expect(await expectRefusal(host, ["moved-objects"])).toContain('bucket from "mine"');
  });

  test.each(["compose", "k8s", "helm", "operator"])(
    "`---` on the first line hides nothing on %s",
    async (target) => {
      const { host, change } = await built(S(), target);
      for (const path of Object.keys(host.files()))
        if (path.endsWith(".yaml")) change(path, (text) => `---\n${text}`);
      expect((await diffOn(host, "o", "c.mvs")).changes).toEqual([]);
      host.writeFile("c.mvs", S("config { minio.bucketName other }"));
      await expectRefusal(host, ["moved-objects"], buildWords("c.mvs", target));
    },
  );

  test("broken YAML is named, and no commands are printed", async () => {
    const { host, change } = await built(S());
    change("o/compose.yaml", (text) => `${text} x: [`);
    const errors = await expectRefusal(host, ["unknown-data"]);
    expect(errors).toContain("error[invalid-yaml]");
    expect(errors).not.toMatch(/project ""|docker /);
  });

  test("a file that cannot be read makes the stores unknown", async () => {
    const { host, change } = await built(S());
    change("o/compose.yaml", (text) =>
      text.replace("\n  standalone:\n", "$&    env_file: more.env\n"),
    );
    expect(await expectRefusal(host, ["unknown-data"])).toContain("more.env");
  });

  test("the override file counts on both sides", async () => {
    const override = "services: { standalone: { environment: { MINIO_BUCKET_NAME: mine } } }";
    const { host } = await built(S(), "compose", { "o/compose.override.yaml": override });
    expect((await diffOn(host, "o", "c.mvs")).differences[0].warnings).toMatchSnapshot();
    host.writeFile("c.mvs", S("config { minio.bucketName mine }"));
    expect(await diffOn(host, "o", "c.mvs")).toMatchObject({
      data: [],
      differences: [{ warnings: [] }],
    });
  });

  test("an override file that moves a volume gets the statement that says the same", async () => {
    const override = "services: { etcd: { volumes: [./mine:/etcd] } }";
    const { host, build } = await built(S(), "compose", { "o/compose.override.yaml": override });
    host.writeFile("c.mvs", S("standalone { memory 8Gi }"));
    const statement = 'target compose { data etcd "./mine" }';
    expect((await build()).errors).toContain(statement);
    host.writeFile("c.mvs", S(statement));
    const { exit, errors } = await build();
    expect([exit, warningsIn(errors)]).toEqual([0, []]);
  });

  test("what an override file leaves open on both sides is a warning, and hides no change", async () => {
    const override = "services: { standalone: { env_file: /etc/milvus.env } }";
    const { host, build } = await built(S(), "compose", { "o/compose.override.yaml": override });
    host.writeFile("c.mvs", S("standalone { memory 8Gi }"));
    const { exit, errors } = await build();
    expect(exit).toBe(0);
    expect(warningsIn(errors)).toMatchSnapshot();
    host.writeFile("c.mvs", S("storage etcd(3)"));
    await expectRefusal(host, ["moved-metadata"]);
  });

  test(".env gives the values of variables", async () => {
    const { host } = await built(S('target compose { data all "./v" }'), "compose", {
      "o/.env": "D=/srv\n",
    });
    host.writeFile("c.mvs", S('target compose { data all env D "./v" }'));
    await expectRefusal(host, ["moved-volume"]);
  });

  test.each([
    ["compose", "compose.yaml"],
    ["helm", "values.yaml"],
  ])("what remains on %s without %s is no earlier build", async (target, main) => {
    const { host, build } = await built(S('storage minio { credentials secret "keys" }'), target);
    host.removeFile(`o/${main}`);
    host.writeFile("c.mvs", S('storage etcd(3), minio { credentials secret "keys" }'));
    expect((await build()).exit).toBe(0);
  });

  test.each(["docker-compose.yml", "docker-compose.yaml", "compose.yml", "compose.yaml"])(
    "a hand-written %s is hidden or replaced only with the same data",
    async (name) => {
      const host = createMemoryHost({
        files: { "c.mvs": S("storage rocksmq"), [`o/${name}`]: handWritten },
      });
      await expectRefusal(host, ["renamed-cluster"]);
      host.writeFile("c.mvs", adopted.replace("data all", 'data etcd "./volume/etcd"; data all'));
      expect(
        linesWith("[data-left-behind]", await expectRefusal(host, ["moved-volume"])),
      ).toMatchSnapshot();
      host.writeFile("c.mvs", adopted);
      expect((await milvuscOn(host, [...buildWords("c.mvs"), "--force"])).exit).toBe(0);
    },
  );

  test("replacing an emptied file is a warning", async () => {
    const { build, change } = await built(S());
    change("o/compose.yaml", () => "");
    expect(warningsIn((await build("--force")).errors)).toMatchSnapshot();
  });

  test("hiding a file without Milvus is refused", async () => {
    const files = { "c.mvs": S(), "o/docker-compose.yml": "services: { app: { image: shop } }" };
    const { exit, errors } = await milvuscOn(createMemoryHost({ files }), buildWords("c.mvs"));
    expect(exit).toBe(1);
    expect(errors).toContain("ignore o/docker-compose.yml");
  });
});

describe("pairs", () => {
  test.each([".env", "compose.override.yaml"])("files do not move away from %s", async (name) => {
    const { host, build } = await built(S(), "compose", { [`o/${name}`]: "# mine\n" });
    host.writeFile("c.mvs", S() + second("b"));
    await expectRefusal(host, ["moved-files"]);
    host.writeFile(`o/a/${name}`, "# mine\n");
    expect((await build()).exit).toBe(0);
  });

  test.each([
    ["moved-volume", '"./v"'],
    ["moved-files", 'env DATA_DIR "/srv/default"'],
  ])("a second cluster is %s with `data all %s`", async (code, place) => {
    const old = S(`target compose { data all ${place} }`);
    expect((await edited(old, old + second("b"))).data).toEqual([code]);
  });

  test.each([
    [1, S() + second("z"), S("", "b") + second("y")],
    [1, S(), S("", "b") + second("c")],
    [1, S() + second("z"), S("", "b")],
    [0, S(), second("c") + S("target compose { project a }", "b")],
    [0, S() + second("z"), S()],
    [0, S() + second("z"), second("y", 19532) + second("z") + S()],
  ])("exit code %i if %s becomes %s", async (exit, old, now) => {
    expect((await edited(old, now)).exit).toBe(exit);
  });

  test("a rename is found with --cluster, and in a renamed file", async () => {
    const { host } = await built(S());
    host.writeFile("c.mvs", S("", "b"));
    await expectRefusal(host, ["renamed-cluster"], [...buildWords("c.mvs"), "--cluster", "b"]);
    host.rename("c.mvs", "d.mvs");
    await expectRefusal(host, ["renamed-cluster"], buildWords("d.mvs"));
    host.writeFile("d.mvs", S("", "b") + second("z"));
    await expectRefusal(host, ["renamed-cluster"], buildWords("d.mvs"));
  });

  test.each([
    ["helm", "operator"],
    ["k8s", "helm"],
  ])("from %s to %s leaves the claims behind", async (old, now) => {
    const { host } = await built(S(`target ${old} { namespace a }`), old);
    host.writeFile("c.mvs", S(`target ${now} { namespace a }`));
    expect((await diffOn(host, "old.mvs", "c.mvs")).data).toEqual(["renamed-cluster"]);
    await expectRefusal(host, ["renamed-cluster"], buildWords("c.mvs", now));
  });

  test("a first or a further `target` block changes no target", async () => {
    const k8s = "target k8s { namespace a }";
    const files = {
      "0.mvs": S(),
      "1.mvs": S(k8s),
      "2.mvs": S(`${k8s}; target helm { namespace a }`),
    };
    const host = createMemoryHost({ files });
    for (const pair of ["0.mvs 1.mvs", "1.mvs 2.mvs", "2.mvs 1.mvs"])
      expect(await diffOn(host, ...pair.split(" "))).toMatchObject({ exit: 0, data: [] });
  });
});

describe("diff with hand-written files", () => {
  const compare = (old: string, now: string, ...more: string[]) =>
    diffOn(
      createMemoryHost({ files: { "old.yml": old, "new.yml": now } }),
      "old.yml",
      "new.yml",
      ...more,
    );
  const typo = handWritten.replace("./volumes/etcd", "./volume/etcd");

  test("points at the line, and a comment accepts one change", async () => {
    const { exit, changes } = await compare(handWritten, typo);
    expect(exit).toBe(1);
    expect(changes[0]).toMatchObject({
      code: "moved-volume",
      file: "new.yml",
      range: { start: { line: 5 } },
    });
    const allow = '# milvusc: allow data-left-behind for etcd "moved"\n';
    expect((await compare(handWritten, allow + typo)).exit).toBe(0);
    expect((await compare(allow + handWritten, allow + typo)).exit).toBe(1);
  });

  test("takes a program on either side", async () => {
    const host = createMemoryHost({
      files: { "c.mvs": adopted, "o/same.yml": handWritten, "o/typo.yml": typo },
    });
    for (const [file, data] of Object.entries({
      "o/same.yml": [],
      "o/typo.yml": ["moved-volume"],
    })) {
      expect(await diffOn(host, file, "c.mvs")).toMatchObject({ data, errors: "" });
      expect(await diffOn(host, "c.mvs", file)).toMatchObject({ data, errors: "" });
    }
  });

  test.each([
    [[], handWritten.replace("  etcd:", "  meta:").replace("etcd:2379", "meta:2379")],
    [["moved-queue"], handWritten.replace("{ ETCD", "{ MQ_TYPE: woodpecker, ETCD")],
  ])("finds %j", async (data, now) => {
    expect(await compare(handWritten, now)).toMatchObject({ data, errors: "" });
  });

  test.each([handWritten.replace(/ {2}standalone:.*/s, ""), "nothing: here"])(
    "says that a file without Milvus wasn't checked: %#",
    async (now) => {
      expect(await compare(handWritten, now)).toMatchObject({
        data: [],
        unchecked: ["unknown-data"],
      });
    },
  );

  test("takes the absolute path of a folder for the same folder", async () => {
    const below = (folder: string) => handWritten.replaceAll("./volumes", `${folder}/volumes`);
    expect((await compare(handWritten, below(createMemoryHost({}).cwd))).data).toEqual([]);
    expect((await compare(handWritten, below("/srv"))).data).toEqual(["moved-volume"]);
  });

  test("finds another device behind a volume", async () => {
    const on = (device: string) =>
      `${handWritten.replace("./volumes/etcd", "db")}volumes: { db: { driver_opts: { o: bind, device: ${device} } } }`;
    expect((await compare(on("/srv/a"), on("/srv/b"))).data).toEqual(["moved-volume"]);
  });

  test("compares Helm values, and takes their release from flags", async () => {
    const values =
      "cluster: { enabled: false }\nimage: { all: { tag: v2.6.27 } }\netcd: { replicaCount: 1 }\n";
    expect((await compare(values, values.replace("Count: 1", "Count: 3"))).data).toEqual([
      "moved-metadata",
    ]);
    const { host, change } = await built(S(), "helm");
    change("o/values.yaml", (text) => text.replace(/^#.*\n/gm, ""));
    expect((await diffOn(host, "o/values.yaml", "c.mvs")).changes[0].help).toContain(
      "--release NAME",
    );
    expect(
      (await diffOn(host, "o/values.yaml", "c.mvs", "--release", "a", "--namespace", "a")).exit,
    ).toBe(0);
  });

  test("an old side that is broken or empty does not make the cluster new", async () => {
    const files = {
      "c.mvs": S(),
      "broken/compose.yaml": `${handWritten} x: [`,
      "empty/notes.txt": "",
    };
    const ran = (old: string) =>
      diffOn(createMemoryHost({ files }), old, "c.mvs", "--target", "compose");
    for (const old of ["broken", "broken/compose.yaml"])
      expect(await ran(old)).toMatchObject({
        exit: 1,
        errors: expect.stringContaining("invalid-yaml"),
      });
    expect((await ran("empty")).exit).toBe(2);
  });

  test("the API gives what the command prints", async () => {
    const [old, now] = [
      { name: "old.yml", text: handWritten },
      { name: "new.yml", text: typo },
    ];
    expect((await diff([old], [now])).differences).toEqual(
      (await compare(handWritten, typo)).differences,
    );
    const child = [{ name: "b.mvs", text: 'import "a.mvs"\ncluster b standalone extends a < >' }];
    const options = {
      oldFiles: { "a.mvs": S() },
      files: { "a.mvs": S("storage etcd(3)") },
      targets: ["helm"],
    };
    expect(await diff(child, child, options)).toMatchObject({
      differences: [{ cluster: "b", target: "helm", rank: "data" }],
      diagnostics: [],
    });
  });

  test("names of files stay text in Markdown", async () => {
    const name = "a|<b>`[x](y).yml";
    const host = createMemoryHost({ files: { "old.yml": handWritten, [name]: typo } });
    const { output } = await milvuscOn(host, ["diff", "old.yml", name, "--format", "markdown"]);
    expect(output).toContain("### a\\|\\<b\\>\\`\\[x\\](y).yml (Compose): ");
    expect(output).not.toContain("<b>");
  });
});
