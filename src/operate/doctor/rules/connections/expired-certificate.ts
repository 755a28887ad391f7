import { counted } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import type { Member, System } from "../../../cluster/system.ts";
import { describeServed, isValid, listServed, type Served } from "../../evidence/certificates.ts";
import { applyProgram, isKubernetes, type RemedyStep, restart, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const daySeconds = 86_400;

export const expiredCertificate = defineSystemRule({
  code: "expired-certificate",
  severity: "error",
  effect: "starts",
  summary: "the Milvus TLS certificate has expired, expires soon or isn't valid yet",
  symptoms: ["`certificate has expired`"],
  why:
    "Clients that verify the certificate can only connect while it's valid. Milvus only reads the certificate " +
    "at startup.",
  help: "Replace the certificate and its key with valid ones, in the same files or Secret. Then restart Milvus.",
  source: "milvus-io/milvus internal/distributed/proxy/service.go @2.6.11",
  messages: {
    expired: message`the Milvus TLS certificate has expired`,
    early: message`the Milvus TLS certificate isn't valid yet`,
    expiring: message`the Milvus TLS certificate expires within ${"time"}`,
  },
  check(system, report) {
    const due = listServed(system).filter(
      (served) => !isValid(served, system) || expiresSoon(served, system),
    );
    const worst = due.find((served) => !isValid(served, system)) ?? due[0];
    if (worst === undefined) return;

    const servers = due.map(({ milvus }) => milvus);
    const finding = {
      at: serviceSpanOf(worst.milvus),
      seen: due.map((served) => describeServed(served, system)),
      commands: restartServers(system, servers),
    };
    if (isValid(worst, system)) {
      const time = counted(Math.ceil((worst.validTo - system.at) / daySeconds), "day");
      report("expiring", { ...finding, severity: "warning", params: { time } });
    } else report(worst.validTo < system.at ? "expired" : "early", finding);
  },
});

/** cert-manager renews when a third of the lifetime is left, so an earlier warning would come in each period. */
function expiresSoon({ validFrom, validTo }: Served, { at }: System): boolean {
  return validTo - at < Math.min(30 * daySeconds, (validTo - validFrom) / 4);
}

function restartServers(system: System, servers: readonly Member[]): readonly RemedyStep[] {
  if (!isKubernetes(system)) {
    const step = applyProgram(system);
    return step ? [step] : restart(system, servers);
  }

  const owners = servers.flatMap(({ pod, service }) =>
    pod && pod.owner !== "Pod" ? shellWord(`${pod.owner.toLowerCase()}/${service}`) : [],
  );
  return [...new Set(owners)].map((owner) =>
    toolStep(system, `rollout restart ${owner}`, "replaces"),
  );
}
