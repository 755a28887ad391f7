/** Serves an API server below a path, with TLS and a login, as Rancher does. It runs in a thread of its own. */
import { request } from "node:http";
import { createServer } from "node:https";
import { parentPort, workerData } from "node:worker_threads";

const { address, path, token, pem } = workerData;

const front = createServer({ key: pem, cert: pem }, (question, response) => {
  const { authorization, ...headers } = question.headers;
  if (authorization !== `Bearer ${token}`) return response.writeHead(401).end();
  if (!question.url.startsWith(path)) return response.writeHead(404).end();
  // kubectl parses this document again for each object, and version 2 only once.
  if (question.url.includes("/openapi/v3")) return response.writeHead(404).end();

  const url = address + question.url.slice(path.length);
  const forwarded = request(url, { method: question.method, headers }, (answer) =>
    answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
  );
  question.pipe(forwarded.on("error", () => response.destroy()));
});
front.listen(0, "127.0.0.1", () => parentPort.postMessage(front.address().port));
