/** The product's source files, and their imports. */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { listFiles } from "../support/fixture.ts";

export const product = ["src", "grammar", "targets", "playground", "editors"]
  .flatMap((folder) => listFiles(folder).map((name) => `${folder}/${name}`))
  .filter((path) => path.endsWith(".ts") && !path.includes("/generated/"))
  .map((path) => ({ path, text: readFileSync(path, "utf8") }));

const importPattern = /^(?:import|export)\b[^;=(]*?\bfrom\s+"([^"]+)"|\bimport\(\s*"([^"]+)"/gm;

export const imports = product.flatMap(({ path, text }) =>
  [...text.matchAll(importPattern)].map(([, fixed, name = fixed]) => {
    const isLibrary = !name.startsWith(".");
    return { from: path, to: isLibrary ? name : posix.join(path, "..", name), isLibrary };
  }),
);
