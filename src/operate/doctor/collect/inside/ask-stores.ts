/** Asks each container of a store whether it answers. probe-stores.ts asks at the addresses that Milvus has. */

import { minioServer } from "../../../../catalog/components/minio.ts";
import { productOf } from "../../../../catalog/products.ts";
import { s3PortOf } from "../../../../view/cluster/object-servers.ts";
import { currentText, known } from "../../../../view/value.ts";
import { settingOf, type View } from "../../../../view/view.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import { fetchFrom, type Inside, noteReply, type Reply } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { type Subject, skipped, subject } from "../../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../../cluster/output.ts";
import { identityOf, nameOf } from "../../../cluster/system.ts";
import { etcdOf } from "./metrics.ts";

/** Not every store has curl, so another container asks: the first of these, which network policies let through. */
const askers = ["standalone", "streamingnode", "datanode", "querynode", "mixcoord", "proxy"];

/** A network policy makes a store seem as silent as a frozen one. So a silent store also asks itself. */
async function fetchOf(
  inside: Inside,
  store: Container,
  port: number,
  path: string,
): Promise<Reply | undefined> {
  const beside = await fetchBeside(inside, store, port, path);
  const own =
    beside?.status === "silent"
      ? await fetchFrom(inside, store, `http://localhost:${port}${path}`)
      : undefined;
  const reply = isReaction(own) || own?.ended.status === "late" ? own : beside;
  if (isReaction(reply)) store.storePort = port;
  return reply;
}

function isReaction(reply: Reply | undefined): boolean {
  return reply?.status === "other" || typeof reply?.status === "number";
}

function fetchBeside(
  inside: Inside,
  store: Container,
  port: number,
  path: string,
): Promise<Reply> | undefined {
  const withRole = (role: string): readonly Container[] =>
    inside.running.filter((one) => identityOf(one).role === role);
  const milvus = askers.flatMap((name) =>
    withRole("milvus").filter((one) => identityOf(one).component === name),
  );
  for (const from of [...milvus, ...(store.pod ? [] : withRole("objects"))]) {
    const network = store.networks.find(({ name }) =>
      from.networks.some((one) => one.name === name),
    );
    const host = network?.name === "host" ? "localhost" : network?.address;
    if (host)
      return fetchFrom(
        inside,
        from,
        `http://${host.includes(":") ? `[${host}]` : host}:${port}${path}`,
      );
  }
  return undefined;
}

const good = { isGood: true, text: "it answers" } as const;
const silent = { isGood: false, isSilent: true, text: "it doesn't respond" } as const;

function noteUnasked(inside: Inside, what: Subject, reply: Reply | undefined): void {
  if (reply) noteReply(inside, what, reply);
  else
    inside.session.gaps.push(skipped(what, "no running container on the same networks has curl"));
}

function portIn({ command }: Container, flag: string, otherwise: string | undefined): number {
  const [, address = otherwise] =
    new RegExp(`-${flag}[= ]["']?([^\\s"']+)`).exec(command.join(" ")) ?? [];
  return Number(/:(\d+)(?:,|$)/.exec(address ?? "")?.[1]);
}

function etcdAnswerOf(health: Reply | undefined): Container["answer"] {
  if (health?.status === "silent") return silent;
  const { health: state, reason } =
    parsed<{ health?: string; reason?: string }>(health?.body ?? "") ?? {};
  if (state === undefined) return undefined;
  return state === "true"
    ? good
    : { isGood: false, text: reason || "/health reports that it's unhealthy" };
}

/** Fills in `answer` and `etcd`. */
export async function askEtcd(inside: Inside, etcd: Container): Promise<void> {
  const port = portIn(etcd, "listen-client-urls", etcd.variables.ETCD_LISTEN_CLIENT_URLS) || 2379;
  const [health, metrics] = await Promise.all([
    fetchOf(inside, etcd, port, "/health"),
    fetchBeside(inside, etcd, port, "/metrics"),
  ]);
  const answer = etcdAnswerOf(health);

  // /health fails during any alarm, and only an etcd with a quorum lists its alarms.
  const { alarms, isLate } = answer?.isGood
    ? { alarms: [], isLate: false }
    : await listAlarms(inside, etcd);
  etcd.etcd = { ...etcd.etcd, ...etcdOf(metrics?.body ?? ""), alarms };
  // etcd's image has no curl, so only etcdctl tells a frozen member from one behind a network policy.
  const isUnproven = answer?.isSilent && isLate;
  if (!isUnproven) etcd.answer = alarms?.length === 0 ? good : answer;
  if (etcd.etcd.size === undefined)
    noteUnasked(inside, subject("etcd-metrics", { member: nameOf(etcd) }), metrics);
}

async function listAlarms(
  { exec, session }: Inside,
  etcd: Container,
): Promise<{ alarms: string[] | undefined; isLate: boolean }> {
  const ended = await exec(etcd, insideCommands.alarms, { isUrgent: true });
  session.note(
    subject("etcd-alarms", { member: nameOf(etcd) }),
    ended.status === 1 ? { ...ended, errors: "etcdctl got no response" } : ended,
  );
  const alarms = ended.status === 0 ? (ended.output.match(/(?<=alarm:)\w+/g) ?? []) : undefined;
  return { alarms, isLate: ended.status === "late" };
}

/** Fills in `etcd` of the Milvus that embeds it. */
export async function askEmbeddedEtcd(
  inside: Inside,
  milvus: Container,
  view: View | undefined,
): Promise<void> {
  const path =
    milvus.variables.ETCD_CONFIG_PATH || currentText(view && settingOf(view, "etcd.config.path"));
  const line = path && (await inside.exec(milvus, filled(insideCommands.etcdPort, [path]))).output;
  const port = Number(/:(\d+)(?:[,"'\s]|$)/.exec(line)?.[1] ?? 2379);
  const [health, metrics] = await Promise.all([
    fetchFrom(inside, milvus, `http://localhost:${port}/health`),
    fetchFrom(inside, milvus, `http://localhost:${port}/metrics`),
  ]);
  const answer = etcdAnswerOf(health);
  if (answer === undefined || answer.isSilent) {
    noteReply(inside, subject("embedded-etcd", { port }), health);
    return;
  }
  const alarms = health.body.match(/(?<=ALARM )\w+/g) ?? [];
  milvus.etcd = { ...etcdOf(metrics.body), alarms, port, answer };
}

/** Fills in `answer`. MinIO's path fails without a write quorum. Of other stores, any answer counts. */
export async function askObjectStore(inside: Inside, store: Container): Promise<void> {
  const { product } = identityOf(store);
  const { server = minioServer } = productOf(product ?? "") ?? {};
  const port = s3PortOf({
    product,
    command: store.command.map((word) => known(word)),
    variables: new Map(
      Object.entries(store.variables).map(([name, text]) => [name, { value: known(text) }]),
    ),
  });
  // Of a SeaweedFS in several containers, only one has the S3 API.
  if (port === undefined) return;
  const reply = await fetchOf(inside, store, port || server.port, server.healthPath);
  const status = reply?.status;
  if (status === "silent") store.answer = silent;
  // A 503 with a text comes from a proxy on the way.
  else if (status === 503 && reply?.body === "")
    store.answer = { isGood: false, text: "too few of its drives are online to accept writes" };
  else if (typeof status === "number" && status < 500) store.answer = good;
  else noteUnasked(inside, subject("health", { member: nameOf(store) }), reply);
}

/** By component: the port that Milvus or its clients dial. */
const ports: ReadonlyMap<string, number> = new Map([
  ["kafka", 9092],
  ["pulsar", 6650],
  ["pulsar-broker", 6650],
  ["woodpecker", 18_080],
  ["balancer", 19_530],
]);

/** Fills in `answer` of a broker or a balancer. One that runs reacts to any request, and a frozen one does not. */
export async function askPort(inside: Inside, server: Container): Promise<void> {
  const port = ports.get(identityOf(server).component);
  if (port === undefined) return;
  const reply = await fetchOf(inside, server, port, "/");
  if (reply?.status === "silent") server.answer = silent;
  else if (isReaction(reply)) server.answer = good;
  else noteUnasked(inside, subject("health", { member: nameOf(server) }), reply);
}
