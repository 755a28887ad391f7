/** The report of an import that changes nothing. It names keys and lines, and never a value that may be a password. */

import { printYaml } from "../../../../targets/shared/yaml.ts";
import { placeAt } from "../../../base/text/lines.ts";
import { counted } from "../../../base/text/lists.ts";
import { pathWord } from "../../../base/text/shell.ts";
import type { Span } from "../../../base/text/source.ts";
import { keyText, type ValueMap, valueEntries, withValue } from "../../../ir/value-keys.ts";
import { objectsIn, titleOf } from "../../../view/kubernetes/objects.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import type { Script } from "../../changes/procedures/script.ts";
import type { Commands } from "../../changes/shell.ts";
import { shownStore } from "../../changes/stores.ts";
import { rows } from "../accounts.ts";
import type { Note } from "../draft.ts";
import { describeWithdrawn, inFolder, linesOf, section } from "../report.ts";
import type { Statement } from "../statement.ts";
import type { Password } from "./passwords.ts";
import { editable, type Program } from "./program.ts";

export interface Adoption {
  readonly claim: string;
  readonly view: View;
  readonly cluster: Statement;
  readonly program: Program;
  readonly own: ValueMap;
  readonly omitted: number;
  readonly leftComments: readonly Span[];
  readonly passwords: readonly Password[];
  readonly passwordFile: string | undefined;
  /** Data that is inside a pod. */
  readonly unsaved: readonly Note[];
  readonly notes: readonly string[];
  readonly folder: string;
}

export function renderAdoption(adoption: Adoption): string {
  const { claim, view, program, passwords, passwordFile, folder } = adoption;
  const ownPlace = program.ownFile?.name ?? "the cluster file's `set` statements";
  const passwordPlace = `${folder === "." ? "" : `${folder}/`}${passwordFile}`;
  return [
    `${claim}\n`,
    ...section("The cluster file now controls", decisions(adoption)),
    ...section(`Your other values are in ${ownPlace}`, ownKeys(adoption.own)),
    ...section(
      "These values contain passwords, or unknown settings that aren't in Git and may be secret",
      linesOf(passwords.map(({ path, span }) => ({ what: keyText(path), span }))),
    ),
    ...section(
      `Save this as ${passwordPlace}, fill in the blanks from those values, and add the file to .gitignore`,
      blankFile(passwords, view),
    ),
    ...section(
      "Warning: a change that replaces these pods will DELETE their data",
      linesOf(adoption.unsaved),
    ),
    ...section("Note", [
      ...adoption.notes,
      ...program.advice,
      ...describeWithdrawn(
        view,
        `Make the edit that \`milvusc check ${inputsOf(view)}\` shows, and import again.`,
      ),
      ...commentNote(adoption.leftComments),
      ...linesOf(otherObjects(view)),
      "Any problems in your files were imported too. To list them, run `milvusc check`.",
    ]),
  ].join("\n");
}

/** Without file names, `check` would only look at the new cluster file. */
function inputsOf({ files }: View): string {
  const names = files.map(({ source }) => (source.name === "-" ? "FILE" : pathWord(source.name)));
  return [...names, ...(names.length > 1 ? ["--merge"] : [])].join(" ");
}

function blankFile(passwords: readonly Password[], { hasParent }: View): string[] {
  if (passwords.length === 0) return [];

  const top = hasParent ? ["milvus"] : [];
  const tree = passwords.reduce(
    (rest: ValueMap, { path, blank }) => withValue(rest, [...top, ...path], blank),
    {},
  );
  return printYaml([editable(tree)])
    .replace(/\n$/, "")
    .split("\n");
}

const mostComments = 5;

function commentNote(comments: readonly Span[]): string[] {
  if (comments.length === 0) return [];

  const places = comments.map((at) => `${at.source.name}:${placeAt(at.source, at.start).line}`);
  const rest = places.length > mostComments ? ` and ${places.length - mostComments} more` : "";
  return [
    `The comments at ${places.slice(0, mostComments).join(", ")}${rest} weren't copied.`,
    "Each of them isn't attached to a value, describes one of the chart's defaults, or may contain a password.",
  ];
}

/** What statements decide, by their keywords. */
const subjects: Readonly<Record<string, RegExp>> = {
  sizes: /^(?:cpu|memory|gpu)$/,
  PVCs: /^(?:disk|claims|storage-class)$/,
  images: /^(?:image|registry|pull-secret)$/,
  variables: /^variables$/,
  configuration: /^config$/,
  "cloud identity": /^identity$/,
  authorization: /^authorization$/,
  "client access": /^(?:service|ingress|expose)$/,
  placement: /^(?:place|spread)$/,
  labels: /^label$/,
  annotations: /^annotate$/,
};

function decisions({ view, cluster, omitted }: Adoption): string[] {
  const keywordsOf = ({ keyword, settings }: Statement): string[] => [
    keyword,
    ...settings.flatMap(keywordsOf),
  ];
  const keywords = keywordsOf(cluster);
  const stated = Object.keys(subjects).filter((name) =>
    keywords.some((one) => subjects[name]?.test(one)),
  );
  return [
    ...rows([
      `Milvus ${currentText(view.milvus)}`,
      view.mode === "standalone" ? view.mode : "roles",
      ...stated,
    ]),
    ...view.stores.map((store) => `${store.kind}: ${shownStore(store, store)}`),
    ...(omitted > 0
      ? [
          `To match your files exactly, \`omit\` leaves out ${counted(omitted, "value")} that milvusc would ` +
            "otherwise add or change.",
        ]
      : []),
  ];
}

const mostKeys = 12;

/** Shortens the keys until they fit on a few lines. */
function ownKeys(own: ValueMap, depth = 8): string[] {
  const sections = [...Map.groupBy(valueEntries(own), ([path]) => keyText(path.slice(0, depth)))];
  if (sections.length > mostKeys && depth > 1) return ownKeys(own, depth - 1);
  return rows(sections.map(([key, { length }]) => (length > 1 ? `${key} (${length})` : key)));
}

const mostObjects = 3;

function otherObjects({ files, root }: View): Note[] {
  const others = objectsIn(files).filter((one) => one !== root);
  const unnamed = others.length - mostObjects;
  return others.slice(0, mostObjects).map((one, index) => {
    const rest = index === mostObjects - 1 && unnamed > 0 ? ` and ${unnamed} more` : "";
    return {
      what:
        `keep ${titleOf(one)}${rest} in a file of your own, ` +
        "because Argo CD and Flux delete objects that are no longer in any file",
      span: one.at,
    };
  });
}

export function proofScript(proof: Commands, folder: string): Script {
  const summary = [
    "This script builds the cluster file, and fails if the result differs from what is installed.",
  ];
  const nothing = "The import has not changed the cluster, so there is nothing to undo.";
  return {
    parts: [{ name: "compare", summary, commands: inFolder(folder, proof) }],
    back: { name: "go_back", summary: [nothing], commands: [`echo '${nothing}'`] },
  };
}
