/**
 * The parts of the source, from the table in src/README.md. For .ci/run, this prints the tests that a change to a part
 * can break, or with `all`, those of every part:
 *
 *     node scripts/parts.mjs offline|oracles PART
 */
import { readFileSync } from "node:fs";
import { posix } from "node:path";

const tour = readFileSync(new URL("../src/README.md", import.meta.url), "utf8");

/** Each part's source paths, and all the parts that it may import. */
export const parts = new Map();
for (const [, name, source, imports] of tour.matchAll(/^\| `(\w+)` \|(.*?)\|(.*?)\|/gm)) {
  const paths = source.match(/(?<=\[)[^\]]+/g).map((path) => posix.join("src", path));
  const direct = imports.match(/\w+/g) ?? [];
  parts.set(name, { paths, imports: direct.flatMap((one) => [one, ...parts.get(one).imports]) });
}

/** These folders of test/ check the manual, the old releases and the repository, which any part can break. */
export const ofEveryPart = ["compat", "docs", "project"];

/** The files in test/oracles/ that CI runs, by the part that they check. The release gate runs the others. */
const oracles = {
  catalog: "catalog-age",
  targets:
    "backup-script compose compose-extends compose-files compose-hash compose-includer data-check " +
    "data-check-start data-check-table kubernetes passes pyyaml shellcheck",
  advice: "check/refusals survival/scheduler",
  review:
    "compose-ranks fix-yaml import import/accounts import/adoption import/folders import/in-place import/ways " +
    "merged-project render render-check render-edits render-inputs",
  operate: "apply/guest apply/kubernetes shellcheck-upgrades",
  cli: "action first-steps installed pre-commit",
  playground: "playground site",
  project: "workflows",
};

function listAffected(changed) {
  const affected = [...parts].filter(([name, { imports }]) =>
    ["all", name, ...imports].includes(changed),
  );
  return [...affected.map(([name]) => name), ...ofEveryPart];
}

export function listOracles(changed) {
  return listAffected(changed)
    .flatMap((part) => oracles[part]?.split(" ") ?? [])
    .map((name) => `test/oracles/${name}.test.ts`);
}

if (import.meta.main) {
  const [kind, changed] = process.argv.slice(2);
  if (changed !== "all" && !parts.has(changed)) {
    process.stderr.write(
      `There is no part "${changed}". The parts are ${[...parts.keys()].join(", ")}.\n`,
    );
    process.exit(2);
  }
  const folders = listAffected(changed).map((part) => `test/${part}/`);
  process.stdout.write(`${(kind === "oracles" ? listOracles(changed) : folders).join("\n")}\n`);
}
