import { expect, test } from "vitest";
import { decodeMessage, encodeMessage } from "../../../src/operate/cluster/inside/protobuf.ts";

const decode = (hex: string) => decodeMessage(Buffer.from(hex, "hex"));

test("a request has the bytes that the wire format specifies", () => {
  expect(Buffer.from(encodeMessage({ 1: 150, 2: "é" })).toString("hex")).toBe("0896011202c3a9");
});

test("a field of fixed width, which a later Milvus may add, is skipped", () => {
  expect(decode("0d010203041005")?.numbers(2)).toEqual([5n]);
});

test("packed numbers keep all 64 bits", () => {
  expect(decode("0a0a01818080808080808001")?.numbers(1)).toEqual([1n, 2n ** 56n + 1n]);
});

test("a message that is cut off is not read in part", () => {
  expect(decode("0a05616263")).toBeUndefined();
});
