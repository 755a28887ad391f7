import type { serviceSpanOf } from "../../rule.ts";
import type { System } from "../../system.ts";

export function imageLine({ file }: System): ReturnType<typeof serviceSpanOf> {
  return file?.workloads.find(({ product }) => product === "milvus")?.image?.at;
}
