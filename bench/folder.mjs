/** Measures `check .` in a large repository, against a script that only reads it. */
import { rmSync, symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { composeOf, describeMachine, program, repeat, verdict } from "./lib.mjs";
import { measure, repository, root, row, write } from "./repositories.mjs";

const reader = `const fs = require("fs");
for (const name of fs.readdirSync(".", { recursive: true })) if (name.endsWith(".yaml")) fs.readFileSync(name, "utf8");`;

try {
  write("read.cjs", reader);
  const names = repository("small", 5000);
  repository("large", 50_000);
  write("odd/compose.yaml", composeOf(100));
  write("odd/binary.yaml", Buffer.alloc(3 * 2 ** 20, 0xfe));
  write(
    "odd/lock.yaml",
    repeat(60_000, (at) => `'@zilliz/milvus2-sdk-node@2.${at}': {}\n`),
  );
  write("odd/huge.yaml", "");
  truncateSync(join(root, "odd/huge.yaml"), 2 ** 31);
  symlinkSync("..", join(root, "odd/loop"));
  process.stdout.write(`${describeMachine()}\n`);
  const read = measure("small", join(root, "read.cjs"));
  const one = measure("small", program, "check", ...names);
  const [small, large, odd] = ["small", "large", "odd"].map((name) =>
    measure(name, program, "check", "."),
  );
  for (const { last } of [small, large])
    if (!last.startsWith("checked 10 deployments")) throw new Error(`unexpected result: ${last}`);
  const growth = large.time / small.time;
  row("reading 5,000 files", read);
  row("check of the ten with Milvus", one);
  row(
    "check . with 5,000 files",
    small,
    `${(small.time / read.time).toFixed(1)} x reading`,
    `${verdict(small.megabytes, 200)} MB`,
  );
  row("check . with 50,000 files", large, `${growth.toFixed(1)} x, ${verdict(growth, 10)}`);
  row("a loop, a huge and a binary file", odd, `${verdict(odd.megabytes, 200)} MB`);
} finally {
  rmSync(root, { recursive: true });
}
