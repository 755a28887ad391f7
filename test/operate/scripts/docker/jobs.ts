/** The files and the commands of a move and of an upgrade on Compose, for machine.ts. */
import { milvusc } from "../../../support/command-line.ts";
import { build, program } from "../machine.ts";
import { upgradeScript } from "../upgrade-scripts.ts";

export const plain = program("");
export const inFolder = program('target compose { data etcd "./new" }');

/** The checkouts have move.sh. `pasted` are the commands in the JSON of `diff`. */
export async function moveOf(before, after, options = {}) {
  const { name = "a.mvs", out = ".", targets = ["compose"], script = "move.sh" } = options;
  const { errors, files } = await build(after, {
    ...options,
    files: (await build(before, options)).files,
  });
  const words = ["build", name, ...targets.flatMap((one) => ["--target", one]), "--out", out];
  const { files: old } = await milvusc([...words, "--script", script], { files });
  const { output } = await milvusc(["diff", out, name, "--format", "json"], { files });
  const commands = JSON.parse(output || "{}").differences?.[0]?.procedure?.commands ?? [];
  const built = Object.entries((await build(after, options)).files);
  return {
    old,
    now: Object.fromEntries(built.map(([path, text]) => [path.replace(`${out}/`, ""), text])),
    scripts: { "move.sh": old[script] ?? "" },
    pasted: /^\(set -e$.*?^\)$/ms.exec(commands.join("\n"))?.[0],
    errors,
  };
}

export async function upgradeOf(text = plain) {
  const { files: old } = await build(text);
  const { output } = await milvusc(["upgrade", "a.mvs", "--to", "2.6.27", "--format", "json"], {
    files: old,
  });
  const [, copy, upgrade, clean] = JSON.parse(output).steps;
  const blocks = { copy, cancel: copy.back, upgrade, back: upgrade.back, clean };
  return {
    old: { ...old, "upgrade.sh": await upgradeScript(old, "a.mvs", "--to", "2.6.27") },
    now: (await build(text.replace("2.5.27", "2.6.27"))).files,
    ...Object.fromEntries(
      Object.entries(blocks).map(([name, { commands }]) => [name, commands.join("\n")]),
    ),
  };
}

/** Patterns for `ON`. */
export const whileCopying = "run*copied and compared*";
export const atStart = "compose up -d --wait*";
