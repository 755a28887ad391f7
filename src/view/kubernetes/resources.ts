/** Reads the requests and limits of a container. */

import { parseQuantity } from "../../ir/quantity.ts";
import { entriesAt, type YamlNode } from "../node.ts";
import { amountOf } from "../value.ts";
import type { Resources, Workload } from "../view.ts";
import { knownAt } from "./objects.ts";

/** NVIDIA's MIG and time slicing, and the shared GPUs of Alibaba Cloud and Volcano. */
const gpuShare =
  /^(?:nvidia\.com\/(?:mig-|gpu\.shared$|vgpu$)|aliyun\.com\/gpu-|volcano\.sh\/v?gpu-number$)/;

export function resourcesOf(
  resources: YamlNode | undefined,
): Pick<Workload, "limits" | "requests"> {
  const side = (name: string): Resources => ({
    memory: amountOf(knownAt(resources, name, "memory"), (text) =>
      Math.ceil(Number(parseQuantity(text))),
    ),
    cpu: amountOf(knownAt(resources, name, "cpu"), (text) => Number(parseQuantity(text))),
    gpu: amountOf(knownAt(resources, name, "nvidia.com/gpu"), Number),
    gpuShares: gpuSharesOf(resources, name),
  });
  return { limits: side("limits"), requests: side("requests") };
}

function gpuSharesOf(resources: YamlNode | undefined, side: string): Resources["gpuShares"] {
  const [key] = entriesAt(resources, side).find(([name]) => gpuShare.test(name)) ?? [];
  return key === undefined ? undefined : amountOf(knownAt(resources, side, key), Number);
}
