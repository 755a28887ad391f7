/** Takes the text of a script apart. It relies on our own layout: a function begins and ends in the first column. */

const library = /^# milvusc:library (\S+)\n.*?^# milvusc:end\n/gms;

export function librariesIn(script) {
  return [...script.matchAll(library)].map(([text, name]) => ({ name, text }));
}

export const jobOf = (script) => script.replace(library, "");

/** Without comments, and without the here-documents that containers run. */
export const codeOf = (text) =>
  text.replace(/<<'([A-Z]+)'\n.*?^\1$/gms, "").replace(/(?:^| )#(?: .*)?$/gm, "");

export function functionsIn(text) {
  const definitions = codeOf(text).matchAll(/^(\w+)\(\) [{(](\n.*?^[})]$|[^\n]+)/gms);
  return [...definitions].map(([, name, body]) => ({ name, body }));
}

/** The variables that this code reads and never sets. Those of the environment are in capitals. */
export function freeVariablesOf(code) {
  const read = [...code.matchAll(/(?<!\\)\$\{?([a-z]\w*)/g)].map(([, name]) => name);
  const isSet = (name) =>
    new RegExp(
      `(?<![\\w/.-])${name}=(?!"?\\$\\{?${name}\\b)|\\bfor ${name}\\b|\\bread -r[\\w ]* ${name}\\b|\\$${name}\\b[\\w$, ]* :=`,
    ).test(code);

  return [...new Set(read)].filter((name) => !isSet(name));
}
