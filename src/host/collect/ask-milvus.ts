/** Asks a Milvus container on its metrics port, which stays plain HTTP under TLS. */
import type { Container } from "../../doctor/observations.ts";
import { hasChannels, identityOf, nameOf, servesClients } from "../../doctor/system.ts";
import { fieldsOf } from "../../read/fields.ts";
import { fetchFrom, type Inside, noteReply, type Reply } from "./fetch.ts";
import { channelsOf } from "./metrics.ts";
import { parsed } from "./session.ts";

/** Fills in `answer`, `request` and `channels`. */
export async function askMilvus(inside: Inside, milvus: Container): Promise<void> {
  const identity = identityOf(milvus);
  const get = (path: string): Promise<Reply> =>
    fetchFrom(
      inside,
      milvus,
      `http://localhost:${Number(milvus.variables.METRICS_PORT) || 9091}${path}`,
    );
  const [health, list, metrics] = await Promise.all([
    get("/healthz"),
    servesClients(identity) ? get("/api/v1/collections") : undefined,
    hasChannels(identity) ? get("/metrics") : undefined,
  ]);
  milvus.answer = answerOf(health, milvus);
  if (milvus.answer === undefined) noteReply(inside, `the health of ${nameOf(milvus)}`, health);
  if (!milvus.answer?.isGood) return;
  milvus.request = list && requestOf(list);
  if (list && milvus.request === undefined)
    noteReply(inside, `a request to ${nameOf(milvus)}`, list);
  if (metrics?.status === 200)
    milvus.channels = channelsOf(metrics.body, metrics.date ?? inside.session.machine.now());
  else if (metrics) noteReply(inside, `the metrics of ${nameOf(milvus)}`, metrics);
}

function answerOf({ status, body }: Reply, { health }: Container): Container["answer"] {
  if (status === 200 || status === 500)
    return { isGood: status === 200, text: body.trim().slice(0, 200) };
  if (status === "silent")
    return { isGood: false, isSilent: true, text: "/healthz does not answer" };
  // A Milvus that passes its health check has the port somewhere else.
  return status === "closed" && health !== "healthy"
    ? { isGood: false, text: "/healthz does not answer" }
    : undefined;
}

/** The names of the collections are not kept. */
function requestOf({ status, body }: Reply): Container["request"] {
  if (status === "silent") return { outcome: "failed", text: "no answer in time" };
  if (status === 401) return { outcome: "login" };
  const reply = parsed<Record<string, unknown>>(body);
  if (reply === undefined || (status !== 200 && status !== 500)) return undefined;
  const { error_code: code, reason = "" } = fieldsOf(reply.status ?? reply);
  if (status === 200 && !code) return { outcome: "answered" };
  return { outcome: "failed", text: String(reason).slice(0, 300) || `error code ${code}` };
}
