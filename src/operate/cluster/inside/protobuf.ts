/** Reads and writes Protocol Buffers by field number, so that milvusc needs no copy of Milvus' schema. */

import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";

/** By the number of the field. */
export interface Fields {
  readonly [field: number]: string | number | Uint8Array | Fields | readonly Fields[];
}

/** Each method returns all values of a field. */
export interface Message {
  numbers(field: number): readonly bigint[];
  texts(field: number): readonly string[];
  messages(field: number): readonly Message[];
}

export function encodeMessage(fields: Fields): Uint8Array {
  const writer = new BinaryWriter();
  for (const [field, values] of Object.entries(fields))
    for (const value of [values].flat()) {
      const isNumber = typeof value === "number";
      writer.tag(Number(field), isNumber ? WireType.Varint : WireType.LengthDelimited);
      if (isNumber) writer.int64(value);
      else if (typeof value === "string") writer.string(value);
      else writer.bytes(value instanceof Uint8Array ? value : encodeMessage(value));
    }
  return writer.finish();
}

/** Returns undefined if the bytes are not a complete message. */
export function decodeMessage(bytes: Uint8Array): Message | undefined {
  const values: { field: number; value: bigint | Uint8Array }[] = [];
  try {
    for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
      const [field, type] = reader.tag();
      if (type === WireType.Varint) values.push({ field, value: BigInt(reader.uint64()) });
      else if (type === WireType.LengthDelimited) values.push({ field, value: reader.bytes() });
      else reader.skip(type, field);
    }
  } catch {
    return undefined;
  }

  const valuesOf = (field: number): (bigint | Uint8Array)[] =>
    values.filter((entry) => entry.field === field).map(({ value }) => value);
  const bytesOf = (field: number): Uint8Array[] =>
    valuesOf(field).filter((value) => typeof value !== "bigint");
  return {
    numbers: (field) =>
      valuesOf(field).flatMap((value) => (typeof value === "bigint" ? value : unpack(value))),
    texts: (field) => bytesOf(field).map((value) => new TextDecoder().decode(value)),
    messages: (field) => bytesOf(field).flatMap((value) => decodeMessage(value) ?? []),
  };
}

/** Returns the numbers of a packed field, or none if the bytes are something else. */
function unpack(bytes: Uint8Array): bigint[] {
  const numbers: bigint[] = [];
  try {
    for (const reader = new BinaryReader(bytes); reader.pos < reader.len;)
      numbers.push(BigInt(reader.uint64()));
  } catch {
    return [];
  }
  return numbers;
}
