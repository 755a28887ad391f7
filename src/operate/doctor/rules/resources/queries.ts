import type { Span } from "../../../../base/text/source.ts";
import { formatAmount } from "../../../../ir/quantity.ts";
import type { Space } from "../../../cluster/observations/observations.ts";
import type { Member, System } from "../../../cluster/system.ts";
import { memoryOf } from "../../evidence/room.ts";
import {
  apply,
  applyProgram,
  edit,
  isKubernetes,
  type RemedyStep,
  writeSetting,
} from "../../remedies.ts";
import { serviceSpanOf } from "../../rule.ts";

export const mebibyte = 2 ** 20;

/** Whether it is a process of Kafka or Pulsar that has messages on its disk. */
export function holdsMessages({ component }: Member): boolean {
  return ["kafka", "pulsar", "pulsar-bookie"].includes(component);
}

export function isLowOnSpace({ free, size }: Space): boolean {
  return free < Math.min(size / 10, 5120 * mebibyte);
}

export function memorySpanOf(member: Member): Span | undefined {
  return member.workload?.limits.memory?.at ?? serviceSpanOf(member);
}

/** Returns the edit that gives a container twice its memory, unless the host is what lacks it. */
export function adviseOnMemory(
  system: System,
  member: Member,
): { readonly help: string; readonly commands: readonly RemedyStep[] } {
  const { memoryLimit, role } = member;
  const remedy = "Add memory to the host, stop other processes, or release collections.";
  if (!memoryLimit)
    return {
      help: `The container has no memory limit, so it's the host that is short of memory. ${remedy}`,
      commands: [],
    };
  if (!member.wasOutOfMemory && memoryOf(member)?.isLimit === false)
    return {
      help: `The host has less memory available than the container's limit allows. ${remedy}`,
      commands: [],
    };

  const least = (role === "milvus" ? 4096 : 1024) * mebibyte;
  const wanted = formatAmount(Math.max(2 * memoryLimit, least));
  const raise = edit(
    system,
    writeSetting(system, member, `memory ${wanted}`),
    `set the container's limit to ${wanted.replace("i", isKubernetes(system) ? "i" : "")}`,
  );
  return {
    help: `To give it more memory, ${raise}.${applyProgram(system) ? "" : " Then apply the change."}`,
    commands: apply(system),
  };
}
