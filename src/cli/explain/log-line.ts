/** Explains a pasted line of a log or error of a client, by the texts of Milvus' errors and of the doctor. */
import { findClientError } from "../../catalog/clients/match.ts";
import { harmlessTexts, signatures } from "../../catalog/signatures.ts";
import { systemRules } from "../../operate/doctor/rules/index.ts";
import { applicationAdvice, describeClientError, whoseError } from "./client-errors.ts";
import { explainCode } from "./code.ts";
import { type ReportedLine, reportedLines } from "./reported-lines.ts";
import { findRequestErrors } from "./request-errors.ts";

const doctorAdvice =
  "Run `milvusc doctor` to inspect your cluster and get the exact steps for it.\n";

/** Returns the faults whose texts the line contains, causes first. The line is not repeated: it may hold a secret. */
export function explainLogLine(line: string): string | undefined {
  const words = normalize(line);
  const ofServer = explainServerLine(words);
  const match = findClientError(words);
  if (match === undefined) return ofServer;

  const ofClient = `${describeClientError(match)}\n${applicationAdvice}`;
  const isVague = match.kind === "no-connection";
  const { cause, state } = findRequestErrors(words);
  if (match.isOwn && !isVague) return ofClient;
  if (cause || (state && isVague)) return ofServer;

  const owner = mayBeOfServer(words, match.text) ? whoseError(words) : "client";
  if (owner === "client" || ofServer === undefined) return ofClient;
  if (owner === "server") return ofServer;
  return (
    `If this came from a Milvus client:\n\n${describeClientError(match)}\n` +
    "If it came from Milvus or a data store:\n" +
    `\n${ofServer}`
  );
}

/** Whether Milvus or a store logs a part of these words too. `clientText` is the part that a client prints. */
function mayBeOfServer(words: string, clientText: string): boolean {
  const texts = [...[...signatures, ...reportedLines].map(({ text }) => text), ...harmlessTexts];
  return (
    texts.some((text) => words.includes(normalize(text))) ||
    listSymptoms().some(({ text }) => normalize(text).includes(normalize(clientText)))
  );
}

function explainServerLine(words: string): string | undefined {
  const isInLine = (text: string): boolean => words.includes(normalize(text));

  // A symptom of one word, such as `Pending`, is a subject of the manual, and has several causes.
  const symptoms = words.includes(" ") ? listSymptoms() : [];
  const byText = [
    ...signatures.filter(({ text }) => isInLine(text)),
    ...symptoms.flatMap(listTexts).filter(({ text }) => toPattern(text).test(words)),
  ];
  // An exit code says more than a state such as CrashLoopBackOff, which only says that something has failed.
  const ofExitCode = byText.every(({ code }) => code === "unknown-failure")
    ? matchExitCode(words, symptoms)
    : [];
  const matches = ofExitCode.length > 0 ? ofExitCode : byText;
  const specific = matches.filter(
    ({ text }) => !matches.some((other) => other.text !== text && other.text.includes(text)),
  );

  const signs = systemRules.flatMap(
    ({ code }) => specific.find((candidate) => candidate.code === code) ?? [],
  );
  const harmless = harmlessTexts.find(isInLine);
  const reported = reportedLines.filter(({ text }) => isInLine(text));

  // A cause is more exact than the doctor's signs: a refused connection to a query node is no unreachable store.
  const { cause, effect } = findRequestErrors(words);
  const isEffect = ({ text }: Symptom): boolean =>
    findRequestErrors(normalize(text)).effect !== undefined;
  const isExplained = harmless !== undefined || reported.length > 0 || !signs.every(isEffect);
  const error = cause ?? (isExplained ? undefined : effect);
  if (error && !signs.some(({ code }) => code === error.code)) {
    const ownSigns = signs.filter(({ text }) => normalize(text).includes(normalize(error.text)));
    return [describe(error), ...ownSigns.map(describeSign), doctorAdvice].join("\n");
  }

  const answers = harmless
    ? [
        `A healthy cluster also logs "${trim(harmless)}", so this line alone doesn't indicate a problem.\n`,
      ]
    : signs.map(describeSign);
  const parts = [...answers, ...reported.map(describe)];
  return parts.length > 0 ? [...parts, doctorAdvice].join("\n") : undefined;
}

function describeSign({ code, text }: Symptom): string {
  return `"${trim(text)}" is a symptom of:\n\n${explainCode(code)}`;
}

function describe({ text, meaning, help }: ReportedLine): string {
  return `"${text.replace(/^[:\] ]+|[:[= ]+$/g, "")}" ${meaning}\n\n${help}\n`;
}

interface Symptom {
  readonly code: string;
  readonly text: string;
}

function listSymptoms(): readonly Symptom[] {
  return systemRules.flatMap(({ code, symptoms }) => symptoms.map((text) => ({ code, text })));
}

/** Returns what a user may paste for a symptom: its whole sentence, and each message that it quotes. */
function listTexts({ code, text }: Symptom): readonly Symptom[] {
  if (/^exit code \d+$/.test(text)) return [];

  // Those of an exit code only tell its causes apart.
  const quotations = text.startsWith("exit code") ? [] : (text.match(/`[^`]+`/g) ?? []);
  const isCommand = (words: string) => /^(?:docker compose|helm|kubectl) [a-z]+$/.test(words);
  const isPlainWord = (words: string) => !/.[ A-Z]/.test(words);

  return [text, ...quotations]
    .map((words) => words.replaceAll("`", ""))
    .filter((words) => !isCommand(words) && !isPlainWord(words))
    .map((words) => ({ code, text: words }));
}

/** A real line has a name in place of a placeholder, and Docker names the container. */
function toPattern(text: string): RegExp {
  const source = text
    .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
    .replace(/\b(?:NAME|PROGRAM)\b/g, "\\S+")
    .replace(/container(?: name)? (?=is )/, "$&(?:\\S+ )?");
  return new RegExp(source, "i");
}

/** Returns the symptoms with the exit code in a line such as `milvus exited with code 137` or `Exited (137)`. */
function matchExitCode(line: string, symptoms: readonly Symptom[]): readonly Symptom[] {
  const [, number] = /\bexit(?:ed)?(?: with)? ?(?:code|status)?[ :(]+(\d+)/.exec(line) ?? [];
  if (number === undefined) return [];

  return symptoms
    .filter(({ text }) => text.startsWith("exit code") && text.split(/\D+/).includes(number))
    .map(({ code }) => ({ code, text: `exit code ${number}` }));
}

/** A terminal may have wrapped the line. */
function normalize(text: string): string {
  return text.toLowerCase().replaceAll("`", "").replace(/\s+/g, " ");
}

function trim(text: string): string {
  return text.replace(/^: |[:( ]+$/g, "");
}
