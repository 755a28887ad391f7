/** move.sh on Compose. interruptions.test.ts has faults at any request. */

import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { patience } from "../../../generator/runs.ts";
import { milvusc } from "../../../support/command-line.ts";
import { lastLineOf, linesWith, messagesOf } from "../../../support/printed.ts";
import { build, program, up } from "../machine.ts";
import { buildWords, moves } from "../scripts.ts";
import { atStart, inFolder, moveOf, plain, whileCopying } from "./jobs.ts";
import { damagingCopy, faults, machine } from "./machine.ts";

const move = "sh move.sh";
const elsewhere = `cd "$OTHER"; ${move}`;
const isNew = 'cmp compose.yaml "$BUILT/compose.yaml"';
const simple = await moveOf(plain, inFolder);

test.each(["more members", "another name"])(
  "%s: the pasted commands keep the rows, and can run twice",
  async (name) => {
    const moved = await moveOf(...moves[name]);
    const one = machine(moved);
    const output = one.succeed(`rm move.sh; ${moved.pasted}`);
    expect(output).toContain("3 of 4");
    expect(messagesOf(output.slice(output.indexOf("4 of 4")))).toMatchSnapshot();
    expect(messagesOf(one.succeed(moved.pasted)).split("\n").slice(-2)).toMatchSnapshot();
    expect(one.succeed(`${up} && ${isNew} && echo compose.*`)).toBe(
      "compose.old.yaml compose.yaml\n",
    );
    expect(one.list("markers")).toEqual([]);
  },
);

test(
  "`check` prints the size and the downtime, stops nothing, and leaves nothing",
  patience,
  async () => {
    const one = machine(
      await moveOf(plain, program("target compose { data-check-script file }", "b")),
    );
    const state = () => one.succeed('ls -A . "$VOLUMES" "$MARKERS"; cat "$SERVICES"/*');
    const before = state();
    expect(one.succeed(`${move} check`)).toMatch(/\b1 MiB\b.*\b3 files.*\n.*: \d+:\d\d/);
    expect(state()).toBe(before);
  },
);

test("the pasted commands do not run the script of other files if the build fails", () => {
  const stale = `rm "$SCRIPTS/move.sh"; echo 'echo RAN # milvusc:script' >move.sh`;
  expect(machine(simple).run(`${stale}; ${simple.pasted}`)).toEqual({
    status: 1,
    output: expect.not.stringContaining("RAN"),
  });
});

const room = (kib) => `export IN_HELPER='df() { echo ${kib} 0 0; }'`;

test.each([
  ["the new folder has files", 'mkdir "$VOLUMES/new"; echo mine >"$VOLUMES/new/file"'],
  ["both locations are one folder", 'ln -s a_etcd "$VOLUMES/new"'],
  ["the old locations are empty", 'rm "$VOLUMES"/a_*/rows'],
  ["the build fails", 'rm -r "$BUILT"'],
  ["the program has changed", 'cp compose.yaml "$BUILT"'],
  ["compose.yaml is of another edit", "sed -i 's/:hash /&0/' compose.yaml"],
  ["another version runs", `sed -i s/2.5.27/2.5.1/ "$SERVICES/a.standalone"`],
  ["etcd runs on other data", `sed -i s/a_etcd/third/ "$SERVICES/a.etcd"`],
  ["another project uses the data", 'cp "$SERVICES/a.etcd" "$SERVICES/z.etcd"'],
  ["an application in the project uses the data", 'cp "$SERVICES/a.etcd" "$SERVICES/a.app"'],
  ["a store has another image", `sed -i s/milvus:v2.5.27/hotfix/ "$SERVICES/a.etcd"`],
  ["compose.yaml was edited", "echo '# by hand' >>compose.yaml"],
  ["a container mounts the new location", 'echo new exited >"$SERVICES/z.etcd"'],
  ["an image is missing", "export MISSING_IMAGE='*'"],
  ["the disk is full", room(0)],
])("nothing stops if %s, also at a second attempt", (_, setup) => {
  const one = machine(simple);
  const { status, output } = one.run(`${setup}; ${move} >/dev/null 2>&1; ${move}`);
  expect(status, output).toBe(1);
  // The progress has times, and the messages of `cp` differ between systems.
  expect(output.replace(/^(?:\[\d+:\d\d\]|cp:).*\n/gm, "")).toMatchSnapshot();
  expect([one.isRunning(), one.list("markers")]).toEqual([true, []]);
  expect(one.read("work/compose.yaml")).toContain("a_etcd");
});

describe("a hotfix with `docker update`", () => {
  const update = `sed -i 's/ 0$/ ${3 * 2 ** 30}/' "$SERVICES/a.standalone"`;

  test("is given up on request, and the second run needs no request", () => {
    const one = machine(simple);
    expect(one.run(`${update}; ${move}`).output).toMatch(/^ {2}standalone: memory .*3072 MiB/m);

    one.run(`OVERWRITE=1 ${move}`, { ON: whileCopying, FAULT: faults.kill });
    one.succeed(`${move} && ${isNew}`);
  });

  test("is no obstacle once the program has it", async () => {
    const fixed = program('standalone { memory 3Gi }; target compose { data etcd "./new" }');
    machine(await moveOf(plain, fixed)).succeed(`${update}; ${move} && ${isNew}`);
  });
});

test("a script knows of an edit in a file that moves to another folder", async () => {
  const [before, after] = moves["files in another folder"];
  const scriptAfter = async (edit) => {
    const { files } = await build(before);
    const edited = { ...files, "a.mvs": after, "a/compose.yaml": edit(files["a/compose.yaml"]) };
    return (await milvusc([...buildWords, "--script", "move.sh"], { files: edited })).files[
      "move.sh"
    ];
  };

  expect(await scriptAfter((text) => text.replaceAll("\n", "\r\n"))).toContain("edited=''");
  expect(await scriptAfter((text) => text.replace("retries: 9", "retries: 8"))).toContain(
    "edited='compose.yaml: ",
  );
});

test("the script looks for the words with which `build --check` refuses an edited file", async () => {
  const { old } = simple;
  const edited = {
    ...old,
    "compose.yaml": old["compose.yaml"].replace("retries: 9", "retries: 8"),
  };
  const [, words, refusal] = /edited=\$\(milvusc (.*) 2>&1 \| grep -F -e '(.*?)'/.exec(
    old["move.sh"],
  );

  expect((await milvusc(words.split(" "), { files: old })).errors).not.toContain(refusal);
  expect((await milvusc(words.split(" "), { files: edited })).errors).toContain(refusal);
});

test.each([
  'standalone < milvus 3.0.6; attu; monitor { prometheus; grafana }; backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }',
  "distributed < milvus 3.0.6; storage pulsar(3), etcd(3), minio(4); proxy x2; group hot { querynode x2 }",
  "distributed < milvus 2.6.27; storage kafka(3), seaweedfs; cdc",
])("the script names each service of %s", async (text) => {
  const withEtcdIn = (folder) => `cluster a ${text}; target compose { data etcd "${folder}" } >`;
  const { old, errors } = await moveOf(withEtcdIn("./old"), withEtcdIn("./new"));
  expect(old["move.sh"], errors).toBeDefined();
  const [, names] = /own_services='(.*)'/.exec(old["move.sh"]);
  expect(names.split(" ").sort()).toEqual(Object.keys(parse(old["compose.yaml"]).services).sort());
});

test("the script names no service of the override file", async () => {
  const files = { "compose.override.yaml": "services: {attu: {image: zilliz/attu:v2.6}}\n" };
  const { old } = await moveOf(plain, inFolder, { files });
  expect(old["move.sh"]).toContain("own_services='etcd minio standalone data-check'");
  expect(old["move.sh"]).not.toContain("attu");
});

test("copies on one disk must fit together", async () => {
  const one = machine(await moveOf(plain, program("", "b")));
  one.succeed(
    'for store in etcd minio; do head -c 1000000 /dev/urandom >"$VOLUMES/a_$store/file"; done',
  );
  expect(one.run(`${room(1500)}; ${move}`).output).toMatch(/minio.* 3 MiB/);
});

test.each([
  ["is short", ": >rows"],
  ["has another byte", "echo 9 >rows"],
  ["fails", "exit 1"],
])("a copy that %s is not used, and `back` deletes it", (_, damage) => {
  const one = machine(simple);
  const { output } = one.run(`${damagingCopy(damage)}; ${move}`);
  expect(messagesOf(output).split("\n").slice(-4)).toMatchSnapshot();
  expect(output).toMatch(/\n.*sh move.sh\n.*sh move.sh back\n$/);
  one.succeed(`${elsewhere} back`);
  expect([one.isRunning(), one.list("volumes/new"), one.list("markers")]).toEqual([true, [], []]);
});

test("a copy is not used if Milvus has run meanwhile", () => {
  const FAULT = `${up}; docker compose stop`;
  const { status, output } = machine(simple).run(move, { ON: "*rm -f /data/is", FAULT });
  expect(status).toBe(1);
  expect(messagesOf(output).split("\n").slice(-4)).toMatchSnapshot();
});

test("a Milvus that exits at its first start gets a second one", () => {
  expect(machine(simple).run(move, { ON: atStart, FAULT: "exit 1" }).status).toBe(0);
});

describe("two runs", () => {
  test("the second names the job, its step, who runs it and since when", () => {
    const { status, output } = machine(simple).run(move, {
      ON: whileCopying,
      FAULT: `(${move}; ${elsewhere} back)`,
    });
    const refusals = messagesOf(output).match(/^.*\n {2}.*3 of 4.*\n {2}.*USER@HOST.*TIME/gm);
    expect([status, refusals?.length]).toEqual([0, 2]);
    expect(refusals).toMatchSnapshot();
  });

  test("after a lost laptop, the printed command takes the lock over", () => {
    const one = machine(simple);
    one.run(move, { ON: whileCopying, FAULT: faults.kill });
    one.succeed('for marker in "$MARKERS"/*; do echo ann@laptop >"$marker/milvusc.holder"; done');
    const [advice] = /TAKE_OVER=.*/.exec(one.run(elsewhere).output);
    one.succeed(`cd "$OTHER"; ${advice} && ${isNew}`);
  });

  test("a run that loses its lock just before a deletion deletes nothing", () => {
    const one = machine(simple);
    const FAULT = `(eval "$(${move} 2>&1 | grep TAKE_OVER)")`;
    const { output } = one.run(move, { ON: "run*-exec rm -rf*", FAULT });
    const end = messagesOf(output.slice(output.indexOf("4 of 4")));
    expect(end.replace(/^Error response from daemon.*\n/m, "")).toMatchSnapshot();
    one.succeed(up);
  });

  test("an old checkout changes nothing after the move", () => {
    const one = machine(simple);
    one.succeed(move);
    expect(messagesOf(one.run(elsewhere).output)).toMatchSnapshot();
    expect(messagesOf(one.succeed(`${elsewhere} back`))).toMatchSnapshot();
    one.succeed(up);
  });
});

describe("once the copy is complete", () => {
  test("`back` is not offered, and another checkout keeps the rows that Milvus has written to the copy", () => {
    const one = machine(simple);
    expect(
      one.run(move, { ON: atStart, FAULT: `${up}; ${faults["Ctrl-C"]}` }).output,
    ).not.toContain("back");
    one.succeed("docker compose down");
    expect(one.run(`${elsewhere} back`).status).toBe(1);
    one.succeed(`${elsewhere} && ${isNew}`);
  });

  test("it is made again if Milvus has run on the old data", () => {
    const one = machine(simple);
    one.run(move, { ON: "create*4 of 4*", FAULT: "lose=1" });
    expect(one.succeed(`${up}; ${move}`)).toContain("copied again");
  });
});

test("a script from two programs, which lacks the old hash, finishes a rename that was killed", async () => {
  const one = machine(await moveOf(plain, program("", "b")));
  one.run(`sed -i 's/old_hash=.*/old_hash=/' move.sh; ${move}`, {
    ON: atStart,
    FAULT: faults.kill,
  });
  one.succeed(`${move} && cmp compose.old.yaml "$OTHER/compose.yaml"`);
  expect([one.isRunning(), one.list("markers")]).toEqual([true, []]);
});

test("a move that 0.7 began is refused, and its files stay", () => {
  const one = machine(simple);
  one.succeed(
    'docker compose stop; mkdir "$VOLUMES/new"; echo half >"$VOLUMES/new/rows"; echo a_etcd new >compose.next.places',
  );
  expect(one.run(move)).toEqual({ status: 1, output: expect.stringContaining("milvusc 0.18") });
  expect([one.read("volumes/new/rows"), one.list("markers")]).toEqual(["half\n", []]);
  expect(one.read("work/compose.next.places")).toBe("a_etcd new\n");
});

test("data-check.sh is replaced with compose.yaml, and not before", async () => {
  const withFile = (more) => program(`target compose { data-check-script file; ${more} }`);
  const moved = await moveOf(withFile(""), withFile('data all "./new"'));
  const one = machine(moved);
  expect(moved.now["data-check.sh"]).not.toBe(moved.old["data-check.sh"]);
  one.run(move, { ON: "create*4 of 4*", FAULT: "exit 1" });
  expect(one.read("work/data-check.sh")).toBe(moved.old["data-check.sh"]);
  one.succeed(move);
  expect(one.read("work/data-check.sh")).toBe(moved.now["data-check.sh"]);
  const { output } = machine(moved).run(`echo mine >data-check.sh; ${move}; cat data-check.sh`);
  expect(lastLineOf(output)).toBe("mine");
  expect(linesWith(output, "data-check.sh")).toMatchSnapshot();
});

test("with own names, data-check.yaml is replaced with compose.yaml, and kept with the old one", async () => {
  const named = (more) =>
    program(`target compose { data-check-script extends; service-name etcd meta; ${more} }`);
  const moved = await moveOf(named(""), named('data all "./new"'));
  const one = machine(moved);
  one.run(move, { ON: "create*4 of 4*", FAULT: "exit 1" });
  expect(one.read("work/data-check.yaml")).toBe(moved.old["data-check.yaml"]);
  expect(one.succeed(`${move} && echo data-check.*`)).toMatch(
    /\ndata-check.old.yaml data-check.yaml\n$/,
  );
  expect(one.read("work/data-check.yaml")).toBe(moved.now["data-check.yaml"]);
  expect(one.read("work/data-check.old.yaml")).toBe(moved.old["data-check.yaml"]);
});

test("each MinIO is asked with its own login", async () => {
  const login = 'credentials { access-key "operator"; secret-key "test-password-1" }';
  const script = (await moveOf(plain, program(`storage minio(4) { ${login} }`))).old["move.sh"];
  expect(script.match(/ 9000 MINIO_ROOT_USER MINIO_ROOT_PASSWORD/g)).toHaveLength(2);
  expect(script).toContain('reach old "$OLD_URL" "$OLD_USER" "$OLD_PASSWORD"');
  expect(script).not.toMatch(/test-password-1|minioadmin/);
});

test("going back is a move that keeps the newer rows, and deletes the old copy only on request", async () => {
  const grown = program("storage etcd(3)");
  const back = await moveOf(grown, plain);
  const one = machine({ ...(await moveOf(plain, grown)), scripts: back.scripts });
  one.succeed(`${move} && ${up} && cp compose.old.yaml "$BUILT/compose.yaml"`);
  const [deletion] = /docker volume rm a_etcd$/m.exec(one.run(back.pasted).output);
  one.succeed(`${deletion}; ${back.pasted}`);
  expect(one.succeed(`${isNew} && ls | grep -c compose.old`)).toBe("2\n");
});

test("a renamed cluster takes .env along, and other clusters and targets keep their files", async () => {
  const other = program("expose client 19531", "other");
  const options = { targets: ["compose", "helm"], files: { "a/compose/.env": "A=1\n" } };
  const one = machine(
    await moveOf(plain + other, program("", "b") + other, options),
    `cd a/compose; ${up}`,
  );
  one.succeed(`${move} && ${move}`);
  expect(one.succeed("cat b/compose/.env; echo */*/compose* */*/values*")).toBe(
    "A=1\na/compose/compose.old.yaml b/compose/compose.yaml other/compose/compose.yaml a/helm/values.yaml other/helm/values.yaml\n",
  );
});

test("names stay text, and the script runs from any folder, also in bash", async () => {
  const options = { name: "it's $x `y`.mvs", out: 'my "out" $z', script: "it's/$x/move.sh" };
  const one = machine(await moveOf(plain, inFolder, options), `cd my*; ${up}`);
  const { output } = one.run(`cd "it's"; bash '$x'/move.sh`, { ON: whileCopying, FAULT: "exit 1" });
  one.succeed(
    `cd "it's"; ${/To finish it(?:, run)?: (.*)/.exec(output)[1]} && cd ../my* && ${isNew}`,
  );
});

const both = (etcd, minio) => `target compose { data etcd "${etcd}"; data minio "${minio}" }`;
const kafka = (name) => `cluster ${name} distributed < milvus 2.6.27; storage kafka(3) >`;

test.each([
  ["stores swap folders", program(both("/a", "/b")), program(both("/b", "/a")), "two steps"],
  [
    "a folder moves into itself",
    program(both("/a", "/b")),
    program(both("/a/e", "/b")),
    "two steps",
  ],
  ["members keep their names", program("storage etcd(3)"), program("storage etcd(5)"), "two steps"],
  ["MinIO grows in another project", program(""), program("storage minio(4)", "b"), "two steps"],
  [
    "the version changes too",
    program(""),
    program("", "b").replace("2.5.27", "2.6.27"),
    "two steps",
  ],
  ["Kafka gets another identity", kafka("a"), kafka("b"), "cluster-name a"],
  [
    "a store has no disk",
    program("storage etcd { disk off }"),
    program("storage etcd { disk off }, minio(4)"),
    "use a backup",
  ],
  [
    "the bucket changes too",
    program(""),
    program("storage minio(4); config { minio.bucketName other }"),
    "use a backup",
  ],
])("there are no commands to copy if %s", async (_, before, after, advice) => {
  const { pasted, errors } = await moveOf(before, after);
  expect(pasted).toBeUndefined();
  expect(errors).toContain(advice);
});
