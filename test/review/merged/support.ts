/** Small programs with a file of own values, through the API. */
import { check } from "../../../src/index.ts";
import { described } from "../../support/compile.ts";

export const userFile = (text) =>
  `extraConfigFiles:\n  user.yaml: |\n${text.replace(/^(?=.)/gm, "    ")}\n`;

export function program({ statements = "", settings = "", target = "helm", mode = "distributed" }) {
  const block = `target ${target} { defaults chart; values "own.yaml"; ${settings} }`;
  return `cluster p ${mode} < milvus 2.6.27; ${block}; ${statements} >`;
}

export function diagnosticsOf(parts, options = {}) {
  const files = { "own.yaml": parts.own ?? "" };
  return check([{ name: "p.mvs", text: parts.text ?? program(parts) }], { files, ...options });
}

/** The findings with this code, one a line. */
export async function findings(code, parts, options = {}) {
  const diagnostics = await diagnosticsOf(parts, options);
  const others = diagnostics.filter((other) => other.severity === "error" && other.code !== code);
  return described({ diagnostics: [...others, ...diagnostics.filter((own) => own.code === code)] });
}
