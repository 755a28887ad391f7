/** The flags of `diff` and `import` that say what a hand-written file does not. */
import type { Given } from "../compiler/read/view.ts";
import type { Call, Option } from "./command.ts";
import { versionOption } from "./compiler.ts";

export const givenOptions: readonly Option[] = [
  { name: "project", value: "NAME", summary: "the Compose project of a hand-written file" },
  { name: "release", value: "NAME", summary: "the Helm release of hand-written values" },
  { name: "namespace", value: "NAME", summary: "the namespace of hand-written files" },
  { name: "chart", value: "VERSION", summary: "the Helm chart of hand-written values" },
  { name: "milvus", value: "VERSION", summary: "the Milvus version of an image that names none" },
];

export function givenOf(call: Call): Given {
  const { value } = call;
  const place = {
    project: value("project"),
    release: value("release"),
    namespace: value("namespace"),
  };
  return { place, chart: versionOption(call, "chart"), milvus: versionOption(call, "milvus") };
}
