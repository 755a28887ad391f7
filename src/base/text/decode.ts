/** Turns bytes into text. A byte order mark is removed here, so no reader has to expect one. */

export type ByteOrderMark = "utf-8" | "utf-16le" | "utf-16be";

export interface Decoded {
  /** Each invalid byte is a replacement character. */
  readonly text: string;
  /** The position of the first invalid byte in `text`, if there is one. */
  readonly invalidAt?: number;
  /** Set if the bytes began with a byte order mark, which names this encoding. */
  readonly byteOrderMark?: ByteOrderMark;
}

/** Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell's `>` writes. */
export function decodeText(bytes: Uint8Array): Decoded {
  const wide = decodeUtf16(bytes);
  if (wide !== undefined) return wide;

  const text = new TextDecoder().decode(bytes);
  const hasMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  const invalidAt = findInvalidByte(text, hasMark ? bytes.subarray(3) : bytes);
  return {
    text,
    ...(invalidAt !== undefined && { invalidAt }),
    ...(hasMark && { byteOrderMark: "utf-8" }),
  };
}

/** Returns the content from which `decodeText` gets this text and mark. A string stands for its UTF-8 bytes. */
export function encodeText(text: string, mark: ByteOrderMark | undefined): string | Uint8Array {
  if (mark === undefined) return text;
  const marked = `\ufeff${text}`;
  if (mark === "utf-8") return marked;

  const units = new DataView(new ArrayBuffer(2 * marked.length));
  for (let index = 0; index < marked.length; index += 1)
    units.setUint16(2 * index, marked.charCodeAt(index), mark === "utf-16le");
  return new Uint8Array(units.buffer);
}

/** For text that somebody else has decoded, such as a caller of the API. */
export function stripByteOrderMark(text: string): string {
  return text.startsWith("\ufeff") ? text.slice(1) : text;
}

/** Returns undefined unless the bytes are valid UTF-16 with a byte order mark. */
function decodeUtf16(bytes: Uint8Array): Decoded | undefined {
  const isLittleEndian = bytes[0] === 0xff && bytes[1] === 0xfe;
  if (!isLittleEndian && !(bytes[0] === 0xfe && bytes[1] === 0xff)) return undefined;

  try {
    const byteOrderMark = isLittleEndian ? "utf-16le" : "utf-16be";
    const text = new TextDecoder(byteOrderMark, { fatal: true }).decode(bytes);
    // UTF-32 begins with the same mark, and shows as NUL characters.
    return text.includes("\0") ? undefined : { text, byteOrderMark };
  } catch {
    return undefined;
  }
}

/** Returns the position of the first replacement character that the bytes don't really contain. */
function findInvalidByte(text: string, bytes: Uint8Array): number | undefined {
  let [offset, measured] = [0, 0];
  for (let at = text.indexOf("\ufffd"); at !== -1; at = text.indexOf("\ufffd", at + 1)) {
    offset += new TextEncoder().encode(text.slice(measured, at)).length;
    measured = at;
    if (bytes[offset] !== 0xef || bytes[offset + 1] !== 0xbf || bytes[offset + 2] !== 0xbd)
      return at;
  }
  return undefined;
}
