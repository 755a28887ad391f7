/** `context` in a target block: each printed command names it, and each tool that milvusc starts gets it. */
import { describe, expect, test } from "vitest";
import { program, targets, World } from "../operate/apply/world.ts";
import { milvusc } from "../support/command-line.ts";

const block = 'context "admin@prod"';
const backup = `backup { to s3 "objects.test:443" { bucket "dumps"; credentials secret keys } }`;

const build = (text: string, ...words: string[]) =>
  milvusc(["build", ...words], { files: { "cluster.mvs": text } });

describe.each(targets)("%s", (target) => {
  test("each command in the headers, in the steps and after `Next:` names the context", async () => {
    const { files, errors } = await build(program(target, backup, { mode: "distributed", block }));
    const yaml = Object.keys(files).filter((name) => name.endsWith(".yaml"));
    const headers = yaml.map((name) => files[name].split("\n\n")[0]);

    const printed = [
      errors.split("\nNext:")[1],
      ...headers,
      files[Object.keys(files).find((name) => name.endsWith(".txt"))],
    ].join("\n");
    const starts = printed.match(/\b(?:kubectl|docker|(?<!target )helm) (?!repo)\S+ \S+/g);
    expect(starts.length).toBeGreaterThan(3);
    expect(starts.filter((start) => !start.endsWith("context 'admin@prod'"))).toEqual([]);
  });

  test.each([
    [[], "admin@prod"],
    [["--context", "other"], "other"],
  ])("apply %j uses %s", async (words, context) => {
    const world = new World(program(target, "", { block }));
    world.contexts = [];
    await world.apply(["--dry-run", ...words]);
    const used = world.contexts.filter((text) => !text.startsWith("podman"));
    expect([...new Set(used)]).toEqual([context]);
  });
});

test("Helm inherits the context of `target k8s`, and Compose does not", async () => {
  const text = program("k8s", "", { block });
  expect((await build(text, "--target", "helm")).output).toContain("--kube-context 'admin@prod'");
  expect((await build(text, "--target", "compose")).output).toContain("Start:  docker compose up");
});

test("the scripts for backups use the context", async () => {
  const onDocker = await build(program("compose", 'backup { to "./backups" }', { block }));
  expect(onDocker.files["deploy/backup.sh"]).toContain(":-'admin@prod'}\nexport DOCKER_CONTEXT=");

  const onKubernetes = await build(program("k8s", backup, { block }));
  expect(onKubernetes.files["deploy/restore-backup.sh"]).toContain(":-'admin@prod'}\nkubectl() {");
  expect(onKubernetes.files["deploy/restore-backup.sh"]).not.toContain("current-context");
});

test.each(["", "--all", "$(id)"])("%j is no context", async (name) => {
  const { exit, errors } = await build(program("k8s", "", { block: `context "${name}"` }));
  expect(exit).toBe(1);
  expect(errors.match(/^error.*/gm)).toMatchSnapshot();
});
