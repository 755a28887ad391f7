/** Reads the fields of the newest operator's resource. */
import { readFileSync } from "node:fs";
import tools from "../../../src/catalog/tools.json" with { type: "json" };
import { isAtLeast } from "../../../src/catalog/version.ts";
import { fileOf, operatorTable } from "../../generate-fields.mjs";
import type { Clone } from "./clone.ts";
import { mayLocateData, noUpdate, type Update } from "./review.ts";

const entry = "Milvus operator, newest fields known";

export function updateOperator(clone: Clone): Update {
  const known = tools.find(({ name }) => name === entry)?.version as string;
  const newest = clone.listReleases().at(-1) as string;
  if (isAtLeast(known, newest)) return noUpdate;

  const file = fileOf("operator");
  const table = operatorTable(clone.read(newest, "config/crd/bases/milvus.io_milvuses.yaml"));
  const [old, now] = [listFields(readFileSync(file, "utf8")), listFields(table)];
  const added = [...now.difference(old)];
  const isPlace = (path: string): boolean => path.includes(".dependencies.") || mayLocateData(path);

  // The Makefile names the charts and images that the operator bundles.
  const [oldPins, pins] = [known, newest].map(
    (version) => new Set(clone.read(version, "Makefile").match(/^(?:\w*_HELM_|SILO_)\w* \?= .*/gm)),
  ) as [Set<string>, Set<string>];

  const others = new Set(
    added.filter((path) => !isPlace(path)).map((path) => path.split(".").at(-1)),
  );
  const describe = (text: string): string => `operator ${newest}: ${text}`;
  return {
    files: { [file]: table },
    review: {
      defaults: [...old.difference(now)].map((path) => describe(`${path} is gone`)),
      places: added.filter(isPlace).map(describe),
      images: [...pins.difference(oldPins)].map(describe),
      steps: [
        ...(others.size > 0
          ? [`Add those of ${[...others].join(", ")} that restart no pod to \`besidePods\`.`]
          : []),
        `Raise "${entry}" to ${newest} in tools.json and .ci/fetch-upstream.`,
      ],
    },
  };
}

/** Returns the dotted path of each field in a table. */
function listFields(text: string): ReadonlySet<string> {
  const table: Record<string, Record<string, { types: string[] }>> = JSON.parse(text);
  const below = (type: string, path: string): string[] =>
    Object.entries(table[type.replace(/^\W+/, "")] ?? {}).flatMap(([name, { types }]) => [
      `${path}${name}`,
      ...types.flatMap((one) => below(one, `${path}${name}.`)),
    ]);
  return new Set(below("Milvus", ""));
}
