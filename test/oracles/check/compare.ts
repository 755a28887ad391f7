/** Compares the findings of `check` with what the consumers say. */
import { check } from "../../../src/index.ts";

const refusing = [
  "invalid-yaml",
  "unknown-field",
  "invalid-field",
  "undefined-reference",
  "start-cycle",
];
/** These name the same mistakes in their own words. */
const naming = [...refusing, "unknown-host", "unfilled-template"];

export const saysRefused = ({ severity, code, why }) =>
  severity === "error" && refusing.includes(code) && !/^The file will be accepted/.test(why);

export const findingsOf = ({ file, text, files }) => check([{ name: file, text }], { files });

/** One line for each case in which `check` and the consumers disagree. `oldest` is asked only if that matters. */
export async function disagreements(cases, newest, oldest) {
  const refusals = await newest(cases);
  const [lines, missed] = [[], []];
  for (const [index, one] of cases.entries()) {
    const found = await findingsOf(one);
    const claim = found.find(saysRefused);
    const isNamed = found.some(
      ({ code, message }) =>
        (naming.includes(code) && !one.before?.includes(message)) ||
        // Nothing more can be said of a file that has lost its format or the image of Milvus.
        (code === "no-milvus" &&
          (/isn't a Compose file/.test(message) || !one.text.includes("milvusdb/milvus:"))),
    );
    if (refusals[index] === "" && claim) lines.push(`${one.name}: accepted, but ${claim.message}`);
    if (refusals[index] && !isNamed) missed.push({ ...one, refusal: refusals[index] });
  }
  const earlier = missed.length === 0 ? [] : await oldest(missed);
  for (const [index, { name, refusal }] of missed.entries())
    if (earlier[index]) lines.push(`${name}: no finding, but ${refusal}`);
  return { lines, refused: refusals.filter(Boolean).length };
}
