/** Packs text for places that only take a short string, such as a label or a Secret. */

import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

/** Brotli's long window stores a text that nearly repeats an earlier one in a few bytes. Gzip's is too short. */
const params = { [constants.BROTLI_PARAM_QUALITY]: 5, [constants.BROTLI_PARAM_LGWIN]: 24 };
const mostBytes = 2 ** 28;

/** Returns the text compressed, in Base64. */
export function compress(text: string): string {
  return brotliCompressSync(text, { params }).toString("base64");
}

/** Returns the text that `compress` was given, or undefined if `packed` is damaged. */
export function decompress(packed: string): string | undefined {
  try {
    const bytes = Buffer.from(packed, "base64");
    return brotliDecompressSync(bytes, { maxOutputLength: mostBytes }).toString();
  } catch {
    return undefined;
  }
}
