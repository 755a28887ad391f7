/** Translates a stack of the minified bundle with its source map, which scripts/build.mjs puts beside it. */

import { readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { zstdDecompressSync } from "node:zlib";
import { oncePerText } from "../text/once.ts";

/** `at NAME (PATH:LINE:COLUMN)`. An anonymous function has neither the name nor the parentheses. */
const framePattern =
  /^( +at (?:async |new )?)(?:(\S+)(?: \[as .+\])? \()?(.+(?:program|review|operate)\.js):(\d+):(\d+)\)?$/gm;

interface Bundle {
  readonly lines: readonly string[];
  readonly map: SourceMap;
}

/**
 * The stack with the functions, files and lines of the source, or unchanged if there is no map. Node's
 * `--enable-source-maps` would read the map at each start.
 */
export function sourceStack(stack: string): string {
  const bundleAt = oncePerText(readBundle);
  try {
    return stack.replace(framePattern, (frame, start, name, path, line, column) => {
      const bundle = bundleAt(path);
      const origin = bundle.map.findOrigin(Number(line), Number(column));
      if (!("fileName" in origin)) return frame;

      const place = `${origin.fileName.replace("../", "")}:${origin.lineNumber}:${origin.columnNumber}`;
      if (name === undefined) return `${start}${place}`;
      return `${start}${sourceName(bundle, name, Number(line), Number(column))} (${place})`;
    });
  } catch {
    return stack;
  }
}

function readBundle(path: string): Bundle {
  const json = zstdDecompressSync(readFileSync(`${path}.map.zst`)).toString();
  return { lines: readFileSync(path, "utf8").split("\n"), map: new SourceMap(JSON.parse(json)) };
}

/** The map has the name of a function at its declaration, which is the last one before the place of the frame. */
function sourceName({ lines, map }: Bundle, name: string, line: number, column: number): string {
  const shortName = /[\w$]+$/.exec(name)?.[0];
  if (shortName === undefined) return name;
  const declaration = new RegExp(
    `(?<![\\w$.])${shortName.replaceAll("$", "\\$")}[(=:](?![=>])`,
    "g",
  );

  for (let number = line; number > 0; number--) {
    const text = lines[number - 1]?.slice(0, number === line ? column : undefined) ?? "";
    const match = [...text.matchAll(declaration)].at(-1);
    if (match === undefined) continue;

    const origin = map.findOrigin(number, match.index + 1);
    return ("name" in origin && origin.name) || shortName;
  }
  return shortName;
}
