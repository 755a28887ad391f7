/** Makes a copy of a chart that renders quickly, and the same each time. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { libraryChart, skippedSubcharts } from "../by-hand.ts";
import { readDependencies, readMap, unpackSubchart } from "../folder.ts";
import { listFiles } from "./helm.ts";

/** A chart or subchart that can be rendered by itself. */
export interface Unit {
  readonly folder: string;
  /** The path of its values in those of the Milvus chart. */
  readonly section: readonly string[];
}

/** Random texts would look like changes, and a check of the values would stop the renders of other keys. */
const replacements: readonly (readonly [RegExp, string])[] = [
  [/\b(?:randAlphaNum|randAlpha|randAscii|genPrivateKey|fail)\b(?= |$)/g, "print"],
  [/\b(?:genCA|genSignedCert)\b/g, 'dict "Cert" "" "Key" "" "unused"'],
  [/\brequired(?= ["(])/g, "default"],
];

/** Most versions of the chart have the subcharts of the one before. */
const copies = new Map<string, readonly Unit[]>();

/** Copies the chart into `target`, with each subchart as a chart of its own. The Milvus chart comes first. */
export function copyUnits(
  source: string,
  target: string,
  section: readonly string[] = [],
): readonly Unit[] {
  const folder = mkdtempSync(join(target, "unit-"));
  cpSync(join(source, "templates"), join(folder, "templates"), { recursive: true });
  rmSync(join(folder, "templates", "NOTES.txt"), { force: true });

  // Helm gives a subchart the name of its alias.
  const { name, version, appVersion } = readMap(join(source, "Chart.yaml"));
  const manifest = { apiVersion: "v2", name: section.at(-1) ?? name, version, appVersion };
  writeFileSync(join(folder, "Chart.yaml"), JSON.stringify(manifest));

  const library = join(source, "charts", libraryChart, "templates");
  if (existsSync(library))
    cpSync(library, join(folder, "templates", libraryChart), { recursive: true });
  for (const file of listFiles(join(folder, "templates"))) makeRepeatable(file);

  const subcharts = readDependencies(source)
    .filter(({ name }) => name !== libraryChart && !skippedSubcharts.includes(name))
    .flatMap(({ name, version, alias = name }) => {
      const unpacked = unpackSubchart(source, { name, version });
      const key = [target, unpacked, ...section, alias].join();
      const units = copies.get(key) ?? copyUnits(unpacked, target, [...section, alias]);
      copies.set(key, units);
      return units;
    });
  return [{ folder, section }, ...subcharts];
}

function makeRepeatable(file: string): void {
  const text = readFileSync(file, "utf8").replace(/\{\{.*?\}\}/gs, (action) =>
    replacements.reduce((code, [pattern, other]) => code.replace(pattern, other), action),
  );
  rmSync(file);
  writeFileSync(file, text);
}
