/** Rules report the exact words, once for each mistake, and nothing in valid programs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { compileSources, compileText, described, resolveSources } from "../../support/compile.ts";
import { markedText } from "../../support/marked.ts";

/** « » marks each reported place. The codes follow in the order of the text. */
function reported(marked: string): void {
  const text = marked.replace(/[«»]/g, "");
  const { diagnostics } = compileText(text);
  const [first] = diagnostics;
  const spans = diagnostics.map(({ primary }) => primary);
  expect(first === undefined ? text : markedText(first.primary.source, spans)).toBe(marked);
}

test.each([
  "cluster a standalone < milvus 2.6.27; attu; «expose attu 127.0.0.1:19530» >",
  "cluster a standalone < milvus 2.6.27; attu; authorization off; expose client 3000; «expose attu 127.0.0.1:3000» >",
  "cluster a standalone < milvus 2.6.27; attu; expose attu 127.0.0.1:3000; authorization off; «expose client 3000» >",
  'cluster a standalone < milvus 2.6.27; target compose { join "web" { «members all» } } >',
  'cluster a standalone < milvus 2.6.27; external s3 "m:443" { bucket "data"; «tls off» } >',
  'cluster a standalone < milvus 2.6.27; external etcd "e:2379", "«e:2379»" >',
  "cluster a distributed < milvus 2.6.27; storage kafka, minio(4), «etcd(4)» >",
  "cluster a distributed < milvus 2.5.27; mixcoord x2; «indexcoord» >",
  "cluster a distributed < milvus 2.6.27; «mixcoord x3» >",
  "cluster a standalone < milvus 2.6.27; network one { «members standalone, etcd» } >",
  "cluster a standalone < milvus 2.6.27; config { «proxy.http.port 9091» } >",
  'cluster a standalone < milvus 2.6.27; storage minio { variables { «MINIO_ROOT_PASSWORD "something"» } } >',
  "cluster a standalone < milvus 2.6.27; «healthcheck» { interval 1s; start 10s } >",
  'cluster a standalone < milvus 2.6.27; attu { «certificate secret "c"» }; expose attu 127.0.0.1:3000 >',
  'cluster a standalone < milvus 2.6.27; storage etcd { image "quay.io/coreos/etcd:latest" }; allow unpinned-image for etcd "one"; «allow unpinned-image for minio "two"» >',
])("reports the words: %s", reported);

test("a file with five mistakes has five diagnostics", () => {
  const checked = compileText(`cluster prod distributed <
  milvus 2.6.27; environment production;
  storage rocksmq, etcd(4) { image "quay.io/coreos/etcd:v3.5.35" },
  minio(4) { credentials secret "m"; sync on; heal on }; attu;
  expose client 127.0.0.1:3000; expose attu 127.0.0.1:3000;
  network front { members proxy, attu };
  network back internal { members all except proxy, attu };
  querynode { memory 100Mi };
  authorization on { root secret "r"; management closed };
  allow missing-memory-limit "a small machine"; allow missing-cpu-request "the same"
>`);
  const codes = checked.diagnostics.map(({ code }) => code);
  expect(codes, described(checked)).toHaveLength(5);
  expect(codes).toEqual([
    "unsupported-queue",
    "even-quorum",
    "duplicate-host-port",
    "blocked-connection",
    expect.stringContaining("memory"),
  ]);
});

test("a store with an invalid name is one error: no rule checks its login", () => {
  const { diagnostics } = compileText(
    'cluster a standalone < milvus 2.6.27; environment production; external minio "m:9000" >',
  );
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  expect(errors.map(({ code }) => code)).toEqual(["unknown-product"]);
});

test("one misplaced component is one diagnostic, with a fix", () => {
  const { diagnostics } = compileText(
    "cluster a distributed < milvus 2.6.27; network front { members proxy }; network back internal { members all except proxy } >",
  );
  expect(diagnostics.map(({ code }) => code)).toEqual(["blocked-connection"]);
  expect(diagnostics[0]?.fixes[0]?.edits.map(({ text }) => text)).toEqual(["members all"]);
});

test("all forms of the address of all interfaces are recognized", () => {
  const clash =
    "cluster a standalone < milvus 2.6.27; attu; authorization off; expose client 0.0.0.0:3000; expose attu 127.0.0.1:3000 >";
  expect(described(compileText(clash))).toContain("duplicate-host-port");
  for (const address of ["0.0.0.0:", "[::]:", ""])
    expect(
      described(compileText(`cluster a standalone < milvus 2.6.27; expose etcd ${address}2379 >`)),
    ).toContain("exposed-store");
  for (const address of ["127.0.0.1:", "127.1.2.3:", "[::1]:"])
    expect(
      described(compileText(`cluster a standalone < milvus 2.6.27; expose etcd ${address}2379 >`)),
    ).toBe("");
});

test.each([
  "cluster a distributed < milvus 2.6.27 >",
  "cluster a distributed < milvus 2.6.27; storage pulsar, etcd(1) >",
  "cluster a standalone < >",
])("--as production equals a written `environment production`: %s", (text) => {
  const written = text.replace("< ", "< environment production; ");
  const checked = compileText(text, { checkAs: "production" });
  expect(described(checked)).toBe(described(compileText(written)));
  expect(checked.diagnostics.length).toBeGreaterThan(3);
});

test("the work of all rules grows in proportion to the number of deployments", () => {
  const text = (count: number) =>
    Array.from({ length: count }, (_, index) => {
      const name = `c${index}`;
      return `cluster ${name} distributed < milvus 2.6.27; host "h"; expose client 127.0.0.1:${2000 + index}; target compose { project ${name} } >`;
    }).join("\n");
  const lookups = (count: number) => {
    const { resolved } = resolveSources([{ name: "a.mvs", text: text(count) }]);
    const counter = countingLookups();
    const watched = resolved.map((one) => ({ ...one, deployment: counter.watch(one.deployment) }));
    for (const rule of rules) rule.run(watched);
    return counter.count();
  };
  // Measures accesses instead of time, which depends on the machine.
  expect(lookups(50) / lookups(5)).toBeLessThan(11);
});

/** Counts all accesses to a value. */
function countingLookups() {
  let count = 0;
  const known = new WeakMap<object, object>();
  const watch = <T>(value: T): T => {
    if (typeof value !== "object" || value === null) return value;
    const earlier = known.get(value);
    if (earlier !== undefined) return earlier as T;
    const watched = new Proxy(value, {
      get: (target, key, receiver) => {
        count += 1;
        return watch(Reflect.get(target, key, receiver));
      },
    });
    known.set(value, watched);
    return watched;
  };
  return { watch, count: () => count };
}

test("the texts in the documentation have one warning each", () => {
  const fixture = (name) => readFileSync(`fixtures/valid/${name}/main.mvs`, "utf8");
  const texts = [
    fixture("standalone-minimal"),
    "cluster prod distributed < querynode x2; proxy x2; storage pulsar, minio(4), etcd(3) >",
    fixture("development-and-production"),
  ];
  const expected = [
    "unpinned-version",
    "unpinned-version",
    "known-vulnerability,known-vulnerability,missing-cpu-request,missing-memory-limit,missing-memory-limit,single-replica,short-stop-timeout,ineffective-redundancy,expiring-queue,known-data-loss,disabled-data-check",
  ];
  const codes = texts.map((text) =>
    compileSources([{ name: "main.mvs", text }])
      .diagnostics.map(({ code }) => code)
      .join(),
  );
  expect(codes).toEqual(expected);
});

test("a misspelt name on its own line is one mistake, also before a quoted text", () => {
  const { diagnostics } = compileText("cluster a distributed < milvus 2.6.27\n  proxi x2 >");
  expect(diagnostics.map(({ code }) => code)).toEqual(["unknown-statement"]);
  const { diagnostics: fine } = compileText(
    'cluster a standalone < milvus 2.6.27; external etcd\n  "e:2379",\n  "f:2379" >',
  );
  expect(fine).toEqual([]);
});
