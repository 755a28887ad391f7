/** The clusters of examples/, for the oracles of their targets. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compileFixture, listFiles } from "../support/fixture.ts";

const folder = join(import.meta.dirname, "../../examples");

const read = (name: string) => readFileSync(join(folder, name), "utf8");

/** Those with a block for the target. A cluster without any block is for Compose. */
export function examplesFor(target: string) {
  const files = listFiles(folder)
    .filter((name) => name.endsWith(".mvs"))
    .map((name) => [name, read(name)] as const);
  // Milvus 3.0 needs another group on OpenShift.
  const newest = read("openshift.mvs").replace(/milvus [\d.]+/, "milvus 3.0.6");
  return [...files, ["openshift.mvs with 3.0", newest] as const].flatMap(([name, text]) => {
    return compileFixture(dirname(join(folder, name)), text)
      .resolved.filter(({ deployment: { targets } }) =>
        Object.keys(targets).length === 0 ? target === "compose" : target in targets,
      )
      .map((one) => [`examples/${name}#${one.deployment.name}`, one] as const);
  });
}
