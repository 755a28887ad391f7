import { shellWord } from "../../../../base/text/shell.ts";
import { listNeeded } from "../../evidence/startup.ts";
import { plainStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const missingLinger = defineSystemRule({
  code: "missing-linger",
  severity: "warning",
  effect: "none",
  summary: "Milvus runs on rootless Docker or Podman, and stops when the user logs out",
  symptoms: ["all containers stop soon after the last logout"],
  why:
    "When a user's last session ends, systemd stops that user's services and containers, unless lingering is " +
    "enabled for the user.",
  help:
    "Enable lingering with `sudo loginctl enable-linger USER`. " +
    "All of that user's services will then start at boot.",
  source: "docs.docker.com/engine/security/rootless; loginctl(1)",
  messages: { stops: message`Milvus will stop when user "${"user"}" logs out` },
  check(system, report) {
    const { name, lingers } = system.host?.user ?? {};
    if (lingers !== false || name === undefined || listNeeded(system).length === 0) return;

    report("stops", {
      at: undefined,
      seen: [
        `the container engine is rootless, and \`loginctl show-user ${shellWord(name)}\` shows Linger=no`,
      ],
      help: "Enable lingering with the command below. All of this user's services will then start at boot.",
      commands: [plainStep(`sudo loginctl enable-linger ${shellWord(name)}`)],
      params: { user: name },
    });
  },
});
