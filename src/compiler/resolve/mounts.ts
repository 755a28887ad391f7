/** `mount`: the user's own files in the containers of a role. */

import { compareText } from "../../base/text/lists.ts";
import type { Mount } from "../../ir/schema.ts";
import { type Body, type Bound, entriesOf, textArgument } from "../bind/bound.ts";
import { type DeployContext, requireSetting } from "./context.ts";

/** Sorted by path, so that a folder is mounted before a file inside it. Undefined if there are none. */
export function mountsOf(
  context: DeployContext,
  component: string,
  settings: Body | undefined,
): Mount[] | undefined {
  const written = settings === undefined ? [] : entriesOf(settings, "mount");
  const mounts = written.map((bound) => readMount(context, component, bound));
  return mounts.length === 0 ? undefined : mounts.sort((a, b) => compareText(a.path, b.path));
}

function readMount(context: DeployContext, component: string, bound: Bound): Mount {
  const path = textArgument(bound, "path") ?? "";
  context.record.written(["components", component, "mounts", path], bound.words);
  const [configmap, secret] = [bound.settings.get("configmap"), bound.settings.get("secret")];
  if (configmap !== undefined && secret !== undefined)
    context.report("invalid-arguments", "either", {
      at: secret.words,
      params: { name: "mount", first: "configmap", second: "secret" },
      help: "Remove either `configmap` or `secret`.",
    });
  const named = secret ?? configmap;
  if (named === undefined && bound.settings.invalid === undefined)
    requireSetting(context, bound, "from");
  return {
    path,
    from: textArgument(bound.settings.get("from"), "source"),
    object: named && {
      kind: named === secret ? "secret" : "configmap",
      name: textArgument(named, "name") ?? "",
      key: textArgument(named, "key"),
    },
  };
}
