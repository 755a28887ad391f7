/** Turns the command line of `import` into the files to read and the plan for the reviewer. */

import { pathWord } from "../../base/text/shell.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { version } from "../../index.ts";
import { loadPlatform } from "../../operate/platforms/index.ts";
import { outValue, realFolder } from "../../review/guard/destinations.ts";
import type { ImportPlan } from "../../review/import/plan.ts";
import { repeatOptions } from "../../review/importers/compose/again.ts";
import { startedTogether } from "../../review/repository/deployments/variants.ts";
import { folderWith } from "../../review/repository/files/folders.ts";
import { contentOf, Sources } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import type { Given } from "../../view/view.ts";
import { type Call, UsageError } from "../command.ts";
import { report } from "../compiler.ts";
import { givenOf } from "../given.ts";
import { hidesCommands, scriptAdvice } from "../script.ts";
import { openCheckout } from "./checkout.ts";

export interface ImportRequest {
  readonly files: readonly SourceFile[];
  /** The absolute folder of the first file. */
  readonly folder: string;
  readonly plan: ImportPlan;
}

/** Prints why if a file cannot be opened. `program` is the absolute path that the program gets. */
export async function readRequest(call: Call, program: string): Promise<ImportRequest | undefined> {
  const { host, operands } = call;
  const { paths } = host;
  const cwd = host.realPath(host.cwd) ?? host.cwd;
  const [root, out, script] = ["root", "out", "script"].map((name) => call.value(name));

  const sources = new Sources(host, root);
  const {
    files,
    unnamed,
    hasAlternative = false,
  } = await startedTogether(host, sources, sources.open(operands));
  const [main] = files;
  if (main === undefined || sources.diagnostics.length > 0) {
    await report(host, sources.diagnostics);
    return undefined;
  }

  // Links are not followed: Compose finds relative folders from where the file is named.
  const pathOf = ({ name }: SourceFile): string | undefined =>
    host.kindFollowingLinks(name) === "file" ? paths.resolve(cwd, name) : undefined;
  const folder = paths.dirname(pathOf(main) ?? paths.join(cwd, "-"));
  const given: Given = {
    ...givenOf(call),
    scripts: scriptsOf(call.values("script-sets")),
    external: call.values("external"),
    load: sources.load,
    folderName: pathOf(main) && paths.basename(folder),
  };

  const { loadAbove, foldersIn } = folderWith(host, folder, [], root, {});
  const words = [
    ...operands.map((name) => (name === "-" ? name : pathWord(name))),
    ...repeatOptions(given, { root }, "VALUE"),
    `--out ${pathWord(paths.relative(cwd, program))}`,
  ];
  const plan: ImportPlan = {
    entries: targetEntries,
    loadPlatform,
    toolVersion: version,
    given,
    surroundings: loadAbove && { load: loadAbove, foldersIn, path: folder },
    ownFile: out && paths.basename(out).replace(/\.mvs$/, ".values.yaml"),
    switchBy: call.has("in-place") ? "edit" : script === undefined ? "offer" : "script",
    isBrief: !call.has("verbose"),
    command: `milvusc import ${words.join(" ")}`,
    variants: unnamed,
    hasAlternative,
    scriptAdvice: hidesCommands(call, host.errors)
      ? {
          forward: scriptAdvice(call, "switch.sh"),
          back: `Run: sh ${pathWord(script ?? "switch.sh")} back`,
          copy: scriptAdvice(call, "copy-data.sh").replace(
            "again with",
            call.has("in-place") ? "again without --in-place, and with" : "$&",
          ),
        }
      : undefined,
    async check() {
      const { lint } = await import("../../review/lint/lint.ts");
      const { milvus, chart } = givenOf(call);
      const optionsOf = () => ({ milvus, chart, isValues: chart !== undefined });
      const { load } = sources;
      return lint(files, { optionsOf, load, merge: true, entries: targetEntries, knownCodes: [] });
    },
    paths: {
      folder: paths.relative(cwd, folder) || ".",
      // The shell follows links before it goes up with `..`.
      program: paths.relative(realFolder(host, folder), realFolder(host, program)),
      outFor: (subfolder) => outValue(host, program, paths.join(folder, subfolder)),
      root: root && (paths.relative(folder, paths.resolve(cwd, root)) || "."),
      exists: (name) => host.kindOf(paths.join(folder, name)) !== "nothing",
      read: (name) => contentOf(host, paths.join(folder, name)),
      checkout: await openCheckout(host, folder),
      nameOf: (source) => pathOf(source) && paths.relative(folder, paths.resolve(cwd, source.name)),
    },
  };
  return { files, folder, plan };
}

function scriptsOf(options: readonly string[]): Map<string, Record<string, string>> {
  const scripts = new Map<string, Record<string, string>>();
  for (const option of options) {
    const [, service, name, value = ""] = /^([\w.-]+)(?::([\w.-]+)=(.*))?$/s.exec(option) ?? [];
    // The command that a refusal prints has these words in place of the real ones.
    if (service === undefined || name === "NAME" || value === "VALUE")
      throw new UsageError(
        "--script-sets needs a service, followed by the name and value of the setting that its script sets",
        "Example: --script-sets milvus:minio.bucketName=docs",
      );
    scripts.set(service, { ...scripts.get(service), ...(name && { [name]: value }) });
  }
  return scripts;
}
