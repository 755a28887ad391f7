import { minimumVersions } from "../../../../catalog/minimum-versions.ts";
import { get } from "../../../../view/node.ts";
import { isBefore } from "../../../cluster/docker/versions.ts";
import { isServing } from "../../../cluster/system.ts";
import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

const firstInlineConfigs = "2.23.1";

export const oldEngine = defineSystemRule({
  code: "old-engine",
  severity: "error",
  effect: "replaces",
  summary: "Docker or Compose is too old, or Compose is missing",
  symptoms: [
    "`docker: 'compose' is not a docker command`",
    "`Additional property content is not allowed`",
  ],
  why: "Docker versions before 20.10.10 block a system call that current images use to start threads.",
  help: "Install a current version of Docker, with the Compose plugin.",
  source: "zilliztech/milvus_cli#86; docs.docker.com/reference/compose-file/configs",
  messages: {
    threads: message`the container engine doesn't let ${"who"} start threads`,
    old: message`${"what"} is older than the minimum version, ${"least"}`,
    missing: message`Compose isn't installed`,
  },
  check(system, report) {
    const { tool, version, composeVersion } = system.platform;
    const found = loggedByUnready(system, "old-engine");
    if (found.length > 0) report("threads", findingOf(found, system));
    if (found.length > 0 || system.file === undefined || isServing(system)) return;
    const old = { at: undefined, seen: [], severity: "warning" } as const;
    if (
      tool === "docker" &&
      isBefore(version, minimumVersions.docker) &&
      !isBefore(version, "10.0.0")
    )
      report("old", {
        ...old,
        params: { what: `Docker ${version}`, least: minimumVersions.docker },
      });
    if (composeVersion === "none" && system.members.length === 0)
      report("missing", {
        ...old,
        seen: [`\`${tool} compose version\` fails`],
        why: "You need Compose to start this deployment.",
        help: `Install the Compose plugin${tool === "podman" ? " or podman-compose" : ""}.`,
      });
    const configs = [...(get(system.file.root, "configs")?.fields?.values() ?? [])];
    const inline = configs.map((one) => get(one, "content")).find(Boolean);
    // podman-compose has versions of its own, from 1.0.
    if (
      inline &&
      isBefore(composeVersion, firstInlineConfigs) &&
      (tool === "docker" || !isBefore(composeVersion, "2.0.0"))
    )
      report("old", {
        at: inline.keyAt,
        seen: [],
        why: "Older versions of Compose reject configs that have inline `content`.",
        params: { what: `Compose ${composeVersion}`, least: minimumVersions.compose },
      });
  },
});
