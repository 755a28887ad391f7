/** Runs a command line, handles all exceptions and returns the exit code. */
import { wrapText } from "../base/diagnostics/render/wrap.ts";
import { withOneLineNames } from "../base/host/broken-names.ts";
import { confine } from "../base/host/confine.ts";
import { extendHost, GitFailure, type Host, HostError } from "../base/host/host.ts";
import { toolVersion } from "../base/version.ts";
import { NoProgramsError } from "../review/repository/files/sources.ts";
import { parseArguments, unknownName } from "./arguments.ts";
import { reportBug } from "./bug.ts";
import { type Call, type Command, exitCodes, isInHook, UsageError } from "./command.ts";
import { commandGroups, commands } from "./commands/index.ts";
import { hasRequiredVersion } from "./required-version.ts";

export async function run(words: readonly string[], machine: Host): Promise<number> {
  const host = withOneLineNames(withWrapping(machine), words);
  try {
    return await dispatch(words, host);
  } catch (error) {
    if (error instanceof UsageError) {
      const help = error.help === undefined ? "" : `\n${error.help}`;
      host.writeError(`milvusc: ${error.message}${help}\n`);
      return exitCodes.usage;
    }
    if (error instanceof HostError) {
      host.writeError(`milvusc: ${error.message}\n`);
      return exitCodes.errors;
    }
    return await reportBug(error, host);
  }
}

/** Returns a host that fits reports to its terminal. */
function withWrapping(host: Host): Host {
  return extendHost(host, {
    writeOutput: (text, kind) =>
      host.writeOutput(kind === "report" ? wrapText(text, host.output) : text, kind),
    writeError: (text, kind = "report") =>
      host.writeError(kind === "report" ? wrapText(text, host.errors) : text),
  });
}

async function dispatch(words: readonly string[], host: Host): Promise<number> {
  const [first, ...rest] = words;
  if (first === undefined || first === "--help" || first === "-h" || first === "help")
    return await help(first, rest, host);
  if (first === "--version") {
    host.writeOutput(`${toolVersion}\n`);
    return exitCodes.success;
  }
  const command = await findCommand(first);
  const call = parseArguments(command, rest, host);
  return call === undefined ? await help("help", [first], host) : await runCommand(command, call);
}

/** An operand that the command cannot use may be the name of a cluster, as in `milvusc apply dev`. */
async function runCommand(command: Command, call: Call): Promise<number> {
  // A hook may run the command in another checkout.
  const run = (asked: Call) => runConfined(command, asked);
  try {
    if (!isInHook(call.host)) return await run(call);
    return await (await import("./hooks/range.ts")).runAsHook({ ...command, run }, call);
  } catch (error) {
    const operand = call.operands.at(-1);
    const takesCluster =
      command.options.some(({ name }) => name === "cluster") && !call.has("cluster");
    if (!(error instanceof UsageError) || operand === undefined || !takesCluster) throw error;

    // The output folder may have the name of its cluster.
    const isUnusable = call.host.kindOf(operand) === "nothing" || error instanceof NoProgramsError;
    if (!isUnusable) throw error;
    const { explainClusterOperand } = await import("./selection.ts");
    throw (await explainClusterOperand(command.name, confined(command, call))) ?? error;
  }
}

/** Runs the command in its checkout. If it fails after a tool has failed, the shortened PATH may be the cause. */
async function runConfined(command: Command, asked: Call): Promise<number> {
  const call = confined(command, asked);
  const { tools } = call.host;
  try {
    if (!(await hasRequiredVersion(command.name, call))) return exitCodes.errors;

    const exitCode = await command.run(call);
    if (exitCode !== exitCodes.success) tools?.explainFailures();
    return exitCode;
  } catch (error) {
    if (error instanceof GitFailure) tools?.recordFailure();
    tools?.explainFailures();
    throw error;
  }
}

/** Returns the call with a host that stays in the checkout, and in what the user has named. */
function confined({ name, options }: Command, call: Call): Call {
  const ofOptions = options
    .filter(({ choices }) => choices === "files" || choices === "folders")
    .flatMap((option) => call.values(option.name));
  // In a hook, the files are those of a commit, and nobody has chosen them.
  const named = isInHook(call.host) ? call.values("root") : [...call.operands, ...ofOptions];

  // A commit has no folder above its repository.
  const takesRoot = options.some((option) => option.name === "root") && !call.has("against");
  const isStrict = ["apply", "stop", "destroy"].includes(name);
  return { ...call, host: confine(call.host, { named, takesRoot, isStrict }) };
}

/** Prints help. Running `milvusc` without arguments is a usage error, so the help then goes to standard error. */
async function help(
  word: string | undefined,
  [name]: readonly string[],
  host: Host,
): Promise<number> {
  const { commandHelp, overview } = await import("./help.ts");
  const { columns } = word === undefined ? host.errors : host.output;
  const loadAll = () => Promise.all(Object.values(commands).map((load) => load()));
  const text =
    name === undefined
      ? overview(await loadAll(), commandGroups, columns)
      : commandHelp(await findCommand(name), columns);
  if (word === undefined) host.writeError(text);
  else host.writeOutput(text, "report");
  return word === undefined ? exitCodes.usage : exitCodes.success;
}

/** What other tools call these commands. By its spelling, `compile` would lead to `compare`. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  build: ["compile", "generate", "render", "template"],
  check: ["lint", "validate"],
  apply: ["deploy", "install", "up", "start", "run"],
  fmt: ["format"],
  init: ["create", "new"],
  status: ["ps"],
  destroy: ["delete", "remove", "rm", "uninstall"],
  "--version": ["version"],
};

/** Commands that people know from other tools, and how to do the same here. */
const pointers: Readonly<Record<string, string>> = {
  down: "To stop the cluster and keep its data, run `milvusc stop`. To remove it, run `milvusc destroy`.",
  plan: "To see what would change in the running cluster, run `milvusc apply --dry-run`.",
  restart:
    "`milvusc apply` restarts whatever a change affects. To force a restart, see `milvusc explain stopping`.",
  backup:
    "Backups are set up in the cluster file. To make one, see `milvusc explain backups`. To restore one, see " +
    "`milvusc explain restore`.",
};

async function findCommand(name: string): Promise<Command> {
  if (Object.hasOwn(commands, name)) return await commands[name as keyof typeof commands]();
  if (name.startsWith("-"))
    throw new UsageError(
      `unknown option ${name}`,
      /^-[vV]$/.test(name)
        ? "Did you mean --version?"
        : "Run `milvusc --help` for a list of commands.",
    );
  if (Object.hasOwn(pointers, name))
    throw new UsageError(`unknown command "${name}"`, pointers[name]);
  const meant = Object.entries(otherNames).find(([, words]) => words.includes(name))?.[0];
  if (meant !== undefined)
    throw new UsageError(`unknown command "${name}"`, `Did you mean "${meant}"?`);
  throw unknownName("command", name, Object.keys(commands));
}
