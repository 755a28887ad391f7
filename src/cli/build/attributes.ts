/** Gives the output of an import the .gitattributes that a build would write. */
import type { Host } from "../../base/host/host.ts";
import { checkServicesName } from "../../ir/service-names.ts";
import { attributesFor } from "../../review/guard/line-ends.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { writeAll } from "../write.ts";

/** Marks the data-check.yaml in a new output folder as generated. */
export function markGenerated(host: Host, folder: string): void {
  const { join } = host.paths;
  const after = contentOf(host, join(folder, checkServicesName));
  if (after === undefined) return;

  const { files, notes } = attributesFor(host, folder, [
    { path: checkServicesName, state: "new", before: undefined, after },
  ]);
  // One that exists also has the lines of scripts that a build has written.
  const added = files.filter(({ state }) => state === "new");
  writeAll(
    host,
    added.map((file) => ({ ...file, path: join(folder, file.path) })),
  );
  host.writeError(notes);
}
