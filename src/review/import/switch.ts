/** The import of Compose: chooses where the emitted files go and how the owner switches to them, and reports it. */

import { hasErrors, isError } from "../../base/diagnostics/diagnostic.ts";
import type { View } from "../../view/view.ts";
import type { Step } from "../changes/step.ts";
import { accountsOf } from "./accounts.ts";
import { newSharedNames, whatChanges, whatStays } from "./differences.ts";
import type { Note, Obstacle } from "./draft.ts";
import type { Edit, Importer } from "./importer.ts";
import type { Attempt, ImportResult } from "./plan.ts";
import { type Proven, proveProgram } from "./proven.ts";
import {
  describeWithdrawn,
  inFolder,
  linesOf,
  type Report,
  renderReport,
  switchScript,
} from "./report.ts";
import { movedClients } from "./statements/ports.ts";
import { shortened, summarizeChanges, summarizeLosses, summarizeStays } from "./summary.ts";

const beforeGoingBack =
  "If milvusc's startup data check stops Milvus, read its log before you go back. With your old file, " +
  "Milvus may DELETE objects.";

type Outcome = ImportResult | readonly Obstacle[];

export async function planSwitch(
  before: View,
  importer: Importer,
  attempt: Attempt,
): Promise<Outcome> {
  const { plan, files } = attempt;
  const { inPlace } = importer;
  const isInPlace = plan.switchBy === "edit";
  const isOffered = plan.switchBy === "offer" && inPlace.needsOwnFolder(before, files);
  if (!isInPlace && !isOffered) return await planScript(before, importer, attempt, []);

  const folder = plan.edited?.folder ?? inPlace.chooseFolder(before, files);
  const { given } = plan;
  const includers = inPlace.findIncluders(files, given);
  const project =
    given.place?.project ?? (includers.length === 1 ? includers[0]?.project : undefined);
  const shared = inPlace.sharedPart(before, { ...given, place: { project } }, files.named);
  const proven = "root" in shared ? await proveProgram(shared, importer, attempt, folder) : shared;
  if (!("after" in proven))
    return isInPlace ? proven : await planScript(before, importer, attempt, proven);

  const assignments = proven.tasks.flatMap(({ assignment }) => assignment ?? []);
  const edit = inPlace.edit({ ...proven, assignments, files, given, includers });
  if (!isInPlace) {
    // The edit will write the passwords.
    const tasks = "files" in edit ? tasksBeside(edit, proven) : proven.tasks;
    const next = offerOf(attempt, "files" in edit ? [] : edit);
    return resultOf({ ...proven, tasks }, attempt, {
      next,
      whole: before,
      changes: "files" in edit ? edit.changes : [],
    });
  }
  if (!("files" in edit)) return edit;
  if (hasErrors(proven.program.diagnostics)) return errorsOf(proven);

  const [forward, back] = [edit.forward, edit.back].map((command) =>
    inFolder(files.folder, [command]).join(" && "),
  );
  const next = [`To switch:   ${forward}`, `To go back:  ${back}`, beforeGoingBack];
  const tasks = tasksBeside(edit, proven);
  const { resolved } = proven.program;
  return {
    ...resultOf({ ...proven, tasks }, attempt, {
      next,
      edit,
      whole: before,
      changes: edit.changes,
    }),
    files: edit.files,
    ...(resolved && { built: { resolved, folder } }),
  };
}

/** The emitted files take the place of the old ones. `obstacles` are known to prevent an edit. */
async function planScript(
  before: View,
  importer: Importer,
  attempt: Attempt,
  obstacles: readonly Obstacle[],
): Promise<Outcome> {
  const { plan, files } = attempt;
  const proven = await proveProgram(before, importer, attempt, ".");
  if (!("after" in proven)) return proven;

  const { place = {}, milvus, scripts, external } = plan.given;
  const options = [...Object.values(place), milvus, scripts?.size, external?.length, files.root];
  const emitted = proven.emitted.map(({ path }) => path);
  const handoverFiles = { ...files, hasOptions: options.some(Boolean), emitted };
  const handover = importer.handover(before, proven.after, handoverFiles, plan.given);

  const toEdit = [...obstacles, ...importer.inPlace.obstacles(before, proven.after, files)];
  const next = plan.switchBy === "offer" ? offerOf(attempt, toEdit) : [];
  const showsHandover = next.length === 0 || !plan.isBrief;
  return {
    ...resultOf(proven, attempt, { next, ...(showsHandover && { handover }) }),
    ...(plan.scriptAdvice && { script: switchScript(handover, files.folder) }),
  };
}

function offerOf({ plan, files }: Attempt, obstacles: readonly Obstacle[]): readonly string[] {
  const [obstacle] = obstacles;
  if (obstacle === undefined)
    return [
      `To make ${files.old[0]} include the generated files, run:`,
      `  ${plan.command} --in-place`,
    ];

  return [
    ...(files.old.length > 0 ? [`You can't use --in-place here: ${linesOf([obstacle])}`] : []),
    `To generate a script that switches to the new files, run: ${plan.command} --script switch.sh`,
  ];
}

function tasksBeside(edit: Edit, { tasks }: Proven): readonly Note[] {
  return [...tasks.filter(({ assignment, file }) => !assignment && !file), ...edit.tasks];
}

function errorsOf({ program }: Proven): readonly Obstacle[] {
  return program.diagnostics.filter(isError).map(({ code, message }) => ({
    what: `the imported cluster file has an error: ${message} [${code}]`,
    span: undefined,
    help: "Import with --out but without --in-place, and fix the cluster file. Then import again with --in-place.",
  }));
}

interface Ending {
  readonly next: readonly string[];
  readonly handover?: Step;
  readonly edit?: Edit;
  /** The project with its override files, which go on deciding where the data is. */
  readonly whole?: View;
  /** What an edit changes besides the services, also if it is only offered. */
  readonly changes?: readonly string[];
}

function resultOf(proven: Proven, { plan, files }: Attempt, ending: Ending): ImportResult {
  const { before, after, program } = proven;
  const { changes, added, lost } = plan.isBrief ? briefLists(proven) : fullLists(proven);
  const { stores, milvus } = ending.whole ?? before;
  const stays = (plan.isBrief ? summarizeStays : whatStays)({ ...before, stores, milvus }, after);
  // After an edit, no second import can show the rest.
  const onOneScreen =
    plan.isBrief && !ending.edit ? shortened : (lines: readonly string[]) => lines;

  const report: Report = {
    stated: [...(plan.given.scripts?.keys() ?? [])],
    stays,
    changes: [...onOneScreen(changes), ...(ending.changes ?? [])],
    added,
    lost: onOneScreen(lost),
    tasks: [
      ...proven.tasks,
      ...movedClients(before),
      ...newSharedNames(before, after),
      ...(hasErrors(program.diagnostics) ? [{ what: "fix the errors in the cluster file" }] : []),
    ],
    folder: files.folder,
    advice: [
      ...program.advice,
      ...describeWithdrawn(after, "After you switch, set that as `image` in the cluster file."),
    ],
    handover: ending.handover,
    next: ending.next,
    isBrief: plan.isBrief === true,
  };
  return {
    program: program.source.text,
    report: renderReport(report, plan.scriptAdvice),
    diagnostics: program.diagnostics,
  };
}

type Lists = Pick<Report, "changes" | "added" | "lost">;

function fullLists({ before, after, differences, omitted }: Proven): Lists {
  const { changed, added, lost } = accountsOf(differences);
  return {
    changes: [...whatChanges(before, after), ...changed],
    added,
    lost: linesOf([...omitted, ...lost]),
  };
}

function briefLists({ before, after, differences, omitted, passwords }: Proven): Lists {
  return {
    changes: summarizeChanges([before, after], differences, passwords),
    added: [],
    lost: summarizeLosses(differences, omitted),
  };
}
