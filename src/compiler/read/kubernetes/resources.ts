/** Reads the requests and limits of a container. */

import { parseQuantity } from "../../model/quantity.ts";
import type { YamlNode } from "../node.ts";
import { amountOf } from "../value.ts";
import type { Resources, Workload } from "../view.ts";
import { knownAt } from "./objects.ts";

export function resourcesOf(
  resources: YamlNode | undefined,
): Pick<Workload, "limits" | "requests"> {
  const side = (name: string): Resources => ({
    memory: amountOf(knownAt(resources, name, "memory"), (text) =>
      Math.ceil(Number(parseQuantity(text))),
    ),
    cpu: amountOf(knownAt(resources, name, "cpu"), (text) => Number(parseQuantity(text))),
    gpu: amountOf(knownAt(resources, name, "nvidia.com/gpu"), Number),
  });
  return { limits: side("limits"), requests: side("requests") };
}
