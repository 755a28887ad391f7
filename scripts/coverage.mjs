/** Prints the coverage of the three parts, from the report of `vitest --coverage`. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const parts = {
  compiler: [
    "grammar",
    "src/ir",
    "src/catalog",
    "src/compiler",
    "src/view",
    "src/advice",
    "targets",
  ],
  review: ["src/review"],
  operate: ["src/operate"],
};

const files = Object.entries(JSON.parse(readFileSync("coverage/coverage-summary.json", "utf8")));

function percentOf(folders, measure) {
  const counts = files
    .filter(([path]) => folders.some((folder) => path.startsWith(resolve(folder))))
    .map(([, summary]) => summary[measure]);
  const sum = (field) => counts.reduce((total, count) => total + count[field], 0);

  return `${((100 * sum("covered")) / sum("total")).toFixed(1)} %`;
}

process.stdout.write("| part | lines | branches |\n|---|--:|--:|\n");
for (const [part, folders] of Object.entries(parts))
  process.stdout.write(
    `| ${part} | ${percentOf(folders, "lines")} | ${percentOf(folders, "branches")} |\n`,
  );
process.stdout.write("\ncoverage/index.html shows each file.\n");
