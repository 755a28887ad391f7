import { changeExamples } from "./changes.ts";
import { dataExamples } from "./data.ts";
import { outageExamples } from "./outages.ts";
import { ownerExamples } from "./owners.ts";
import { prerequisiteExamples } from "./prerequisites.ts";
import { procedureExamples } from "./procedures.ts";

/** The examples of each code. */
export const examples = Map.groupBy(
  [
    dataExamples,
    procedureExamples,
    ownerExamples,
    prerequisiteExamples,
    outageExamples,
    changeExamples,
  ].flat(),
  ({ code }) => code,
);

export const rendered = new URL("rendered/", import.meta.url);
