/** The text after fixes of rules: no empty blocks, correct lines, and comments. */
import { expect, test } from "vitest";
import { applyFixes } from "../../../src/base/diagnostics/fix.ts";
import { stableVersion } from "../../../src/catalog/version.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { compileSources, compileText } from "../../support/compile.ts";
import { applyFix } from "../../support/fixes.ts";

/** The text after the first fix of the first diagnostic. */
function corrected(text: string): string {
  const [first] = compileText(text).diagnostics;
  const [fix] = first?.fixes ?? [];
  if (first === undefined || fix === undefined) throw new Error(`nothing to mend in ${text}`);
  return applyFix(first.primary.source, fix);
}

/** The text after `--fix`. */
function fixed(text: string): string {
  const { sources } = applyFixes([{ name: "test.mvs", text }], {
    check: (texts) => compileSources(texts).diagnostics,
    phase: ({ code }) => phaseOf(code),
  });
  return sources[0]?.text ?? "";
}

const head = "cluster a standalone < milvus 2.6.27;";

test.each([
  ["config { minio.useSSL true } >", ">"],
  ["config { minio.useSSL true }; tls off >", "tls off >"],
  ["tls off; config { minio.useSSL true; } >", "tls off >"],
  ["config { log.level warn; minio.useSSL true } >", "config { log.level warn } >"],
  ["config { log.level warn; minio.useSSL true; } >", "config { log.level warn; } >"],
  ["config { minio.useSSL true; log.level warn } >", "config { log.level warn } >"],
  ["config { /* why */ minio.useSSL true } >", "config { /* why */ } >"],
  ["/* why */ config { minio.useSSL true } >", "/* why */ >"],
  ['standalone { variables { MILVUSCONF "/etc" } } >', "standalone >"],
  ['standalone { memory 8Gi; variables { MILVUSCONF "/etc" } } >', "standalone { memory 8Gi } >"],
  ['storage etcd { variables { ETCD_NAME "e" } }, minio >', "storage etcd, minio >"],
])("the text without %s", (body, left) => {
  expect(corrected(`${head} ${body}`)).toBe(
    left === ">" ? `${head.slice(0, -1)} >` : `${head} ${left}`,
  );
});

test("a removed statement also removes its line", () => {
  const text = (lines: string) =>
    `cluster a distributed <\n  milvus 2.5.27; // old\n${lines}  tls off // none\n>\n`;
  expect(corrected(text("  indexcoord;\n"))).toBe(text(""));
  expect(corrected(text("  indexcoord; // idle\n"))).toBe(text("  // idle\n"));
  expect(corrected(text("  indexcoord\n"))).toBe(text(""));
  const last = "cluster a distributed <\n  milvus 2.5.27 // old\n  tls off\n";
  expect(corrected(`${last}  indexcoord\n>\n`)).toBe(`${last}>\n`);
});

test.each([
  `${head} standalone { variables { ROOT_COORD_ADDRESS "a"; DATA_COORD_ADDRESS "b" } } >`,
  `${head} standalone { variables { ROOT_COORD_ADDRESS "a"; INDEX_COORD_ADDRESS "c"; DATA_COORD_ADDRESS "b"; } } >`,
])("several removed statements leave no empty block: %s", (text) => {
  expect(fixed(text)).toBe(`${head} standalone >`);
});

test.each(["", ";"])("several removed lines leave no empty block, with %j between them", (end) => {
  const text = `cluster a standalone <
  milvus 2.6.27${end}
  standalone {
    variables {
      ROOT_COORD_ADDRESS "a"${end}
      DATA_COORD_ADDRESS "b"${end}
      QUERY_COORD_ADDRESS "c"
    }
  }${end}
  tls off
>
`;
  const lines = [
    "cluster a standalone <",
    `  milvus 2.6.27${end}`,
    `  standalone${end}`,
    "  tls off",
  ];
  expect(fixed(text)).toBe(`${lines.join("\n")}\n>\n`);
});

test.each([
  [
    "cluster a standalone < standalone { variables { LOG_LEVEL debug } }; milvus 2.6.27 >",
    "cluster a standalone < config { log.level debug }; standalone; milvus 2.6.27 >",
  ],
  [
    'cluster a standalone <\n  milvus 2.6.27; // new\n  standalone { variables { LOG_LEVEL "a b" } }\n>',
    'cluster a standalone <\n  milvus 2.6.27; // new\n  config { log.level "a b" }\n  standalone\n>',
  ],
  [
    "cluster a standalone < milvus 2.6.27; standalone { variables { LOG_LEVEL debug } }; config { log.format json } >",
    "cluster a standalone < milvus 2.6.27; standalone; config { log.level debug; log.format json } >",
  ],
  [
    "cluster b < milvus 2.6.27; config { log.format json } >\ncluster a standalone extends b < standalone { variables { LOG_LEVEL debug } } >",
    "cluster b < milvus 2.6.27; config { log.format json } >\ncluster a standalone extends b < config { log.level debug }; standalone >",
  ],
])("a key moves into `config`: %s", (text, expected) => {
  expect(corrected(text)).toBe(expected);
});

test.each([
  [
    "cluster a standalone < >",
    `cluster a standalone < milvus ${stableVersion}; storage woodpecker >`,
  ],
  [
    "cluster a standalone <\n>",
    `cluster a standalone <\n  milvus ${stableVersion}\n  storage woodpecker\n>`,
  ],
  [
    "cluster a standalone <\r\n\ttls off\r\n>",
    `cluster a standalone <\r\n\tmilvus ${stableVersion}\r\n\tstorage woodpecker\r\n\ttls off\r\n>`,
  ],
  [
    "cluster a standalone < // mine\n  tls off\n>",
    `cluster a standalone < // mine\n  milvus ${stableVersion}\n  storage woodpecker\n  tls off\n>`,
  ],
])("a new statement is added in the style of the others: %s", (text, expected) => {
  expect(corrected(text)).toBe(expected);
});

test("roles of another line are removed together", () => {
  const before = "cluster a distributed < milvus 2.6.27; ";
  const roles = "rootcoord; datacoord; querycoord >";
  expect(corrected(before + roles)).toBe(`${before}mixcoord >`);
  expect(corrected(`${before}datacoord x2; tls off; rootcoord >`)).toBe(
    `${before}mixcoord x2; tls off >`,
  );
});
