/** What keeps Compose from making the switch by itself, after an edit of the owner's file. */

import { listed } from "../../../../base/text/lists.ts";
import { pathWord } from "../../../../base/text/shell.ts";
import { readStamp } from "../../../../compiler/emit/stamp.ts";
import { get, spanOfNode } from "../../../../compiler/read/node.ts";
import type { View, Workload } from "../../../../compiler/read/view.ts";
import type { Obstacle } from "../../../import/draft.ts";
import type { OldFiles } from "../../../import/importer.ts";
import { replacedWorkloads } from "../../../import/ledger.ts";
import { mountsFileStem } from "../copy-out.ts";
import { LineEditor } from "./lines.ts";

export const viaScript = "Switch with a script: pass --script switch.sh in place of --in-place.";

export function obstaclesToEdit(before: View, after: View, files: OldFiles): Obstacle[] {
  const replaced = replacedWorkloads(before, after);
  const emitted = replaced.find(({ at }) => readStamp(at.source.text) !== undefined);
  if (emitted !== undefined) {
    const help = "Edit its program, and run `milvusc apply`.";
    return [{ what: "milvusc has already generated this Milvus", span: emitted.at, help }];
  }

  const paths = files.old.slice(0, before.files.length);
  const isOneFolder = paths.length === before.files.length && !/[\\/]/.test(paths.join());
  if (!isOneFolder)
    return [{ what: "only files of one folder can be edited", span: undefined, help: viaScript }];

  return [
    ...renamedServices(replaced, after),
    ...definedElsewhere(replaced, before),
    ...uneditableFiles(replaced, before, files),
  ];
}

/** Compose would leave the old container running, on the same data. */
function renamedServices(replaced: readonly Workload[], { workloads }: View): Obstacle[] {
  const renamed = replaced.filter(
    (old) =>
      !workloads.some(({ name, component }) => name === old.name && component === old.component),
  );
  if (renamed[0] === undefined) return [];

  const names = listed(renamed.map(({ name }) => name));
  const what = `${names} would be renamed, so the old containers must stop first`;
  return [{ what, span: renamed[0].at, help: viaScript }];
}

function definedElsewhere(replaced: readonly Workload[], { included = [] }: View): Obstacle[] {
  return replaced
    .filter(({ at }) => included.some(({ name }) => name === at.source.name))
    .map(({ name, at }) => ({
      what: `${name} is in an included file`,
      span: at,
      help: `Import that file: milvusc import ${pathWord(at.source.name)} --in-place`,
    }));
}

/** Compose finds an override file by itself, and the copy of unsaved data tells the owner to pass its file. */
function isAlwaysPassed(name: string, { overrides }: OldFiles): boolean {
  return overrides.includes(name) || name.startsWith(mountsFileStem);
}

/** Returns the index of the file that gets the `include`: the first with a service of the cluster. */
export function findHome({ files }: View, replaced: readonly Workload[]): number {
  return files.findIndex(({ documents }) =>
    replaced.some(({ name }) => get(documents[0], "services", name)),
  );
}

function uneditableFiles(replaced: readonly Workload[], view: View, files: OldFiles): Obstacle[] {
  return view.files.flatMap(({ documents }, index) =>
    documents.flatMap((document) => {
      const services = get(document, "services");
      if (!services || !replaced.some(({ name }) => services.fields?.has(name))) return [];

      const span = spanOfNode(services);
      if (documents.length > 1)
        return { what: "the file has several documents", span, help: viaScript };
      if (!new LineEditor(document).isBlock("services")) {
        const help = "Write each service below `services:`, without braces around them all.";
        return { what: "the services are not on lines of their own", span, help };
      }
      // Without this file, the first one starts another Milvus, or none.
      if (index > findHome(view, replaced) && !isAlwaysPassed(files.old[index] ?? "", files))
        return { what: `${files.old[0]} also starts without this file`, span, help: viaScript };
      return [];
    }),
  );
}
