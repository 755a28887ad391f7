/** The doctor says that a folder is not synced only if it has seen that. */
import { expect, test, vi } from "vitest";
import { readFolderSync } from "../../../src/operate/doctor/collect/inside/folder-sync.ts";

const folder = "/var/lib/milvus/nats";
const answer = (output, errors = "", status = 0) => ({ status, output, errors });
const unsupported = answer(
  "",
  `lsattr: Operation not supported While reading flags on ${folder}\n`,
  1,
);

test.each([
  ["the attribute", answer(`--S-----------e------- ${folder}\n`), "rw", []],
  ["no attribute", answer(`--------------e------- ${folder}\n`), "rw,dirsync", [folder]],
  ["NFS", unsupported, "rw", [folder]],
  ["the mount option", unsupported, "rw,sync", []],
  ["a timeout", answer("", "", "late"), "rw", undefined],
  ["no lsattr", answer("", 'exec: "lsattr": executable file not found', 127), "rw", undefined],
])("%s", async (_, attributes, options, expected) => {
  const container = {
    name: "a-standalone-1",
    service: "standalone",
    image: "milvusdb/milvus:v2.5.27",
    variables: {},
    command: ["bash", "-c", `chattr -R +S ${folder}\nexec milvus run standalone`],
  };
  const mounts = answer(`overlay / overlay rw 0 0\n/dev/sda /var/lib/milvus ext4 ${options} 0 0\n`);
  const exec = async (_container, [program]) => (program === "lsattr" ? attributes : mounts);
  const session = { note: vi.fn() };

  await readFolderSync({ exec, session }, container, undefined);
  expect(container.unsyncedFolders).toEqual(expected);
  expect(session.note).toHaveBeenCalledTimes(expected ? 0 : 1);
});
