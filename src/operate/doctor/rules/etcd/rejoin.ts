/** The commands that replace a member of etcd on Kubernetes. The other members run until it is back. */
import { shellWord } from "../../../../base/text/shell.ts";
import type { Member, System } from "../../../cluster/system.ts";
import { chained, exec, plainStep, type RemedyStep, toolStep } from "../../remedies.ts";

const stateFlag = "initial-cluster-state";
const stateVariable = "ETCD_INITIAL_CLUSTER_STATE";

/** The value of a flag of etcd, or of its variable. */
function settingOf({ command, variables }: Member, flag: string): string | undefined {
  const [, value] = new RegExp(`-${flag}[= ]([^\\s"']+)`).exec(command.join(" ")) ?? [];
  return value ?? variables[`ETCD_${flag.toUpperCase().replaceAll("-", "_")}`];
}

/** Pairs of a member's name and its peer URL. */
export function initialMembersOf(member: Member): readonly (readonly string[])[] {
  return (settingOf(member, "initial-cluster")?.split(",") ?? []).map((pair) => pair.split("="));
}

/** Empty unless the member is the pod of a StatefulSet that names all members. */
export function rejoinSteps(system: System, lost: Member, peer: Member): readonly RemedyStep[] {
  const members = initialMembersOf(lost);
  const [, url] = members.find(([name]) => name === lost.name) ?? [];
  if (lost.pod?.owner !== "StatefulSet" || url === undefined || url.includes("$")) return [];

  const etcdctl = (words: string): string => exec(system, peer, `etcdctl member ${words}`).command;
  const pod = shellWord(lost.name);
  const claims = lost.mounts.filter(
    ({ kind, source }) => kind === "claim" && source.endsWith(`-${lost.name}`),
  );
  // The start script of the chart's image adds the member itself.
  const addsItself = lost.variables.ETCD_ON_K8S !== undefined;
  const state = stateSteps(system, lost);
  if (state === undefined) return [];

  return chained([
    ...state.before,
    plainStep(`members=$(${etcdctl("list")})`),
    plainStep(`id=$(echo "$members" | grep -F ${shellWord(url)} | cut -d, -f1)`),
    plainStep(`{ [ -z "$id" ] || ${etcdctl('remove "$id"')}; }`),
    ...(addsItself ? [] : [plainStep(etcdctl(`add ${pod} ${shellWord(`--peer-urls=${url}`)}`))]),
    ...claims.map(({ source }) => toolStep(system, `delete pvc ${shellWord(source)} --wait=false`)),
    toolStep(system, `delete pod ${pod}`, "replaces"),
    toolStep(
      system,
      `wait ${setOf(lost)} --for=jsonpath='{.status.readyReplicas}'=${members.length} --timeout=10m`,
    ),
    ...state.after,
  ]);
}

function setOf({ service }: Member): string {
  return shellWord(`statefulset/${service}`);
}

/**
 * An empty member joins only in the state `existing`. `OnDelete` keeps that change from restarting the other members,
 * which are the quorum. Undefined if a script sets the state.
 */
function stateSteps(
  system: System,
  lost: Member,
): Record<"before" | "after", readonly RemedyStep[]> | undefined {
  if (settingOf(lost, stateFlag) === "existing") return { before: [], after: [] };

  const set = setOf(lost);
  const strategy = (fields: object): RemedyStep =>
    toolStep(system, `patch ${set} -p '${JSON.stringify({ spec: { updateStrategy: fields } })}'`);
  const hold = strategy({ type: "OnDelete", rollingUpdate: null });
  const release = [
    strategy({ type: "RollingUpdate", rollingUpdate: { partition: 0 } }),
    toolStep(system, `rollout status ${set}`),
  ];

  // The variable stays, because each `helm upgrade` sets it too.
  if (!lost.command.some((word) => word.includes(stateFlag))) {
    const variable = `set env ${set} -c ${shellWord(lost.pod?.container ?? "")} ${stateVariable}=existing`;
    return { before: [hold, toolStep(system, variable)], after: release };
  }

  const { command, entryWords = 0 } = lost;
  const index = command.indexOf(`--${stateFlag}=new`);
  if (index === -1) return undefined;

  const place = index < entryWords ? `command/${index}` : `args/${index - entryWords}`;
  const container = "/spec/template/spec/containers/0";
  const replaceFlag = (state: string): RemedyStep => {
    const patch = [
      { op: "test", path: `${container}/name`, value: lost.pod?.container },
      { op: "replace", path: `${container}/${place}`, value: `--${stateFlag}=${state}` },
    ];
    return toolStep(system, `patch ${set} --type=json -p '${JSON.stringify(patch)}'`);
  };
  return {
    before: [hold, replaceFlag("existing")],
    after: [replaceFlag("new"), ...release],
  };
}
