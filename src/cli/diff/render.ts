/** Gives the comparison the real Kustomize and Helm, unless the project file says no. */
import type { GitHost } from "../../base/host/git.ts";
import type { Renderer } from "../../base/host/host.ts";
import { createRenderer } from "../../base/host/render.ts";
import { Projects } from "../../review/repository/files/projects.ts";
import { topOf } from "../../review/repository/files/sources.ts";
import { renderBoth } from "../../review/repository/render/render.ts";
import type { DiffPlan, Rendered, RenderRoot } from "../../review/repository/session.ts";
import type { Call } from "../command.ts";

/** One for each run, because its limit on time is that of the run. */
const renderers = new WeakMap<DiffPlan, Renderer>();

export async function render(
  call: Call,
  git: GitHost | undefined,
  plan: DiffPlan,
  root: RenderRoot,
): Promise<Rendered> {
  const { host } = call;
  // The old side counts too, so that a pull request cannot turn rendering on for itself.
  const projects = [
    await new Projects(git ?? host).load(root.oldFolder),
    await new Projects(host).load(root.newFolder),
  ];
  if (projects.some((project) => project?.render === false))
    return { unavailable: ".milvusc.yaml has `render: false`" };
  const [first = ".", second = first] = call.operands;
  const [oldTop, newTop] = [topOf(host, first, plan.root), topOf(host, second, plan.root)];
  const renderer =
    renderers.get(plan) ??
    createRenderer({
      searched: host.variable("PATH") ?? "",
      watcher: host.tools,
      untrusted: [oldTop, newTop],
      commit: git?.id,
    });
  renderers.set(plan, renderer);
  const old = { files: git ?? host, disk: host, top: oldTop, isIgnored: git?.isIgnored };
  return await renderBoth(
    { plan, renderer, old, now: { files: host, disk: host, top: newTop } },
    root,
  );
}
