/** Keeps a run from replacing the root password that works with one that doesn't, as after editing only `.env`. */

import { environmentName, rootPasswordKey } from "../../../catalog/configuration.ts";
import { printCommand } from "../../cluster/advice.ts";
import { containerOf } from "../../cluster/docker/containers.ts";
import { projectLabel } from "../../cluster/docker/objects.ts";
import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import type { Plan } from "../plan.ts";
import { connectAs } from "../procedures/login.ts";
import { openReader } from "../procedures/reader.ts";
import { hidePasswords } from "./generation.ts";
import { readVariable } from "./recovery.ts";
import { defaultPassword, readInstalledPassword, readsRootPassword } from "./set-password.ts";
import type { Stored } from "./store.ts";

const code = "wrong-root-password";

/** Returns a refusal if the plan may drop the containers' copy of a password that only Milvus still knows. */
export async function refuseWrongPassword(
  session: Session,
  plan: Plan,
  { title, value }: Stored,
): Promise<Refusal | undefined> {
  // A rollback brings an earlier password back, so the user may have stored that one on purpose.
  const isRollback = session.request.procedure === "--rollback";
  const isRefused = plan.refusals.some((refusal) => refusal.code === "first-start-setting");
  const hasContainers = plan.installedView !== undefined && plan.presence !== "none";
  if (value === undefined || plan.steps.length === 0 || !hasContainers || isRollback || isRefused)
    return undefined;

  const installed = await readInstalledPassword(session, plan.installedView);
  if (!installed || installed === value || installed === defaultPassword) return undefined;
  hidePasswords(session, [installed]);

  const ofStored = (await connectAs(session, `root:${value}`)).kind;
  if (ofStored === "connected") return undefined;
  if ((await connectAs(session, `root:${installed}`)).kind === "login") return undefined;

  // Without an answer from Milvus, we take the user's word that they've changed the password with a client.
  const isConfirmed =
    session.request.allowed.includes(code) ||
    plan.difference.changes.some((change) => change.code === "first-start-setting");
  const isRejected = ofStored === "login";
  if (!isRejected && isConfirmed) return undefined;

  const reason = isRejected
    ? `Milvus rejects the root password in ${title}, and this change could replace the one that works`
    : `the root password in ${title} differs from the one that Milvus was started with, and milvusc ` +
      "couldn't ask Milvus which one works";
  const confirmation = `If you've already changed it with a Milvus client, run \`milvusc apply --allow ${code}\`.`;
  const remedy = [
    "If your copy is out of date, for example because a colleague has changed the password, replace it with " +
      "the one that Milvus was started with. To see that password, run:",
    `  ${await printReading(session, installed)}`,
    "If you meant to change the password, which locks out clients that use the old one, run:",
    "  milvusc apply --set-root-password",
    ...(isRejected ? [] : [confirmation]),
  ];
  return { code, reason, remedy };
}

/** Returns the command that prints the password of Milvus' container. On Docker, that need not be running. */
async function printReading(session: Session, password: string): Promise<string> {
  const { cluster, environment } = session;
  const variable = environmentName(rootPasswordKey);
  if (cluster.kind === "namespace") {
    const { running } = await (await openReader(session)).openContainers();
    const pod = running.find(readsRootPassword)?.name ?? "POD";
    return cluster.advice(cluster.kubectl("exec", pod, "--", "printenv", variable));
  }

  const containers = await cluster.engine.containers(`${projectLabel}=${cluster.name}`);
  const holder = containers.find((container) => readVariable(container, variable) === password);
  const name = holder ? containerOf(holder).name : "CONTAINER";
  const command = [
    cluster.engine.program,
    "inspect",
    "--format={{range .Config.Env}}{{println .}}{{end}}",
    name,
  ];
  return `${printCommand(command, environment.context)} | sed -n 's/^${variable}=//p'`;
}
