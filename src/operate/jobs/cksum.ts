/** The checksum in stored progress and in the names of volumes. Earlier releases computed it with POSIX `cksum`. */

/** Returns the number that `cksum` prints first. */
export function cksum(text: string): number {
  const bytes = [...new TextEncoder().encode(text)];
  for (let length = bytes.length; length > 0; length >>>= 8) bytes.push(length & 0xff);

  let crc = 0;
  for (const byte of bytes) {
    crc ^= byte << 24;
    for (let bit = 0; bit < 8; bit += 1) crc = crc < 0 ? (crc << 1) ^ 0x04c11db7 : crc << 1;
  }
  return ~crc >>> 0;
}
