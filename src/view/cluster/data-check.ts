/** Recognizes the data check in the containers that milvusc emits, so that it is not taken for a start script. */
import { checkPrefix } from "../../ir/data-check.ts";
import type { Value } from "../value.ts";
import type { Workload } from "../view.ts";

/** The path of the script in a container: on Compose, or on Kubernetes. */
export function isCheckFile(path: unknown): boolean {
  return path === "/data-check.sh" || path === "/data-check/data-check.sh";
}

/** The words that the check runs in the end, or the whole command if it has no check. */
export function withoutCheck(command: readonly Value[]): readonly Value[] {
  const texts = command.map(({ text }) => text);
  const shell = texts.indexOf("bash");
  const [first, script = "", name] = texts.slice(shell + 1);
  const isInline = first === "-c" && name === "data-check" && /\nexec "\$+@"\n$/.test(script);
  const length = isInline ? 4 : isCheckFile(first) ? 2 : 0;
  return shell === -1 ? command : command.toSpliced(shell, length);
}

/** Whether a container has the record or the script of the check at this path. */
export function isCheckMount(path: string): boolean {
  return /^\/data-check(?:-names|-label|\.sh)?$/.test(path);
}

type Settings = Pick<Workload, "variables" | "mounts">;

/** Leaves out the variables, the record and the script of the check, which hold none of Milvus' settings or data. */
export function withoutCheckSettings({ variables, mounts }: Settings): Settings {
  return {
    variables: new Map([...variables].filter(([name]) => !name.startsWith(checkPrefix))),
    mounts: mounts.filter(({ path }) => !isCheckMount(path)),
  };
}
