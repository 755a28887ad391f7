/** Recognizes what milvusc adds to a service for Podman and for HTTP proxies. It is no setting of the cluster. */
import type { Value } from "../../value.ts";
import type { Workload } from "../../view.ts";

/** Exactly the script of settings-files.ts, which only writes the file of `configs` if that is missing. */
const script = /^(?:#.*\n)?\[ -s (\S+) \] \|\| printenv USER_YAML >\1 \|\| exit\nexec "\$+@"\n$/;

export function withoutSettingsScript(command: readonly Value[]): readonly Value[] {
  const at = command.findIndex(({ text }) => script.test(text));
  const isOurs = at >= 2 && command[at + 1]?.text === "settings-file";
  return isOurs ? command.toSpliced(at - 2, 4) : command;
}

/** The script of volume.ts, which gives each replica its own folder for log files. */
export function withoutLogScript(command: readonly Value[]): readonly Value[] {
  const at = command.findIndex(({ text }) =>
    /^(LOG_\w+)=\$+\1\/\$+HOSTNAME exec "\$+@"$/.test(text),
  );
  const isOurs = at >= 2 && command[at + 1]?.text === "log-folder";
  return isOurs ? command.toSpliced(at - 2, 4) : command;
}

/** `hasScript`: whether the command has the settings script. */
export function withoutAdditions(
  variables: Workload["variables"],
  hasScript: boolean,
  isMilvus: boolean,
): Workload["variables"] {
  const hasProxy = [...variables.keys()].some((name) => /^https?_proxy$/i.test(name));
  const [upper, lower] = ["NO_PROXY", "no_proxy"].map((name) => variables.get(name)?.value.text);
  const isOurList =
    upper?.endsWith(`,192.168.0.0/16,\${NO_PROXY:-}`) || (upper === "*" && !isMilvus);
  const added = [
    ...(isOurList && upper === lower && !hasProxy ? ["NO_PROXY", "no_proxy"] : []),
    ...(hasScript ? ["USER_YAML"] : []),
  ];
  return new Map([...variables].filter(([name]) => !added.includes(name)));
}
