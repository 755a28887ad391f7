/** Folders that containers write: they stay out of Git, and stop no command of a user who may not read them. */
import { expect, test } from "vitest";
import { HostError } from "../../src/base/host/host.ts";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";

const program = (settings) =>
  `cluster a standalone < milvus 2.6.27; target compose { ${settings} } >\n`;

test.each([
  ["check --strict", 0],
  ["check --all .", 0],
  ["fmt .", 0],
  ["build .", 0],
  ["check volumes/etcd/member", 1],
  ["fmt volumes/etcd/member", 1],
])("`%s` beside a closed folder exits with %i", async (command, status) => {
  const files = { "cluster.mvs": program('out "."'), "volumes/etcd/member/db": "" };
  const host = createMemoryHost({ files });
  const list = (path) => {
    if (path.endsWith("member")) throw new HostError(`${path}: permission denied`);
    return host.list(path);
  };
  const { exit, errors } = await milvuscOn({ ...host, list }, command.split(" "));
  expect(exit, errors).toBe(status);
  expect(/\b1 folder\b/.test(errors)).toBe(command === "check --strict");
});

test.each([
  ['out "."; data all "./v"', "/v/etcd/\n/v/minio/\n/v/standalone/\n/v/data-check/\n"],
  ['out "milvus"; data etcd "../my [1]/etcd"', "/my \\[1]/etcd/\n"],
  ['out "."; data etcd "v/etcd" below env DIR "."', "/v/etcd/\n"],
  ['out "."; data etcd "./kept"', ""],
  ['out "."; data etcd "../outside"; data minio "/ssd"; data standalone "volume"', ""],
])("`%s` adds its lines to .gitignore once", async (settings, lines) => {
  const own = "!/kept/\nnode_modules";
  const first = await milvusc(["build"], {
    files: { "cluster.mvs": program(settings), ".gitignore": own },
  });
  const { files, exit } = await milvusc(["build"], { files: first.files });
  expect([exit, files[".gitignore"]]).toEqual([0, own + (lines && `\n# Milvus data\n${lines}`)]);
});
