/**
 * Recognizes an inline start script of a store that cannot move its data: it only waits, checks and sets logins, and
 * then starts the server with its folder written out. The folders of both sides can then be compared as usual.
 */
import { programOf } from "../../compiler/read/cluster/commands.ts";
import { currentText } from "../../compiler/read/value.ts";
import { type UnreadReason, unreadReasonsOf, type View } from "../../compiler/read/view.ts";
import { keyWeight } from "./harmless.ts";

const serverStart =
  /(?<=^|[\s;&])(?:exec +)?[\w/]*(?:minio +server|etcd(?= .*-data-dir))(?= (?:.*[ ="'])?\/)[^;&|$`\n]*\s*$/;
const keywords = /^(?:(?:if|then|elif|else|fi|while|until|do|done|esac|export|[!{}])(?:\s+|$))+/;
const harmlessCommand =
  /^(?:\[\[?|:|test|true|echo|printf|cat|tr|grep|wc|sleep|exit|set|umask|ulimit|mkdir|chmod|chown)(?:\s|$)/;
const bucketSetup = /^mc +(?:alias|ready|mb|anonymous) /;

/** Returns the reasons for "not read" that are only about such scripts, on each side that has them. */
export function findHarmlessScripts(before: View, after: View): readonly string[] {
  const scripts = [before, after].flatMap((view) =>
    view.stores
      .flatMap(unreadReasonsOf)
      .filter(({ cause }) => cause?.kind === "script")
      .map((reason) => ({ why: reason.why, isHarmless: isHarmlessScript(reason, view) })),
  );
  return scripts
    .map(({ why }) => why)
    .filter((why) => scripts.every((script) => script.why !== why || script.isHarmless));
}

function isHarmlessScript({ cause }: UnreadReason, { workloads }: View): boolean {
  const server = workloads.find(({ name }) => name === cause?.subject);
  const script = server && programOf(server.command).script;
  const text = currentText(script).replaceAll("\\\n", " ");
  if (!serverStart.test(text)) return false;

  return splitCommands(text.replace(serverStart, "")).every(isHarmlessCommand);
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
  if (variable === undefined) return harmlessCommand.test(command) || bucketSetup.test(command);
  return variable === variable.toLowerCase() || keyWeight([variable]) !== "unknown";
}
