/** The file of passwords, which Helm and the operator get on top of the emitted main file. */

import type { SourceFile } from "../../base/text/source.ts";
import { fileOf, merged, type YamlFile } from "../../compiler/read/node.ts";
import { expectedPasswordsOf, passwordProblems } from "../../compiler/read/passwords.ts";
import { loadYaml } from "../../compiler/read/yaml.ts";
import type { Built, Refusal } from "./installer.ts";

export interface WithPasswords {
  /** The main file as it is applied. */
  readonly main: YamlFile;
  /** The values of the file of passwords. */
  readonly passwords?: unknown;
  readonly sources: readonly SourceFile[];
  readonly refusals: readonly Refusal[];
}

export function withPasswords({ view, read }: Built): WithPasswords {
  const main = view.files[0] as YamlFile;
  if (view.passwords === undefined) return { main, sources: [], refusals: [] };

  const source = read(view.passwords);
  const problems = source ? passwordProblems(source, expectedPasswordsOf(view)) : ["is missing"];
  const [values] = main.documents;
  const passwords = source && loadYaml(source).value?.documents[0];
  if (source === undefined || passwords === undefined || problems.length > 0) {
    const reason = `the file of passwords ${view.passwords} ${problems.join(", and ")}`;
    const remedy = [
      "Give that file the keys that the program lists after `passwords`, as nested YAML.",
    ];
    return { main, sources: [], refusals: [{ code: "invalid-passwords", reason, remedy }] };
  }

  return {
    main: fileOf(main.source, [merged(values, passwords).value]),
    passwords: passwords.value,
    sources: [source],
    refusals: [],
  };
}
