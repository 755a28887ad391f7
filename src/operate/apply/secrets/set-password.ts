/** Changes the password of root in the cluster's own Milvus. curl gets each password on its standard input. */

import { environmentName, rootPasswordKey } from "../../../catalog/configuration.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { isLoginRejected, type Result, senderFor } from "../../cluster/inside/rest.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { findPasswordSetting } from "../../cluster/root-password.ts";
import { identityOf, isCoordinator } from "../../cluster/system.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Session } from "../flow/session.ts";
import { findServer, listOrigins, requestSeconds } from "../procedures/client.ts";
import { openReader } from "../procedures/reader.ts";
import { hidePasswords } from "./generation.ts";

export const defaultPassword = "Milvus";

export const unknownPassword = {
  code: "unknown-root-password",
  reason:
    "Milvus needs the current root password to set a new one, and it rejected every password that milvusc knows",
  remedy: [
    "Export LOGIN='root:CURRENT-PASSWORD', then run `milvusc apply --set-root-password --token-env LOGIN`.",
    "If the current password is lost, run `milvusc explain passwords` to see how to reset it.",
  ],
} as const;

/** Returns the passwords that root may have now, the most likely first. */
export async function listFormerPasswords(
  session: Session,
  installed: View | undefined,
): Promise<readonly string[]> {
  const ofUser = [
    session.request.token?.match(/^root:(.+)/)?.[1],
    await session.installer.secrets.lastPassword?.read(),
    await readInstalledPassword(session, installed),
  ].flatMap((password) => password || []);

  hidePasswords(
    session,
    ofUser.filter((password) => password !== defaultPassword),
  );
  return [...new Set([...ofUser, defaultPassword])];
}

/** Returns the password that Milvus' container was given. A pod keeps the value that its Secret had when it started. */
export async function readInstalledPassword(
  session: Session,
  installed: View | undefined,
): Promise<string | undefined> {
  const known = installed && resolvedOf(findPasswordSetting(installed));
  if (known !== undefined) return known;

  const { running, exec } = await (await openReader(session)).openContainers();
  for (const coordinator of running.filter(readsRootPassword)) {
    const { status, output } = await exec(coordinator, [
      "printenv",
      environmentName(rootPasswordKey),
    ]);
    if (status === 0) return output.replace(/\n$/, "");
  }
  return undefined;
}

/** Returns whether this container has the role that sets the root password at the first start. */
export function readsRootPassword(container: Container): boolean {
  const identity = identityOf(container);
  return identity.component === "standalone" || isCoordinator(identity);
}

/** Gives root the password `wanted`. Throws a `Failure` unless root has that one, or one of `former`. */
export async function setRootPassword(
  session: Session,
  wanted: string,
  former: readonly string[],
): Promise<void> {
  // A change to the same password succeeds. It comes last, because a change whose answer was lost is sent again.
  for (const present of [...former, wanted]) {
    const result = await requestChange(session, present, wanted);
    if (result.kind === "done") return;

    if (!isLoginRejected(result))
      throw new Failure(`Milvus didn't confirm the new root password: ${result.text}`, [
        "Run this command again. If the REST API is turned off, change the password with a Milvus " +
          "client (see `milvusc explain passwords`).",
      ]);
  }
  throw new Failure(unknownPassword.reason, unknownPassword.remedy);
}

/** The management port is for Milvus 2.3, and for `tls mutual`. `managementMetricsOnly` closes it. */
async function requestChange(session: Session, present: string, wanted: string): Promise<Result> {
  const { running, exec } = await (await openReader(session)).openContainers();
  const milvus = findServer(running);
  if (milvus === undefined) return { kind: "unasked", text: "it isn't running" };

  const encode = (password: string): string => Buffer.from(password).toString("base64");
  const forClients = {
    path: "/v2/vectordb/users/update_password",
    body: { userName: "root", password: present, newPassword: wanted },
  };
  const forManagement = {
    method: "PATCH",
    path: "/api/v1/credential",
    body: { username: "root", oldPassword: encode(present), newPassword: encode(wanted) },
  };
  const routes = [
    ...[...listOrigins(milvus, session.built.view)].map((origin) => ({
      origin,
      request: forClients,
    })),
    { origin: `http://localhost:${metricsPort}`, request: forManagement },
  ];

  for (const { origin, request } of routes) {
    const send = senderFor({ exec, token: `root:${present}` }, milvus, origin);
    const [result] = await send([request], requestSeconds);
    if (result && !["absent", "closed", "foreign"].includes(result.kind)) return result;
  }
  return { kind: "closed", text: "couldn't query its REST API" };
}
