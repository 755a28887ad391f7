/** The gRPC side of the Milvus in memory. It follows internal/querycoordv2/handlers.go of Milvus 2.6.11. */
import { decodeMessage } from "../../../src/operate/cluster/inside/protobuf.ts";

const varint = (value: bigint) =>
  value < 128n ? [Number(value)] : [Number(value % 128n) + 128, ...varint(value / 128n)];
const number = (field, value) => [field * 8, ...varint(BigInt(value))];
const bytes = (field, value) => [field * 8 + 2, ...varint(BigInt(value.length)), ...value];
const packed = (field, values) => bytes(field, values.map(BigInt).flatMap(varint));

/** Real IDs exceed what a double can tell apart. */
const firstSegment = 471586367386557824n;

/**
 * A collection may have `copies`, as lists of nodes, and `segments`, each as the nodes that hold it, oldest first. A
 * copy without nodes has no leader.
 */
const methods = {
  ListDatabases(_, stored) {
    const names = new Set(["default", ...[...stored.keys()].map((name) => name.split(".")[0])]);
    return [...names].flatMap((name) => bytes(2, Buffer.from(name)));
  },
  DescribeCollection(request, stored) {
    const { vectorType = 101 } = stored.get(`${request.texts(2)}.${request.texts(3)}`);
    const size = bytes(6, [...bytes(1, Buffer.from("dim")), ...bytes(2, Buffer.from("16"))]);
    const vector = [...bytes(2, Buffer.from("vector")), ...number(5, vectorType), ...size];
    return bytes(2, [...bytes(4, number(5, 5)), ...bytes(4, vector)]);
  },
  Search(request, stored) {
    const own = stored.get(`${request.texts(2)}.${request.texts(3)}`);
    own.searchedWith = request.messages(6)[0].messages(1)[0];
    return [];
  },
  ShowCollections(request, stored) {
    const [database] = request.texts(2);
    const loads = [...stored].filter(
      ([name, { state }]) => name.startsWith(`${database}.`) && state !== "NotLoad",
    );
    const percents = loads.map(([, { state, percent = 0 }]) =>
      state === "Loaded" ? 100 : percent,
    );
    const names = loads.flatMap(([name]) => bytes(2, Buffer.from(name.split(".")[1])));
    return [...names, ...packed(6, percents)];
  },
  GetReplicas(request, stored) {
    const { copies = [[1]] } = stored.get(`${request.texts(5)}.${request.texts(4)}`);
    return copies.flatMap((nodes, index) => {
      const leader = nodes.length > 0 ? bytes(4, number(1, nodes[0])) : [];
      return bytes(2, [...number(1, index + 1), ...leader, ...packed(5, nodes)]);
    });
  },
  GetQuerySegmentInfo(request, stored) {
    const { segments = [[1]] } = stored.get(`${request.texts(2)}.${request.texts(3)}`);
    const infos = (typeof segments === "function" ? segments() : segments).map((nodes, index) =>
      bytes(2, [...number(1, firstSegment + BigInt(index)), ...packed(10, nodes)]),
    );
    return infos.reverse().flat();
  },
};

/** Returns what the doctor's script prints. An entry of `answers` is curl's `{ exit }`, or Milvus' `{ code, message }`. */
export function answerScript(script: string, { stored, answers, calls }) {
  let output = "";
  for (const [, method, octal] of script.matchAll(/^ {2}call (\w+) '(.*)'$/gm)) {
    calls.push(method);
    const { exit, code, message } = answers[method] ?? {};
    if (exit) {
      output += `-- end of call ${exit}\n`;
      break;
    }

    const frame = octal.match(/\d+/g).map((digits) => Number.parseInt(digits, 8));
    const body = code
      ? bytes(1, [...bytes(2, Buffer.from(message)), ...number(3, code)])
      : [...bytes(1, []), ...methods[method](decodeMessage(Buffer.from(frame.slice(5))), stored)];
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(body.length, 1);
    const framed = Buffer.from([...prefix, ...body]).toString("latin1");
    output += `HTTP/2 200 \r\n\r\n${framed}grpc-status: 0\r\n-- end of call 0\n`;
  }
  return { status: 0, output: Buffer.from(output, "latin1").toString("base64") };
}
