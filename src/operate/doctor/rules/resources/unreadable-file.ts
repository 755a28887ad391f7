import { isWithin } from "../../../../base/text/posix-paths.ts";
import { pathWord } from "../../../../base/text/shell.ts";
import { findLine } from "../../../../catalog/version.ts";
import type { Member, System } from "../../../cluster/system.ts";
import { hasSignature, loggedByUnready, type Sighting } from "../../evidence/evidence.ts";
import { plainStep, restart } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

export const unreadableFile = defineSystemRule({
  code: "unreadable-file",
  severity: "error",
  effect: "starts",
  summary: "a container doesn't have permission to read a mounted file, such as its TLS key",
  symptoms: ["Milvus 3.0 with TLS exits with code 134"],
  why:
    "A mounted file keeps its owner and permissions from the host. Milvus 3.0 runs as user 999, and a newly " +
    "created key is only readable by its owner.",
  help:
    "Give the container's group read access to the file. For Milvus 3.0, run `chgrp 999 FILE` and " +
    "`chmod g+r FILE` on the host. If you use SELinux, also label the file. On Kubernetes, set `fsGroup` or " +
    "the volume's `defaultMode`.",
  source: "docs.docker.com/reference/compose-file/services/#secrets",
  messages: { denied: message`${"who"} can't read ${"path"}: permission denied` },
  check(system, report) {
    // That rule has the text of any denied access.
    const denials = loggedByUnready(system, "unwritable-folder").filter(findUnreadablePath);
    const [first] = denials;
    const path = first && findUnreadablePath(first);
    if (first === undefined || path === undefined) return;

    const source = findReadOnlyMount(first.member, path)?.source;
    const group = hostGroupOf(first.member, system);
    const finding = findingOf(denials, system);
    report("denied", {
      ...finding,
      commands:
        source && group
          ? [
              plainStep(writeGrantCommand(source, group, "rX")),
              ...restart(
                system,
                denials.map(({ member }) => member),
              ),
            ]
          : [],
      params: { ...finding.params, path },
    });
  },
});

/** Returns the path in a logged "permission denied", if the container only wanted to read it. */
export function findUnreadablePath({ member, entry: { text } }: Sighting): string | undefined {
  const path = /([^\s"]+): permission denied/i.exec(text)?.[1];
  if (path === undefined) return undefined;

  const isCertificate = hasSignature(text, "unreadable-file", "server");
  return isCertificate || findReadOnlyMount(member, path) ? path : undefined;
}

/** Returns the command that opens a file or a whole folder of the host to a group. The owner keeps its access. */
export function writeGrantCommand(path: string, group: number, rights: "rX" | "rwX"): string {
  // With -H, chgrp follows a path that is a link, as the engine and chmod do.
  return `sudo chgrp -RH ${group} ${pathWord(path)} && sudo chmod -R g+${rights} ${pathWord(path)}`;
}

function findReadOnlyMount({ mounts }: Member, path: string): Member["mounts"][number] | undefined {
  return mounts.find(
    (mount) => mount.kind === "folder" && mount.isReadOnly && isWithin(path, mount.path),
  );
}

/** With a rootless engine, groups have other numbers on the host. */
function hostGroupOf({ role, user }: Member, { platform, running }: System): number | undefined {
  if (running === undefined || platform.isRootless) return undefined;

  const ofImage = role === "milvus" ? findLine(running.milvus.text)?.imageUser : undefined;
  return Number(user?.split(":")[1]) || ofImage?.gid;
}
