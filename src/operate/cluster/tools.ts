/** Runs the user's docker, podman, kubectl and helm. A call that fails throws, so it is never taken for an answer. */
import type * as z from "zod/mini";
import type { Ended, Machine, TextReader } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { shellWord } from "../../base/text/shell.ts";
import { parsed, whyOf } from "./output.ts";

/** A program and its arguments. No shell sees them. */
export type Command = readonly string[];

/** Why `apply` cannot go on. `details` are further lines, such as what a tool has printed. */
export class Failure extends Error {
  readonly details: readonly string[];
  constructor(text: string, details: readonly string[] = []) {
    super(text);
    this.details = details;
  }
}

export class Interruption extends Error {}

export interface Environment {
  readonly machine: Machine;
  readonly user: User;
  /** The lock that the variable TAKE_OVER names. */
  readonly takeOver: string | undefined;
  /** The context of `--context`, or else that of the program. */
  readonly context: string | undefined;
  /** False with `--no-prune`: what has left the program then stays. */
  readonly prunes: boolean;
  /** Set under upgrade.sh and move.sh, which may change what Argo CD, Flux or a parent chart has installed. */
  readonly actsForOwner?: boolean;
  /** The limit for a command that changes something, and for the wait. */
  readonly seconds: number;
  /** Gets what a changing command prints. */
  onOutput(line: string): void;
  /** Gets what a step has to tell the user, also in a log. */
  onWarning(text: string): void;
}

interface Options {
  readonly variables?: Readonly<Record<string, string>> | undefined;
  readonly input?: string | undefined;
  readonly cwd?: string | undefined;
}

interface ChangeOptions extends Options {
  readonly signal?: AbortSignal | undefined;
  /** What is left of the environment's limit, for a command that is tried again. */
  readonly seconds?: number;
}

const readSeconds = 120;
const cleanUpSeconds = 60;
const mostBytes = 256 * 2 ** 20;
const shownLines = 12;

export function commandText(command: Command): string {
  return command.map((word) => (/^[\w.:/=,-]+$/.test(word) ? word : shellWord(word))).join(" ");
}

export class Tools {
  readonly environment: Environment;
  readonly #optionsByProgram: Readonly<Record<string, readonly string[]>>;

  /** Each call of a program gets its options, which name the context. */
  constructor(environment: Environment, optionsByProgram: Record<string, readonly string[]> = {}) {
    this.environment = environment;
    this.#optionsByProgram = optionsByProgram;
  }

  /** Runs a short command. Once changes have begun, Ctrl-C does not end it. The caller looks at the status. */
  attempt(command: Command, options: Options = {}): Promise<Ended> {
    return this.#run(command, { ...options, seconds: readSeconds });
  }

  async read(command: Command, options?: Options): Promise<string> {
    const ended = await this.attempt(command, options);
    if (ended.status !== 0) throw failureOf(command, ended);
    return ended.output;
  }

  /** Returns what `read` does. The command can ask the user, and prints its own errors. */
  async readInteractively(command: Command, seconds: number): Promise<string> {
    const signal = this.environment.user.interruption;
    const ended = await this.#run(command, { seconds, signal, isInteractive: true });
    if (ended.status !== 0) throw failureOf(command, ended);
    return ended.output;
  }

  /** Returns the JSON that the command prints. Throws if it does not fit the schema. */
  async readAs<T>(schema: z.ZodMiniType<T>, command: Command, options?: Options): Promise<T> {
    return parseOutput(schema, command, await this.read(command, options));
  }

  /** Runs a command that may take long. Ctrl-C reaches it, and so does `signal`. */
  async change(command: Command, options: ChangeOptions = {}): Promise<void> {
    const { user, onOutput } = this.environment;
    const { seconds = this.environment.seconds } = options;
    this.stopIfInterrupted();

    const lines: string[] = [];
    const onLine = (line: string): void => {
      lines.push(line);
      onOutput(line);
    };
    // A helm that is killed leaves its release locked, so the time limit interrupts it first.
    const limit = AbortSignal.timeout(seconds * 1000);
    const signal = AbortSignal.any([
      user.interruption,
      limit,
      ...(options.signal ? [options.signal] : []),
    ]);
    const ended = await this.#run(command, {
      ...options,
      seconds: seconds + cleanUpSeconds,
      signal,
      onLine,
    });

    this.stopIfInterrupted();
    if (ended.status !== 0 && limit.aborted)
      throw new Failure(
        `\`${commandText(command)}\` timed out after ${this.environment.seconds} seconds`,
      );
    if (ended.status !== 0) throw failureOf(command, { ...ended, errors: lines.join("\n") });
  }

  /**
   * Runs a command without a time limit, such as a copy. Ctrl-C reaches it. `onError` gets each line of its standard
   * error at once. The caller looks at the status.
   */
  async attemptLong(
    command: Command,
    { onError, ...options }: Options & { readonly onError?: (line: string) => void } = {},
  ): Promise<Ended> {
    this.stopIfInterrupted();
    const texts = { stdout: "", stderr: "" };
    const onText: TextReader = (text, stream) => {
      texts[stream] += text;
      if (stream === "stderr") for (const line of text.trimEnd().split("\n")) onError?.(line);
      return true;
    };
    const signal = AbortSignal.any([this.environment.user.interruption]);
    const ended = await this.#run(command, { ...options, signal, onText, seconds: Infinity });

    this.stopIfInterrupted();
    return { ...ended, output: texts.stdout + ended.output, errors: texts.stderr + ended.errors };
  }

  /**
   * Gives `command` what a command of other tools prints, and returns how both have ended. There is no time limit, and
   * Ctrl-C reaches them. `onBytes` gets how much has passed.
   */
  async pipe(
    [otherTools, source]: readonly [Tools, Command],
    command: Command,
    onBytes: (count: number) => void,
  ): Promise<readonly Ended[]> {
    const { machine, user } = this.environment;
    this.stopIfInterrupted();
    const commands = [otherTools.#withOptions(source), this.#withOptions(command)] as const;
    const ends = await machine.pipe(commands, AbortSignal.any([user.interruption]), onBytes);
    this.stopIfInterrupted();
    return ends;
  }

  /** Gives `onText` what a command prints, for as long as it runs. `signal` ends it early, which is no failure. */
  async stream(
    command: Command,
    options: Pick<Options, "cwd"> & { readonly signal: AbortSignal; readonly onText: TextReader },
  ): Promise<void> {
    // A signal of its own, because Node warns if more than ten programs listen to the same one.
    const signal = AbortSignal.any([this.environment.user.interruption, options.signal]);
    const ended = await this.#run(command, { ...options, signal, seconds: Infinity });

    this.stopIfInterrupted();
    if (ended.status !== 0 && !options.signal.aborted) throw failureOf(command, ended);
  }

  stopIfInterrupted(): void {
    if (this.environment.user.interruption.aborted) throw new Interruption();
  }

  #withOptions([program = "", ...words]: Command): Command {
    return [program, ...(this.#optionsByProgram[program] ?? []), ...words];
  }

  #run(command: Command, limits: Omit<Parameters<Machine["run"]>[2], "bytes">): Promise<Ended> {
    const [program = "", ...words] = this.#withOptions(command);
    return this.environment.machine.run(program, words, { ...limits, bytes: mostBytes });
  }
}

/** Returns the JSON that `command` has printed as `text`. Throws if it does not fit the schema. */
export function parseOutput<T>(schema: z.ZodMiniType<T>, command: Command, text: string): T {
  const value = parsed<unknown>(text);
  if (value === undefined) throw new Failure(`\`${commandText(command)}\` didn't print valid JSON`);

  const result = schema.safeParse(value);
  if (result.success) return result.data;

  const paths = result.error.issues.map(({ path }) => `at .${path.join(".")}`);
  throw new Failure(
    `\`${commandText(command)}\` printed JSON in an unexpected format`,
    paths.slice(0, shownLines),
  );
}

export function failureOf(command: Command, ended: Ended): Failure {
  const lines = ended.errors
    .split("\n")
    .filter((line) => line.trim() !== "")
    .slice(-shownLines);
  // A tool that does not answer may have asked for a new login.
  if (typeof ended.status !== "number")
    return new Failure(whyOf(command[0] ?? "", ended), [commandText(command), ...lines]);

  return new Failure(`\`${commandText(command)}\` failed`, lines);
}
