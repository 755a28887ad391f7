import { type EngineHost, startingUnits } from "../../../cluster/observations/host.ts";
import { namesOf } from "../../evidence/evidence.ts";
import {
  findUnrestarted,
  firstPodmanForUnlessStopped,
  listBootPolicies,
  listNeeded,
} from "../../evidence/startup.ts";
import { edit, plainStep, type RemedyStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

function enable({ engine, user, isEngineStopped }: EngineHost): RemedyStep {
  const systemctl = user ? "systemctl --user" : "sudo systemctl";
  const now = isEngineStopped ? " --now" : "";
  return plainStep(`${systemctl} enable${now} ${startingUnits[engine]}`);
}

export const missingAutostart = defineSystemRule({
  code: "missing-autostart",
  severity: "warning",
  effect: "replaces",
  summary: "Milvus won't start automatically after a reboot",
  symptoms: ["Milvus stays down after a reboot"],
  why: "At boot, containers only start if the engine's systemd unit is enabled and their restart policy asks for it.",
  help:
    "Enable `docker.service` or `podman-restart.service`, using `systemctl --user` if the engine is rootless. " +
    `With Podman older than ${firstPodmanForUnlessStopped}, also add \`restart always\` to \`target compose\`.`,
  source: "docs.docker.com/engine/install/linux-postinstall; containers/podman#28328",
  messages: {
    stopped: message`Docker isn't running, and it won't start automatically after a reboot`,
    unit: message`Milvus won't start after a reboot, because ${"unit"} isn't enabled`,
    policy: message`${"who"} won't start after a reboot, because the restart policy is \`${"policy"}\``,
  },
  check(system, report) {
    const { host } = system;
    if (host === undefined) return;

    const unit = startingUnits[host.engine];
    const disabled = {
      at: undefined,
      seen: [`${unit} is disabled${host.user ? " for this user" : ""}`],
      effect: "none",
      commands: [enable(host)],
    } as const;
    const help =
      "Enable the systemd unit with the command below. At boot, it will also start any other containers whose " +
      "restart policy asks for it.";
    if (host.isUnitEnabled === false && host.isEngineStopped)
      report("stopped", { ...disabled, help });
    if (host.isUnitEnabled === false && listNeeded(system).length > 0)
      report("unit", { ...disabled, help, params: { unit } });

    const unrestarted = findUnrestarted(system);
    const [first] = unrestarted;
    if (first?.restartPolicy === undefined) return;

    const wanted = listBootPolicies(system).at(-1);
    const needsAlways = wanted === "always";
    const change = edit(
      system,
      `add \`restart ${wanted}\` to \`target compose\``,
      `set \`restart: ${wanted}\` on each service`,
    );
    report("policy", {
      at: serviceSpanOf(first, "restart"),
      seen: [],
      // Whoever has chosen `no` or `on-failure` may start the cluster in another way.
      severity: first.restartPolicy === "unless-stopped" ? "warning" : "note",
      why: needsAlways
        ? `At boot, Podman older than ${firstPodmanForUnlessStopped} only starts containers whose restart ` +
          "policy is `always`."
        : undefined,
      help:
        `Unless your own systemd unit starts these containers, ${change}.` +
        (needsAlways
          ? " With this policy, a reboot will also start a cluster that you stopped on purpose."
          : ""),
      params: { who: namesOf(unrestarted), policy: first.restartPolicy },
    });
  },
});
