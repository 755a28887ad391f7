import type { System } from "../../../cluster/system.ts";
import type { serviceSpanOf } from "../../rule.ts";

export function imageLine({ file }: System): ReturnType<typeof serviceSpanOf> {
  return file?.workloads.find(({ product }) => product === "milvus")?.image?.at;
}
