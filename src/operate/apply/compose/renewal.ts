/** Restarts a Milvus whose certificate file has been renewed. Compose sees no change in that. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { readValidity, type Validity } from "../../../base/host/crypto.ts";
import { formatTime } from "../../../base/host/machine.ts";
import { type EngineContainer, nameServices, type Project } from "../../cluster/docker/project.ts";
import { readServedCertificate, servesTls } from "../../cluster/inside/certificate.ts";
import type { Exec } from "../../cluster/inside/fetch.ts";
import { settingIn } from "../../cluster/settings.ts";
import { identityOf, servesClients } from "../../cluster/system.ts";
import { type Installed, objectChange } from "../installer.ts";
import type { Lookup } from "../secrets/store.ts";
import { commandStep } from "../steps/step.ts";
import type { ProjectComparison } from "./comparison.ts";

const notice = defineNotices({
  "served-certificate": {
    effect: "none",
    text: message`which certificate ${"service"} is serving`,
    why: message`couldn't complete a TLS handshake`,
  },
});

interface CertificateCheck {
  readonly isRenewed?: boolean;
  readonly note?: string;
  readonly unchecked?: Notice;
}

/** Returns the plan with a restart of each proxy or standalone that serves an older certificate than its file has. */
export async function withRenewal(
  installed: Installed,
  project: Project,
  { containers, replaced }: ProjectComparison,
  lookUp: Lookup,
): Promise<Installed> {
  const servers = containers
    .filter(({ state, service }) => state === "running" && !replaced.includes(service))
    .filter((server) => servesClients(identityOf(server)) && servesTls(server, project.built.view));
  const verdicts = await Promise.all(servers.map((server) => compare(project, server, lookUp)));
  const outdated = servers.filter((_, index) => verdicts[index]?.isRenewed);

  // A restart also mounts a file that has replaced the old one.
  const restart = commandStep([
    project.engine.program,
    "restart",
    ...outdated.map(({ name }) => name),
  ]);
  const changes = nameServices(outdated).map((service) => ({
    ...objectChange(service, "will restart to load its renewed certificate", "outage"),
    why: "Milvus only reads its certificate at startup. Requests will fail until it has restarted.",
  }));
  return {
    ...installed,
    changes: [...installed.changes, ...changes],
    notes: [...installed.notes, ...new Set(verdicts.flatMap(({ note }) => note ?? []))],
    unchecked: [installed, ...verdicts].flatMap(({ unchecked }) => unchecked ?? []),
    steps: installed.steps.concat(outdated.length > 0 ? restart : []),
  };
}

async function compare(
  { built, engine }: Project,
  server: EngineContainer,
  lookUp: Lookup,
): Promise<CertificateCheck> {
  const path = settingIn(server, built.view, "tls.serverPemPath");
  const key = built.resolved.deployment.components
    .flatMap(({ secretFiles }) => secretFiles)
    .find((file) => file.path === path);
  const file = key && lookUp(key);
  const stored = file?.value === undefined ? undefined : readValidity(file.value);
  // `checkCertificates` reports a file that cannot be read.
  if (file === undefined || stored === undefined) return {};

  const exec: Exec = ({ name }, words) =>
    engine.tools.attempt([engine.program, "exec", name, ...words]);
  const served = await readServedCertificate(exec, server, built.view);
  if (served === undefined)
    return { unchecked: notice("served-certificate", { service: server.service }) };

  const kept = `Milvus will keep its current certificate, because ${file.title}`;
  if (!isNewer(stored, served))
    return isNewer(served, stored) ? { note: `${kept} contains an older one.` } : {};
  if (stored.validFrom > engine.tools.environment.machine.now())
    return { note: `${kept} isn't valid until ${formatTime(stored.validFrom)}.` };
  return { isRenewed: true };
}

/** Either date counts: a renewal may shorten the lifetime, or keep the first day. */
function isNewer(certificate: Validity, other: Validity): boolean {
  return certificate.validFrom > other.validFrom || certificate.validTo > other.validTo;
}
