/** One line of comment for each generated variable that a reviewer can't understand from its name and value. */

import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import { checkPrefix } from "../../src/ir/data-check.ts";
import { leadsToDataCheck } from "../../src/ir/start-script.ts";

const modes: Readonly<Record<string, string>> = {
  compare: "this role checks the data stores, but leaves updating their record to the coordinator",
  record: "this role can't read the object store, so it only checks the record of the data stores",
};

export const scriptPathRemark =
  "milvusc's start script comes first, and checks the data before it starts Milvus";

export function withRemark(name: string, value: string): Yaml {
  if (name === `${checkPrefix}DOES` && Object.hasOwn(modes, value))
    return noted(value, { after: modes[value] as string });
  if (name === "PATH" && leadsToDataCheck(value)) return noted(value, { after: scriptPathRemark });
  return value;
}
