/** The flags of `diff` and `import` that say what a hand-written file does not. */
import type { Given } from "../view/view.ts";
import type { Call, Option } from "./command.ts";
import { versionOption } from "./compiler.ts";

export const givenOptions: readonly Option[] = [
  { name: "project", value: "NAME", summary: "the project name of your existing Compose file" },
  { name: "release", value: "NAME", summary: "the release name for your existing Helm values" },
  { name: "namespace", value: "NAME", summary: "the namespace for your existing YAML" },
  { name: "chart", value: "VERSION", summary: "the chart version for your existing Helm values" },
  {
    name: "milvus",
    value: "VERSION",
    summary: "the Milvus version, if the image tag doesn't specify one",
  },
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
