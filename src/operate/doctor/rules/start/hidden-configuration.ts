import { isWithin } from "../../../../base/text/posix-paths.ts";
import { sharesLoopback } from "../../evidence/clients.ts";
import { loggedByUnready } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

export const hiddenConfiguration = defineSystemRule({
  code: "hidden-configuration",
  severity: "error",
  effect: "replaces",
  summary: "a mount hides or replaces the image's milvus.yaml",
  symptoms: ["exit code 134 right after startup"],
  why:
    "The image's milvus.yaml gives each part of Milvus its own port. Without it, they all " +
    'try to use the same port inside the container, so the "address already in use" error isn\'t about the host.',
  help:
    "Mount only a file with your changes, at /milvus/configs/user.yaml. If the mount's source file didn't " +
    "exist, Docker or Podman has created a directory with that name, which you need to remove.",
  source: "milvus-io/milvus#29487",
  messages: { hidden: message`${"who"} can't find the milvus.yaml that comes with the image` },
  check(system, report) {
    const found = loggedByUnready(system, "hidden-configuration");
    const member = found[0]?.member;
    if (member === undefined) return;
    const folder = member.variables.MILVUSCONF?.replace(/\/$/, "") ?? "/milvus/configs";
    const mount = member.mounts.find(({ path }) => isWithin(`${folder}/milvus.yaml`, path));
    // On the host's network, another program can really have the port.
    if (mount === undefined && sharesLoopback(member)) return;
    const finding = findingOf(found, system);
    report("hidden", {
      ...finding,
      at: member.workload?.mounts.find(({ path }) => path === mount?.path)?.at ?? finding.at,
      seen: [
        ...(mount ? [`${mount.source || "a volume"} is mounted at ${mount.path}`] : []),
        ...finding.seen,
      ],
      ...(mount &&
        !mount.path.endsWith("/milvus.yaml") && {
          help:
            `Remove the mount at ${mount.path}, which hides that file. To change settings, mount only a ` +
            `single file with your changes, at ${folder}/user.yaml.`,
        }),
      commands: apply(system),
    });
  },
});
