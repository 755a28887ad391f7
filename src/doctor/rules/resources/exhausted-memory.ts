import { defineLogRule, message } from "../../rule.ts";

export const exhaustedMemory = defineLogRule({
  code: "exhausted-memory",
  severity: "error",
  effect: "replaces",
  summary: "Milvus refuses to load or to write, because its memory is nearly full",
  symptoms: ["`load_collection` fails or never returns", "`deny to write`"],
  why: "Milvus stops loading at 90 % of its memory, and stops writing at 95 %.",
  help: "Raise the memory limit, add query nodes, or release collections that nobody searches.",
  source: "milvus-io/milvus#32621, milvus-io/milvus#33913",
  message: message`${"who"} has no memory left for loading or writing`,
});
