/** Makes a suggested statement safe to paste: it keeps or names all that the user wrote, and fits the target. */

import { type Advice, advising, toWrite } from "../../base/diagnostics/advice.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listed } from "../../base/text/lists.ts";
import { textOfSpan } from "../../base/text/source.ts";
import type { Attempt } from "../../compiler/bind/scope.ts";
import { innerEntries, plainWord } from "../../compiler/bind/surroundings.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import { type Answer, describeOmitted } from "../dictionary/advice.ts";
import { settingsOf } from "../dictionary/index.ts";
import { valueText } from "../dictionary/question.ts";
import { partialAnswerNote } from "./answers.ts";
import { isKeyword } from "./words.ts";

type Statement = Pick<Attempt, "written" | "scope">;

/** Returns the answer with the settings in the user's block, such as an annotation that keeps a port private. */
export function withBlockKept(answer: Answer, { written, scope }: Statement): Answer {
  const route = answer.paths.find(([, head = ""]) => /^(?:service|ingress|gateway) /.test(head));
  if (route === undefined) return answer;

  const advice = `\`${answer.paths.flat().join(" ")}\` ${answer.notes.join(" ")}`;
  const entries = innerEntries(written).filter((entry) => !isKeptIn(advice, entry));
  const items = written.items.slice(0, 1).map((item) => ({
    ...item,
    block: { kind: "block", span: written.span, entries } as const,
  }));
  const question = {
    ...scope.surroundings,
    word: written.name.text,
    written: { ...written, items },
  };
  const settings = settingsOf(route.slice(0, 2), question);
  return { ...answer, paths: [...answer.paths, ...settings.flatMap(({ paths }) => paths)] };
}

/** Returns the error with a help that the cluster's target accepts, and that names what its statement leaves out. */
export function withWholeHelp(error: Diagnostic, { written, scope }: Statement): Diagnostic {
  const [statement] = error.advises ?? [];
  if (error.help === undefined || statement === undefined) return error;

  const { targets } = scope.surroundings;
  const fitted = forTargets({ ...error, help: error.help }, statement, written, targets);

  const dropped = listDropped(written, fitted.help);
  if (dropped.length === 0) return fitted;

  const rest = fitted.help.replace(` ${partialAnswerNote}`, "");
  return { ...fitted, help: `${rest} ${describeOmitted(dropped)}` };
}

/** Only Compose reads `env NAME`. A cluster without `targets` may inherit them. */
function forTargets(
  error: Diagnostic & Advice,
  statement: string,
  written: ast.Entry,
  targets: readonly string[],
): Diagnostic & Advice {
  const { help } = error;
  if (!/\benv \w/.test(statement) || targets.join() === "compose") return error;

  const start = help.indexOf(`\`${statement}\``);
  if (targets.length === 0) {
    const notes = help.slice(start + statement.length + 2);
    const showsSecretForm = listCode(notes).some((code) => /\bsecret [A-Z]/.test(code));
    return showsSecretForm
      ? error
      : { ...error, help: `${help} Environment variables can only be read on Compose.` };
  }

  const replaced = statement
    .replace(/credentials \{ (?:(?:access|secret)-key env \w+;? )+\}/, "credentials secret NAME")
    .replace(/^(?:access|secret)-key env \w+$/, "credentials secret NAME")
    .replace(/\broot env \w+/, "root secret NAME")
    .replace(/\balert env \w+/, 'alert "URL"')
    .replace(/\b(expose \S+) env \w+/, "$1")
    .replace(/\benv \w+/g, "secret NAME KEY");
  const variables = [...statement.matchAll(/\benv (\w+)/g)]
    .map(([, name]) => name as string)
    .filter((name) => textOfSpan(written.span).includes(name));
  return {
    ...error,
    ...advising`${help.slice(0, start)}${toWrite(replaced)}. Only Compose can read ${listed(variables) || "values"}
      from the environment.`,
    fixes: [],
  };
}

/** Returns what a help has between backticks. That is code, which stays the same if the help is reworded. */
function listCode(help: string): readonly string[] {
  return help.match(/`[^`]*`/g) ?? [];
}

/** Returns addresses, numbers, namespaces and the names of settings. Any other value may be a password. */
function listDropped(written: ast.Entry, help: string): readonly string[] {
  const mayHavePassword = /passw|secret|token|key|root|cred|login|auth|user/i.test(
    textOfSpan(written.span),
  );
  const values = written.items.flatMap((item) => item.values);
  const namespaceAt = values.findIndex(({ text }) => /^namespaces?$/.test(text.text));
  const canBeNamed = ({ text: { text } }: ast.Value, index: number): boolean =>
    /^\d+(?:\.\d+){3}[:/\d]*$|::[\da-f]*\/\d+$/.test(text) ||
    (!mayHavePassword && /^(?!19530$)\d+$|^[a-z][\w-]*(?:\.[\w-]+){2,}$/.test(text)) ||
    (namespaceAt !== -1 && index > namespaceAt && !isKeyword(text));

  const droppedValues = values.filter(canBeNamed).filter(({ text }) => !hasValue(help, text));
  const droppedSettings = innerEntries(written)
    .flatMap((entry) =>
      hasValue(help, entry.name) && innerEntries(entry).length > 0 && !hasPairs(entry)
        ? innerEntries(entry)
        : entry,
    )
    .filter((entry) => !isKeptIn(help, entry) && !hasPlaceholder(help, entry));

  const names = [...droppedValues.map(valueText), ...droppedSettings.map(({ name }) => name.text)];
  return names.filter((name) => !help.includes(describeOmitted([name])));
}

/** Whether the help has the setting, and leaves its value to the user, as in `vectors COUNT`. */
function hasPlaceholder(help: string, { name }: ast.Entry): boolean {
  return [
    ...listCode(help)
      .join()
      .matchAll(/[{;] ([a-z-]+) [A-Z]{4,}/g),
  ].some(([, setting]) => setting === name.text);
}

function hasPairs({ name }: ast.Entry): boolean {
  return /annotations$|labels$/i.test(name.text);
}

/** `isPair`: the name is the user's too, as that of an annotation is. */
function isKeptIn(advice: string, entry: ast.Entry, isPair = entry.name.quoted): boolean {
  const values = entry.items.flatMap((item) => item.values);
  const texts = [...(isPair ? [entry.name] : []), ...values.map(({ text }) => text)];
  return (
    texts.every((text) => hasValue(advice, text)) &&
    innerEntries(entry).every((inner) =>
      isKeptIn(advice, inner, hasPairs(entry) || inner.name.quoted),
    )
  );
}

/** Our spelling may differ, as in `8Gi` for `8GB`, and a switch may need no word. */
function hasValue(advice: string, { text }: ast.Text): boolean {
  const value = text.replace(/(?<=\d) ?[a-z]{1,3}$/i, "").replace(/^localhost$/, "127.0.0.1");
  const statements = plainWord(listCode(advice).join());
  return /^(?:true|on|enabled)$/.test(value) || statements.includes(plainWord(value));
}
