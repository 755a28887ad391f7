import type { Member } from "../../system.ts";

export const mebibyte = 2 ** 20;

/** Whether it is a process of Kafka or Pulsar that has messages on its disk. */
export function holdsMessages({ component }: Member): boolean {
  return ["kafka", "pulsar", "pulsar-bookie"].includes(component);
}
