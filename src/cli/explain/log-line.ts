/** Explains a pasted line of a log, by the texts that the doctor looks for. */
import { harmlessTexts, signatures } from "../../compiler/catalog/signatures.ts";
import { systemRules } from "../../operate/doctor/rules/index.ts";
import { explainCode } from "./code.ts";

const doctorAdvice =
  "`milvusc doctor` looks at the cluster, and prints the remedy with its names.\n";

/** Returns the faults whose texts the line contains, causes first. The line is not repeated: it may hold a secret. */
export function explainLogLine(line: string): string | undefined {
  const words = normalize(line);
  const isInLine = (text: string): boolean => words.includes(normalize(text));

  // A symptom of one word, such as `Pending`, is a subject of the manual, and has several causes.
  const symptoms = systemRules.flatMap(({ code, symptoms }) =>
    symptoms
      .filter((symptom) => /^`[^`]+`$/.test(symptom) && words.includes(" "))
      .map((symptom) => ({ code, text: symptom.slice(1, -1) }))
      .filter(({ text }) => /.[ A-Z]/.test(text)),
  );
  const matches = [...signatures, ...symptoms].filter(({ text }) => isInLine(text));
  const specific = matches.filter(
    ({ text }) => !matches.some((other) => other.text !== text && other.text.includes(text)),
  );

  const faults = systemRules.flatMap(({ code }) => {
    const match = specific.find((candidate) => candidate.code === code);
    return match ? `"${trim(match.text)}" is a sign of:\n\n${explainCode(code)}` : [];
  });
  const harmless = harmlessTexts.find(isInLine);
  const answers = harmless
    ? [`A healthy cluster also logs "${trim(harmless)}", so this line alone shows no fault.\n`]
    : faults;
  return answers.length > 0 ? [...answers, doctorAdvice].join("\n") : undefined;
}

/** A terminal may have wrapped the line. */
function normalize(text: string): string {
  return text.toLowerCase().replace(/\s+/g, " ");
}

function trim(text: string): string {
  return text.replace(/^: |[:( ]+$/g, "");
}
