/**
 * Recognizes a start script of a store that cannot move its data: it only waits, checks, sets logins and fills buckets,
 * and then starts the server with its folder written out. The folders of both sides can then be compared as usual.
 */

import { isWithin, normalPath } from "../../base/text/posix-paths.ts";
import { programOf } from "../../view/cluster/commands.ts";
import { mountOf } from "../../view/paths.ts";
import { currentText } from "../../view/value.ts";
import { type Disk, unreadReasonsOf, type View, type Workload } from "../../view/view.ts";
import { keyWeight } from "./harmless.ts";

/** A view, and the text of a file by its path from the view's main file. */
export interface ViewWithFiles {
  readonly view: View;
  read(path: string): string | undefined;
}

const serverStart =
  /(?<=^|[\s;&])(?:exec +)?[\w/]*(?:minio +server|etcd(?= .*-data-dir))(?= (?:.*[ ="'])?\/)[^;&|$`\n]*\s*$/;
const keywords = /^(?:(?:if|then|elif|else|fi|while|until|do|done|esac|export|[!{}])(?:\s+|$))+/;
const harmlessCommand =
  /^(?:\[\[?|:|test|true|echo|printf|cat|tr|grep|wc|sleep|exit|set|umask|ulimit|mkdir|chmod|chown)(?:\s|$)/;
const bucketSetup = /^(?:\/[\w/]+\/)?mc +(?:alias|ready|mb|anonymous) /;
/** Only into a bucket, and not into a folder of the server. */
const upload = /^(?:\/[\w/]+\/)?mc +cp .* \w[^\s/]*\/\S*$/;

/** Returns the reasons for "not read" that are only about such scripts, on each side that has them. */
export function findHarmlessScripts(
  ...sides: readonly [ViewWithFiles, ViewWithFiles]
): readonly string[] {
  const reasons = sides
    .flatMap(({ view }) => view.stores.flatMap(unreadReasonsOf))
    .filter(({ cause }) => cause?.kind === "script");

  const isHarmless = (name: string | undefined): boolean => {
    const starts = sides.flatMap((side) =>
      side.view.workloads
        .filter((server) => server.name === name)
        .map((server) => ({
          line: startLineOf(server, side),
          isInFile: scriptFileOf(server, side) !== undefined,
        })),
    );
    // The reader only takes the data folder from a script that stands in the command.
    const isComparable = starts.every(
      ({ line, isInFile }) => !isInFile || starts.every((other) => other.line === line),
    );
    return starts.length > 0 && isComparable && starts.every(({ line }) => line !== undefined);
  };
  return reasons.filter(({ cause }) => isHarmless(cause?.subject)).map(({ why }) => why);
}

/**
 * If a store starts from a script in a file, the reader takes all that it mounts for data. This keeps only the mounts
 * that have to do with a folder in the script's last line.
 */
export function withScriptedDisks(files: ViewWithFiles): View {
  const { view } = files;
  const mayHoldData = ({ workload, path }: Disk): boolean => {
    const server = view.workloads.find(({ name }) => name === workload);
    const line = server && scriptFileOf(server, files) && startLineOf(server, files);
    // MINIO_VOLUMES overrides the arguments.
    if (!line || !/^server [^{]*$/.test(line) || server?.variables.has("MINIO_VOLUMES"))
      return true;
    const folders = line.match(/(?<![\w:/])\/\S*/g) ?? [];
    return folders
      .map(normalPath)
      .some((folder) => isWithin(folder, path) || isWithin(path, folder));
  };

  if (view.stores.every(({ disks }) => disks.every(mayHoldData))) return view;
  const stores = view.stores.map((store) => ({ ...store, disks: store.disks.filter(mayHoldData) }));
  return { ...view, stores };
}

/** Returns the arguments with which the server starts. Undefined if a script before that might move its data. */
export function startLineOf(server: Workload, files: ViewWithFiles): string | undefined {
  const { words, script } = programOf(server.command);
  const plain = (line: string): string =>
    line
      .replace(/^(?:exec +)?(?:[\w/]*(?:minio|etcd) +)?|["']/g, "")
      .replace(/\s+/g, " ")
      .trim();
  const file = scriptFileOf(server, files);
  if (script === undefined && file === undefined) return plain(words.map(currentText).join(" "));

  const text = (file ?? currentText(script)).replaceAll("\\\n", " ");
  const [line] = serverStart.exec(text) ?? [];
  const isHarmless = line && splitCommands(text.replace(serverStart, "")).every(isHarmlessCommand);
  return isHarmless ? plain(line) : undefined;
}

/** Returns the text of the mounted file in `sh FILE`, or of one that is the command itself. */
function scriptFileOf({ command, mounts }: Workload, { read }: ViewWithFiles): string | undefined {
  const { words, script } = programOf(command);
  const { mount, below } = (script === undefined && mountOf(mounts, currentText(words[0]))) || {};
  const source = currentText(mount?.source);
  return mount?.kind === "folder" ? read(below ? `${source}/${below}` : source) : undefined;
}

/** The simple commands of a script, without comments and quoted text. Command substitutions count as commands. */
function splitCommands(script: string): readonly string[] {
  const keepSubstitutions = (text: string): string =>
    text.startsWith('"') && /\$\(|`/.test(text) ? text.slice(1, -1) : "";
  return script
    .replace(/"(?:\\.|[^"\\])*"|'[^']*'|(?<!\S)#.*/g, keepSubstitutions)
    .replace(/(?:\bcase\s[^\n;()`]*?\bin\s|;;)\s*[^\n;()`]*\)/g, ";")
    .replace(/[\d&]?>(?:&\d| *\/dev\/null)/g, "")
    .split(/[;&|\n()`]/)
    .map((command) => command.trim().replace(keywords, ""))
    .filter(Boolean);
}

function isHarmlessCommand(command: string): boolean {
  if (command.includes(">")) return false;

  const variable = /^(\w+)=\S*$/.exec(command)?.[1] ?? /^[A-Z_]+$/.exec(command)?.[0];
  if (variable === undefined)
    return [harmlessCommand, bucketSetup, upload].some((pattern) => pattern.test(command));
  return variable === variable.toLowerCase() || keyWeight([variable]) !== "unknown";
}
