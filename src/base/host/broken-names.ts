/** A file's name can have line breaks. Messages print names in many places, so the host takes care of them all. */
import { oneLine } from "../text/lines.ts";
import { extendHost, type Host } from "./host.ts";

/** Returns a host that prints each name which it has come across on one line. `words` are the arguments. */
export function withOneLineNames(host: Host, words: readonly string[]): Host {
  const { entries } = host;
  const brokenNames = new Set<string>();
  const note = (path: string): void => {
    if (!path.includes("\n")) return;
    // A name of nothing but spaces would match our own line ends.
    for (const name of path.split("/"))
      if (/\n/.test(name) && /\S/.test(name)) brokenNames.add(name);
  };
  const shown = (text: string): string =>
    [...brokenNames].reduce((rest, name) => rest.replaceAll(name, () => oneLine(name)), text);

  for (const path of [host.cwd, ...words]) note(path);
  return extendHost(host, {
    list(folder) {
      const names = host.list(folder);
      for (const name of names) note(name);
      return names;
    },
    ...(entries && {
      entries(folder: string) {
        const listing = entries(folder);
        for (const [name] of listing) note(name);
        return listing;
      },
    }),
    runGit(question, input, checkouts) {
      const result = host.runGit(question, input, checkouts);
      const hasNames = question.some((word) => /^-[a-z]*z[a-zA-Z]*$/.test(word));
      if (hasNames && result?.output.includes("\n"))
        for (const record of result.output.split(/[\0\t]/)) note(record);
      return result;
    },
    writeOutput(text, kind = "text") {
      const isJson = text.startsWith("{");
      host.writeOutput(
        (kind === "text" || kind === "report") && !isJson ? shown(text) : text,
        kind,
      );
    },
    writeError: (text, kind) => host.writeError(shown(text), kind),
  });
}
