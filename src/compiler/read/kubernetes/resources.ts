/** Reads the requests and limits of a container. */
import type { YamlNode } from "../node.ts";
import { amountOf } from "../value.ts";
import type { Resources, Workload } from "../view.ts";
import { knownAt } from "./objects.ts";

export function resourcesOf(
  resources: YamlNode | undefined,
): Pick<Workload, "limits" | "requests"> {
  const side = (name: string): Resources => ({
    memory: amountOf(knownAt(resources, name, "memory"), (text) => Math.ceil(quantityOf(text))),
    cpu: amountOf(knownAt(resources, name, "cpu"), quantityOf),
    gpu: amountOf(knownAt(resources, name, "nvidia.com/gpu"), Number),
  });
  return { limits: side("limits"), requests: side("requests") };
}

export function quantityOf(text: string): number {
  const [, number, unit = "", binary] = /^([\d.]+(?:e\d+)?)(?:([mkKMGTP])(i)?)?$/.exec(text) ?? [];
  if (unit === "m") return Number(number) / 1000;
  return Number(number) * (binary ? 1024 : 1000) ** " KMGTP".indexOf(unit.toUpperCase());
}
