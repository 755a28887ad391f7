/**
 * Joins the ES modules of a split esbuild bundle into one script, with a function for each chunk.
 *
 * V8 compiles a function when it is first called, so a command pays only for the chunks that it loads. Without
 * splitting, esbuild puts all names into one scope, and each start creates every function of the program. The chunks
 * cannot stay ES modules, because Node 20 has no cache of compiled code for those.
 *
 * An import copies its value. So chunks must not import each other in a circle, or reassign what they export.
 */
import { basename } from "node:path";
import { Script } from "node:vm";

/**
 * `outputFiles` are esbuild's, and `entry` is the name of the one that starts the program. Each of `filesBeside` gets a
 * chunk with a plain `require`, so that Bun finds the file when it compiles the wheel.
 */
export function joinChunks(outputFiles, entry, filesBeside = []) {
  const fileNames = [...outputFiles.map(({ path }) => basename(path)), ...filesBeside];
  const numbers = new Map(fileNames.map((name, index) => [name, index]));
  const withNumbers = (text) =>
    text.replace(/(?<=\()"\.\/([\w-]+\.js)"(?=\))/g, (path, name) => numbers.get(name) ?? path);
  const chunks = [
    ...outputFiles.map(({ text }) => `function(require){${withNumbers(bodyOf(text))}}`),
    ...filesBeside.map((name) => `() => require("./${name}")`),
  ];
  const script = `(function () {
"use strict";
const chunks = [\n${chunks.join(",\n")}\n];
const loaded = new Map();
function load(id) {
  if (typeof id === "string") return require(id);
  if (!loaded.has(id)) loaded.set(id, chunks[id](load));
  return loaded.get(id);
}
load(${numbers.get(entry)});
})();\n`;
  // Throws if `bodyOf` has missed an import or an export.
  new Script(script);
  return script;
}

/** Turns imports into `require` and exports into `return`. The patterns are those of esbuild's minified output. */
function bodyOf(text) {
  return text
    .replace(/import\{([\w$, ]+)\}from("[\w./:-]+")/g, (_, names, path) => {
      return `var{${names.replaceAll(" as ", ":")}}=require(${path})`;
    })
    .replace(/import\*as ([\w$]+) from("node:\w+")/g, "var $1=require($2)")
    .replace(/import("\.\/[\w-]+\.js")/g, "require($1)")
    .replace(/export default ([\w$]+\(\));\n$/, "return $1")
    .replace(/export\{([\w$, ]+)\};\n$/, (_, names) => {
      return `return{${names.replace(/([^,]+) as ([^,]+)/g, "$2:$1")}}`;
    });
}
