/** Chooses how `diff` compares its operands. Each engine is loaded only when it is needed. */
import { baseCommitOf, isOutsideCheckout, withoutOuterLinks } from "../../base/host/git.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { withRefusals } from "../../review/changes/refusal-report.ts";
import { differenceWithoutSecrets } from "../../review/changes/secrets.ts";
import { withUnchecked } from "../../review/changes/unchecked.ts";
import type { Outcome } from "../../review/repository/pipeline.ts";
import { type Call, UsageError } from "../command.ts";
import type { FolderSearch } from "./folders.ts";
import type { OutputRequest } from "./output.ts";

type Engine =
  /** A program against the files in its `out` folders. */
  | { readonly kind: "output"; readonly request: OutputRequest }
  /** Each deployment that a search finds in two folders, or in one folder and a commit. */
  | { readonly kind: "search"; readonly search: FolderSearch }
  /** Two versions of one program or deployment. */
  | { readonly kind: "operands"; readonly old: string; readonly now: string };

export async function outcomeOf(call: Call): Promise<Outcome> {
  const engine = await chooseEngine(call);
  const outcome = await runEngine(call, engine);
  const ranked = await Promise.all(outcome.differences.map(withRefusals));
  const differences = await withHistoryOfAllows(call, engine, ranked);
  // The findings about edited inputs are added after the comparison, and may quote further files.
  const printable = await Promise.all(differences.map(differenceWithoutSecrets));
  return { ...outcome, differences: printable.map(withUnchecked) };
}

/** Two files on the disk have no history. */
async function withHistoryOfAllows(
  { host, operands: [old = ""], value }: Call,
  { kind }: Engine,
  differences: readonly Difference[],
): Promise<readonly Difference[]> {
  const ref = kind === "output" ? "HEAD" : (value("against") ?? /^git:([^:]+):/.exec(old)?.[1]);
  const hasAllow = differences.some(({ changes }) => changes.some(({ allowed }) => allowed));
  if (ref === undefined || !hasAllow) return differences;

  const { withoutRevivedAllows } = await import("../../review/guard/earlier/revived-allows.ts");
  const base = ref === "HEAD" ? ref : (baseCommitOf(host, ref) ?? ref);
  return differences.map((difference) => withoutRevivedAllows(host, difference, base));
}

async function runEngine(call: Call, engine: Engine): Promise<Outcome> {
  switch (engine.kind) {
    case "output":
      return await (await import("./output.ts")).compareWithOutput(engine.request);
    case "search":
      return await (await import("./folders.ts")).compareFolders(call, engine.search);
    case "operands": {
      const { compareOperands } = await import("./operands.ts");
      return await compareOperands(call, engine.old, engine.now, call.value("against"));
    }
  }
}

async function chooseEngine(call: Call): Promise<Engine> {
  const ref = call.value("against");
  const [old = ".", now = old] = call.operands.map((operand) =>
    ref === undefined ? operand : pathInCheckout(call, operand),
  );
  if (ref !== undefined && call.operands.length > 1)
    throw new UsageError(
      "--against accepts only one file or folder",
      "Use `milvusc diff FILE --against REF`.",
    );
  if (ref === undefined && call.operands.length < 2)
    return { kind: "output", request: await (await import("./output.ts")).plainRequest(call) };
  // With --against, a folder may have been deleted.
  const kinds = ref === undefined ? ["directory"] : ["directory", "nothing"];
  const isFolder = (path: string): boolean => kinds.includes(call.host.kindFollowingLinks(path));
  if (isFolder(old) && isFolder(now)) {
    const search = await (await import("./folders.ts")).searchFolders(call, old, now, ref);
    if (search !== "one-deployment") return { kind: "search", search };
  } else if (isFolder(old) && now.endsWith(".mvs")) {
    const request = await (await import("./output.ts")).requestForFolder(call, old, now);
    if (request !== undefined) return { kind: "output", request };
  }
  return { kind: "operands", old, now };
}

/** Returns the path under which Git knows an operand. Under any other path, each deployment would seem new. */
function pathInCheckout({ host }: Call, operand: string): string {
  const { paths, cwd } = host;
  const written = paths.resolve(cwd, operand);
  // Git follows a link to a file, but a search of the commit does not enter a link to a folder.
  const isFolder = host.kindFollowingLinks(operand) === "directory";
  const path = (isFolder ? host.realPath(written) : undefined) ?? withoutOuterLinks(host, operand);
  if (isOutsideCheckout(host, path))
    throw new UsageError(
      `${operand} is outside the Git repository of the current folder`,
      "Run `milvusc diff --against` from inside the repository that contains it.",
    );

  return path === written ? operand : paths.relative(cwd, path) || ".";
}
