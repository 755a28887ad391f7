/**
 * Masks noise in the output of `helm template`. Noise is what differs between two renders of the same files, such as a
 * random password or the time. Unmasked, it would look like a change between the old and the new files.
 */

/** The text that replaces noise. It is valid in a Kubernetes name and as Base64, so the output stays readable. */
const mask = "rand";

/**
 * Returns one masked text for each side. `sides` has two renders of the old files, and two of the new files. Only the
 * words that differ are masked: `password: x7Qa` and `password: 9bTz` both become `password: rand`. Returns undefined
 * if the two renders of a side differ in their number of lines, because the lines cannot be paired then.
 */
export function withoutNoise(
  sides: readonly (readonly [first: string, second: string])[],
): readonly string[] | undefined {
  // The clock may tick between the renders of only one side, so both sides share the masks.
  const masked = new Map<string, string>();
  for (const [first, second] of sides) {
    const [lines, others] = [first.split("\n"), second.split("\n")];
    if (lines.length !== others.length) return undefined;
    for (const [index, line] of lines.entries()) {
      const other = others[index] ?? "";
      if (line === other) continue;
      const common = maskedText(line, other);
      masked.set(line, common).set(other, common);
    }
  }
  return sides.map(([first]) =>
    first
      .split("\n")
      .map((line) => masked.get(line) ?? line)
      .join("\n"),
  );
}

/** Masks each word that differs or, if the numbers of words differ, all between the common start and end. */
function maskedText(one: string, other: string): string {
  const [words = [], others = []] = [one, other].map((text) => text.split(/([A-Za-z0-9+/=]+)/));
  if (words.length === others.length)
    return words.map((word, index) => maskedWord(word, others[index] ?? "")).join("");
  const shortest = Math.min(words.length, others.length);
  let [start, end] = [0, 0];
  while (start < shortest && words[start] === others[start]) start += 1;
  while (start + end < shortest && words.at(-1 - end) === others.at(-1 - end)) end += 1;
  return [...words.slice(0, start), mask, ...words.slice(words.length - end)].join("");
}

/**
 * Masks a word that differs. A word may be a whole configuration file in Base64, as in a Secret. Such a file is decoded
 * and masked word by word, so that a random password does not hide the bucket in the next line.
 */
function maskedWord(one: string, other: string): string {
  if (one === other) return one;
  const [text, otherText] = [decodeTextFile(one), decodeTextFile(other)];
  return text && otherText ? btoa(maskedText(text, otherText)) : mask;
}

/** Decodes a word if it is the Base64 of ASCII text with a line break. */
function decodeTextFile(word: string): string | undefined {
  try {
    const text = atob(word);
    return /^[\t\n\r -~]*$/.test(text) && text.includes("\n") ? text : undefined;
  } catch {
    return undefined;
  }
}
