/** Reads the certificate that a Milvus serves. That may no longer be the one in its file or Secret. */

import { clientPort } from "../../../catalog/milvus/roles.ts";
import type { View } from "../../../view/view.ts";
import { filled, insideCommands } from "../commands.ts";
import type { Container } from "../observations/observations.ts";
import { timeOf } from "../session.ts";
import { settingIn } from "../settings.ts";
import type { Exec } from "./fetch.ts";

export function servesTls(milvus: Container, view: View | undefined): boolean {
  return Number(settingIn(milvus, view, "common.security.tlsMode")) > 0;
}

/**
 * Returns the dates and the common name of the certificate on the client port. curl prints them after the handshake,
 * also if Milvus then rejects the request, or misses a client's certificate.
 */
export async function readServedCertificate(
  exec: Exec,
  milvus: Container,
  view: View | undefined,
): Promise<Container["certificate"]> {
  const port = Number(settingIn(milvus, view, "proxy.port")) || clientPort;
  const command = filled(insideCommands.handshake, [`https://localhost:${port}`]);
  const { output } = await exec(milvus, command);

  const validFrom = timeOf(/^\*\s+start date: (.+)/m.exec(output)?.[1]);
  const validTo = timeOf(/^\*\s+expire date: (.+)/m.exec(output)?.[1]);
  const name = /^\*\s+subject: .*\bCN ?= ?([\w.*-]+)(?:;|$)/m.exec(output)?.[1]?.toLowerCase();
  return validTo === undefined ? undefined : { validFrom: validFrom ?? 0, validTo, name };
}
