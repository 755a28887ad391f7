/** The parts of a command that reads the old files again, in the same way as this import. */

import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { get, itemsAt } from "../../../view/node.ts";
import { known } from "../../../view/value.ts";
import type { Given, View } from "../../../view/view.ts";
import type { OldFiles } from "../../import/importer.ts";
import { isConfidential } from "../../import/statements/passwords.ts";

/** Returns the options of this import. `mask` stands for each password among them. */
export function repeatOptions(
  { place, milvus, external = [], scripts = new Map() }: Given,
  { root }: Pick<OldFiles, "root">,
  mask: string,
): string[] {
  const stated = [...scripts].flatMap(([service, settings]) => {
    const words = Object.entries<string>(settings).map(
      ([name, text]) => `${service}:${name}=${isConfidential(name, known(text)) ? mask : text}`,
    );
    return words.length === 0 ? service : words;
  });

  const options = {
    project: [place?.project],
    milvus: [milvus],
    root: [root],
    external,
    "script-sets": stated,
  };
  return Object.entries(options).flatMap(([name, values]) =>
    values.flatMap((value) => (value ? `--${name} ${pathWord(value)}` : [])),
  );
}

/** Returns the `docker compose config` that shows Milvus, also if Milvus has a profile. */
export function configCommand({ workloads }: View, compose: string): string {
  const milvus = workloads.find(({ product }) => product === "milvus");
  const [profile] = itemsAt(milvus?.node, "profiles");
  return `${compose}${profile ? ` --profile ${shellWord(String(profile.value))}` : ""} config`;
}

/** Whether the text can come from `docker compose config`, which names the project and writes each mount as a map. */
export function isConfigOutput({ root, workloads }: View): boolean {
  const mounts = workloads.flatMap(({ node }) => itemsAt(node, "volumes"));
  return get(root, "name") !== undefined && mounts.every(({ fields }) => fields !== undefined);
}
