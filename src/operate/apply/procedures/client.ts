/** Connects to Milvus through the curl of its own container. Unlike the doctor, it waits for a busy host. */

import { clientPort, restPort } from "../../../catalog/milvus/roles.ts";
import type { View } from "../../../view/view.ts";
import { databasesIn } from "../../cluster/inside/etcd-keys.ts";
import type { Exec } from "../../cluster/inside/fetch.ts";
import { isLoginRejected, type Result, type Send, senderFor } from "../../cluster/inside/rest.ts";
import {
  type Client,
  defaultDatabase,
  firstApi,
  secondApi,
} from "../../cluster/inside/rest-api.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { settingIn } from "../../cluster/settings.ts";
import { identityOf, servesClients } from "../../cluster/system.ts";
import { Failure } from "../../cluster/tools.ts";
import type { ProcedureReader } from "./state.ts";

export const requestSeconds = 30;

/** One process sends so many requests, well within the time limit of a command. */
const requestsAtOnce = 20;

export interface Connection extends Client {
  readonly kind: "connected";
  /** Asks etcd, for a REST API that lists no databases. */
  findDatabases(): Promise<readonly string[] | undefined>;
}

/** `busy`: another attempt may succeed. `why` quotes no answer, which may contain a password. */
export interface NoConnection {
  readonly kind: "login" | "busy" | "unreachable";
  readonly why: string;
}

/** Returns a client once Milvus has listed its collections for this token. */
export async function connect(
  reader: ProcedureReader,
  view: View,
  token: string | undefined,
): Promise<Connection | NoConnection> {
  const containers = await reader.openContainers().catch((error: unknown) => {
    if (error instanceof Failure) return error;
    throw error;
  });
  if (containers instanceof Failure) return { kind: "busy", why: containers.message };

  let isLate = false;
  const exec: Exec = async (...call) => {
    const ended = await containers.exec(...call);
    isLate ||= ended.status === "late" || /timed? ?out|deadline exceeded/i.test(ended.errors);
    return ended;
  };

  const { running } = containers;
  const milvus = findServer(running);
  if (milvus === undefined) return { kind: "unreachable", why: "Milvus isn't running" };

  const etcd = running.find((container) => identityOf(container).role === "metadata");
  const findDatabases = () => databasesIn({ exec }, etcd, view);
  for (const origin of listOrigins(milvus, view)) {
    const send = inBatches(senderFor({ exec, token }, milvus, origin));
    for (const api of [secondApi, firstApi]) {
      const [list] = await send([api.list(defaultDatabase)], requestSeconds);
      if (list?.kind === "done") return { kind: "connected", api, send, findDatabases };
      if (list && isLoginRejected(list))
        return {
          kind: "login",
          why: "Milvus requires valid credentials (pass them with --token-env NAME)",
        };
      if (list?.kind === "refused")
        return { kind: "unreachable", why: "Milvus refused to list its collections" };
      if (list?.kind === "failed" || isLate)
        return { kind: "busy", why: "Milvus didn't list its collections" };
      if (list?.kind !== "absent") break;
    }
  }
  return { kind: "unreachable", why: "milvusc couldn't query the Milvus REST API" };
}

/** Returns a proxy or the standalone instance, if possible a healthy one. */
export function findServer(running: readonly Container[]): Container | undefined {
  const servers = running.filter((container) => servesClients(identityOf(container)));
  return servers.find(({ health }) => health === "healthy") ?? servers[0];
}

/** The same edit may turn TLS on or off, so the usual addresses follow that of the program. */
export function listOrigins(milvus: Container, view: View): ReadonlySet<string> {
  const setting = (key: string): number => Number(settingIn(milvus, view, key));
  const scheme = setting("common.security.tlsMode") > 0 ? "https" : "http";
  const port = setting("proxy.http.port") || setting("proxy.port") || clientPort;
  return new Set([
    `${scheme}://localhost:${port}`,
    `http://localhost:${clientPort}`,
    `https://localhost:${restPort}`,
  ]);
}

function inBatches(send: Send): Send {
  return async (requests, seconds) => {
    const results: Result[] = [];
    for (let start = 0; start < requests.length; start += requestsAtOnce)
      results.push(...(await send(requests.slice(start, start + requestsAtOnce), seconds)));
    return results;
  };
}
