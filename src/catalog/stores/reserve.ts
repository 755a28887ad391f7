/**
 * A file that holds some space on the disk of a queue. With a full disk, the queue cannot start, so Milvus cannot
 * flush, and so no message may be deleted. Deleting this file is the way out on a disk that cannot grow.
 */

export const reserveName = "milvusc-reserve";

/** Returns lines of Bash that create the file. Its own space is not enough for that, or it would return at once. */
export function printReserve(folder: string): string {
  const file = `${folder}/${reserveName}`;
  return `# A reserve for a full disk. See: milvusc explain disks
[ -e ${file} ] || (( $(stat -fc '%a * %S' ${folder}) < 512 * 2**20 )) ||
  fallocate -l 256M ${file}
`;
}
