/**
 * Asks a Milvus container two things. Its metrics port, which stays plain HTTP under TLS, tells what Milvus thinks of
 * itself. Its client port tells what a client gets.
 */

import { counted } from "../../../../base/text/lists.ts";
import { clientPort, metricsPort, restPort } from "../../../../catalog/milvus/roles.ts";
import { hasFeature } from "../../../../catalog/version.ts";
import { catalogVersion, versionOf } from "../../../../view/cluster/cluster.ts";
import { known } from "../../../../view/value.ts";
import type { View } from "../../../../view/view.ts";
import { readServedCertificate, servesTls } from "../../../cluster/inside/certificate.ts";
import { fetchFrom, type Inside, noteReply, type Reply } from "../../../cluster/inside/fetch.ts";
import { createCaller } from "../../../cluster/inside/grpc.ts";
import { type Result, senderFor } from "../../../cluster/inside/rest.ts";
import {
  type Client,
  defaultDatabase,
  firstApi,
  namesIn,
  readLimits,
  secondApi,
} from "../../../cluster/inside/rest-api.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { skipped, subject } from "../../../cluster/observations/skipped-checks.ts";
import { settingIn } from "../../../cluster/settings.ts";
import { hasChannels, identityOf, isCoordinator, nameOf } from "../../../cluster/system.ts";
import { hasYoungNode, recoverySeconds } from "../../evidence/loaded-copies.ts";
import { chooseLogin, describeRefusal, takesDefaultLogin } from "./login.ts";
import { channelsOf, collectionCountOf, nodeCountOf, quotaStatesOf } from "./metrics.ts";
import { type Connection, readCollections } from "./read-collections.ts";

export function metricsOriginOf({ variables }: Container): string {
  return `http://localhost:${Number(variables.METRICS_PORT) || metricsPort}`;
}

/** Fills in `answer` from `/healthz`, and `channels`, `quotaStates` and the counts from `/metrics`. */
export async function askMetricsPort(inside: Inside, milvus: Container): Promise<void> {
  const identity = identityOf(milvus);
  const origin = metricsOriginOf(milvus);
  const hasMetrics = hasChannels(identity) || identity.component === "querycoord";
  const [health, metrics] = await Promise.all([
    fetchFrom(inside, milvus, `${origin}/healthz`),
    hasMetrics ? fetchFrom(inside, milvus, `${origin}/metrics`) : undefined,
  ]);
  milvus.answer = healthOf(health, milvus);
  if (milvus.answer === undefined)
    noteReply(inside, subject("health", { member: nameOf(milvus) }), health);
  // The metrics of a Milvus that has not started say nothing.
  if (!milvus.answer?.isGood || metrics === undefined) return;
  if (metrics.status !== 200) {
    noteReply(inside, subject("milvus-metrics", { member: nameOf(milvus) }), metrics);
    return;
  }
  milvus.nodeCount = nodeCountOf(metrics.body);
  if (!hasChannels(identity)) return;
  milvus.channels = channelsOf(metrics.body, metrics.date ?? inside.session.machine.now());
  if (!isCoordinator(identity)) return;
  milvus.quotaStates = quotaStatesOf(metrics.body);
  milvus.collectionCount = collectionCountOf(metrics.body);
}

/** Undefined if the reply says nothing about Milvus. */
function healthOf({ status, body }: Reply, container: Container): Container["answer"] {
  const text = "/healthz doesn't respond";
  // Milvus answers with 500 while a role is not well, and names the role.
  if (status === 200 || status === 500)
    return { isGood: status === 200, text: body.trim().slice(0, 200) };
  if (status === "silent") return { isGood: false, isSilent: true, text };
  // A Milvus that passes its own health check has the port somewhere else.
  if (status === "closed" && container.health !== "healthy") return { isGood: false, text };
  return undefined;
}

/**
 * Asks a proxy or a standalone for its collections, and fills in `request`, `clientPort` and `certificate`. If it
 * answers, the result can ask it more.
 */
export async function askClientPort(
  inside: Inside,
  milvus: Container,
  view: View | undefined,
): Promise<Connection | undefined> {
  const setting = (key: string): string | undefined => settingIn(milvus, view, key);
  const port = Number(setting("proxy.port")) || clientPort;
  const scheme = servesTls(milvus, view) ? "https" : "http";
  let origin = `${scheme}://localhost:${Number(setting("proxy.http.port")) || port}`;
  const login = chooseLogin(inside, milvus);
  const access = { exec: inside.exec, token: login.token };
  let contact = await connect(access, milvus, origin);
  if (contact.list.kind !== "closed" && contact.list.kind !== "unasked") milvus.clientPort = port;
  // Without the files, TLS shows only in a client port that does not answer REST.
  if (contact.list.kind === "foreign" && view === undefined && scheme === "http") {
    origin = `https://localhost:${restPort}`;
    contact = await connect(access, milvus, origin);
  }

  if (origin.startsWith("https:")) {
    milvus.certificate = await readServedCertificate(inside.exec, milvus, view);
    if (milvus.certificate === undefined && scheme === "https")
      inside.session.gaps.push(
        skipped(
          subject("certificate", { member: nameOf(milvus) }),
          "the TLS handshake didn't complete",
        ),
      );
  }

  const { client, list } = contact;
  const listAs = async (token: string | undefined): Promise<Result> =>
    (await connect({ ...access, token }, milvus, origin)).list;

  if (list.kind === "done" || list.kind === "refused") {
    milvus.request = list.kind === "done" ? { outcome: "answered" } : describeRefusal(login, list);
    if (await takesDefaultLogin(login.token, list, listAs)) milvus.request.takesDefaultLogin = true;
  } else if (list.kind === "failed") milvus.request = { outcome: "failed", text: list.text };
  else {
    const isOff = list.kind === "foreign" || list.kind === "absent";
    const why = isOff ? "the REST API is turned off or requires a client certificate" : list.text;
    inside.session.gaps.push(skipped(subject("request", { member: nameOf(milvus) }), why));
  }

  if (list.kind !== "done") return undefined;
  const call = createCaller(access, milvus, origin.replace(/\d+$/, String(port)));
  return { milvus, client, call, collections: namesIn(list.data) };
}

/** Finds the version of the API by asking for the list of collections. */
async function connect(
  inside: Pick<Inside, "exec" | "token">,
  milvus: Container,
  origin: string,
): Promise<{ client: Client; list: Result }> {
  const send = senderFor(inside, milvus, origin);
  const listWith = async (api: Client["api"]): Promise<{ client: Client; list: Result }> => {
    const [list] = await send([api.list(defaultDatabase)], readLimits.requestSeconds);
    return { client: { api, send }, list: list as Result };
  };
  const version = catalogVersion(versionOf(known(milvus.image), {}));
  const expected = await listWith(hasFeature(version, "secondRestApi") ? secondApi : firstApi);
  const isOlder = expected.list.kind === "absent" && expected.client.api === secondApi;
  const first = isOlder ? await listWith(firstApi) : expected;
  if (first.list.kind !== "failed") return first;
  // A busy Milvus may miss one request.
  const again = await listWith(first.client.api);
  if (again.list.kind === "absent") return await listWith(firstApi);
  return again.list.kind === "unasked" && !first.list.isLate ? first : again;
}

/** Finds the databases without Milvus, for a REST API that does not list them. */
export type FindDatabases = () => Promise<readonly string[] | undefined>;

/** Fills in `reads`. */
export async function askCollections(
  { session, token, running }: Inside,
  connection: Connection,
  findDatabases: FindDatabases,
): Promise<void> {
  const { milvus, collections } = connection;
  const isRecovering = hasYoungNode(running, session.machine.now(), recoverySeconds);

  let isDefaultOnly = false;
  const reads = await readCollections(connection, session, isRecovering, async () => {
    const names = await findDatabases();
    isDefaultOnly = names === undefined;
    return names ?? [];
  });
  const unseen =
    Math.max(...running.map(({ collectionCount = 0 }) => collectionCount)) - collections.length;
  if (isDefaultOnly && unseen > 0)
    reads.unknown ??=
      `didn't check ${counted(unseen, "collection")} outside the default database, because Milvus didn't list ` +
      "its databases";
  // Milvus 3.0 lists only the collections on which a user has a privilege.
  if (reads.total === 0 && token !== undefined && !token.startsWith("root:"))
    reads.unknown ??= "this Milvus user can't see any collections";
  milvus.reads = reads;
}
