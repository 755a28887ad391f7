/** A fix changes what its finding is about, and a suggested statement loses no value in silence. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { build, check } from "../../../src/index.ts";
import { patience, runs } from "../../generator/runs.ts";
import { applyFix } from "../../support/fixes.ts";

const sourcesOf = (text) => [{ name: "a.mvs", text }];
const pick = (...choices) => fc.constantFrom(...choices);

/** The findings about the release that runs. */
const aboutReleases =
  /^(?:known-|unavailable-config-key|invalid-etcd-login|image-version|withdrawn|unmaintained)/;

const ownImage = (role, version) =>
  pick(
    "",
    ...[
      `v${version}`,
      `v${version}-20260101`,
      "build-17",
      `v${version}@sha256:${"a".repeat(64)}`,
    ].map((tag) => `${role} { image "registry.example.com/milvus:${tag}" }`),
  );

const oldCluster = fc
  .tuple(pick("2.3.5", "2.5.10", "2.6.4"), pick("standalone", "distributed"))
  .chain(([version, mode]) =>
    fc.tuple(
      pick(`cluster a ${mode} < milvus ${version}`),
      ownImage(mode === "standalone" ? "standalone" : "querynode", version),
      pick(
        "",
        "storage seaweedfs { version 4.18 }",
        'storage seaweedfs { image "registry.example.com/seaweedfs:4.18" }',
        'storage etcd(3) { image "registry.example.com/etcd:v3.5.5" }',
        'storage minio { image "registry.example.com/minio:RELEASE.2024-12-18T13-15-44Z" }',
      ),
      pick("", "config { common.enableFastPB false }"),
    ),
  )
  .map((parts) => `${parts.filter(Boolean).join("; ")} >`);

/** Returns the images that Compose would run, or undefined if the program has errors. */
async function listImages(text) {
  const { files } = await build(sourcesOf(text), { targets: ["compose"] });
  const main = files.find(({ path }) => path.endsWith("compose.yaml"));
  const services =
    main && parseAllDocuments(main.text, { merge: true })[0].toJS({ maxAliasCount: -1 }).services;
  return services && Object.values(services).map(({ image }) => image);
}

test("if a fix removes a finding about what runs, the output changes", patience, async () => {
  let fixCount = 0;
  await fc.assert(
    fc.property(oldCluster, async (text) => {
      const findings = (await check(sourcesOf(text))).filter(({ code }) =>
        aboutReleases.test(code),
      );
      const before = (await listImages(text.replace(/; config .*\}/, ""))) ?? [];

      for (const { message, fixes } of findings)
        for (const fix of fixes) {
          const fixed = applyFix({ text }, fix);
          const product = /^\w+/.exec(message.replace(/^".*/, "Milvus"))[0].toLowerCase();
          const after = (await listImages(fixed.replace(/; config .*\}/, ""))) ?? [];
          fixCount += 1;

          const isOfProduct = (image) => new RegExp(`/${product}[:@]`).test(image);
          expect(after, fixed).not.toEqual(before);
          expect(
            after.filter((image) => isOfProduct(image) && before.includes(image)),
            fixed,
          ).toEqual([]);
        }
    }),
    runs(60),
  );
  expect(fixCount).toBeGreaterThan(0);
});

test.each([
  'standalone { image "r.example.com/milvus:b17" }',
  'target helm { omit "image.all.tag" "v2.6.4"; set image.all.tag "b17" }',
  'target operator { omit "spec.components.image" "milvusdb/milvus:v2.6.4"; set spec.components.image "r.example.com/milvus:b17" }',
])("with `%s`, no fix is offered, and the help names the image", async (statement) => {
  const findings = await check(sourcesOf(`cluster a standalone < milvus 2.6.4; ${statement} >`));
  const { help, fixes } = findings.find(({ code }) => code === "known-vulnerability");
  expect([help, fixes]).toEqual([expect.stringMatching(/rebuild .*b17"/), []]);
});

/** Each has the text, and the values in it. */
const heads = pick(
  ...["expose client loadbalancer", "expose client internal loadbalancer", "loadBalancer"].map(
    (text) => [text],
  ),
  ['expose client loadbalancer "10.1.0.0/16" "10.2.0.0/16"', "10.1.0.0/16", "10.2.0.0/16"],
  ["expose client loadbalancer 19531", "19531"],
  ["expose client nodeport 30531", "30531"],
  ['expose client ingress "m.example.com"', "m.example.com"],
  ['expose client gateway "m.example.com"', "m.example.com"],
  ['ingress "m.example.com"', "m.example.com"],
  ["service loadbalancer"],
  ['allow "10.1.0.0/16", "10.2.0.0/16"', "10.1.0.0/16", "10.2.0.0/16"],
  ["allow from namespace shop7", "shop7"],
  ["network shop_default", "shop_default"],
);
const settings = fc.subarray(
  [
    ['annotations { "lb.example.com/scope" "Private7" }', "lb.example.com/scope", "Private7"],
    ['source-ranges "10.3.0.0/16", "10.4.0.0/16"', "10.3.0.0/16", "10.4.0.0/16"],
    ["labels { team search7 }", "search7"],
    ["serviceAnnotations { private7 true }", "private7"],
    ["class nginx7", "nginx7"],
    ['loadBalancerIP "10.9.9.9"', "10.9.9.9"],
    ["colour mauve7", "mauve7"],
  ],
  { maxLength: 3 },
);

async function helpsFor(statement, target) {
  const text = `cluster a distributed <\nmilvus 2.6.27\n${statement}\ntarget ${target} { out "out" }\n>`;
  const findings = await check(sourcesOf(text));
  return findings.filter(({ severity }) => severity === "error").map(({ help = "" }) => help);
}

test(
  "a suggested statement has each value of the user, or names what it drops",
  patience,
  async () => {
    let suggestions = 0;
    await fc.assert(
      fc.property(
        heads,
        settings,
        pick("k8s", "helm"),
        async ([head, ...values], block, target) => {
          const statement =
            block.length > 0 ? `${head} { ${block.map(([text]) => text).join("; ")} }` : head;
          const help = (await helpsFor(statement, target)).join("\n");
          if (!/\b(?:write|add|use|set) `/i.test(help)) return;
          suggestions += 1;

          const [, dropped = ""] = / omits (.*)/s.exec(help) ?? [];
          const expected = block.filter(([text]) => !dropped.includes(`\`${text.split(" ")[0]}\``));
          for (const value of [...values, ...expected.flatMap((setting) => setting.slice(1))])
            expect(help, statement).toContain(value);
        },
      ),
      runs(300),
    );
    expect(suggestions).toBeGreaterThan(0);
  },
);

test.each([
  "expose client loadbalancer",
  'expose client loadbalancer "10.1.0.0/16"',
  "expose client internal loadbalancer",
  "service loadbalancer",
])("the help for `%s` keeps a port private, and compiles", async (head) => {
  const block = '{ annotations { "lb.example.com/scope" "Private" }; source-ranges "10.3.0.0/16" }';
  const [help] = await helpsFor(`${head} ${block}`, "k8s");
  const statement = /`(.*?)`/.exec(help)[1];
  const text = `cluster a distributed < milvus 2.6.27; authorization off; ${statement} >`;

  const { files } = await build(sourcesOf(text), { targets: ["k8s"] });
  const service = files.find((file) => file.text.includes("type: LoadBalancer"))?.text;
  expect(service, help).toMatch(/^(?=.*scope: "?Private)(?=.*10\.3\.0\.0\/16)/s);
});

test.each([
  "storage minio { credentials env USER PASSWORD }",
  "storage minio { user env USER; password env PASSWORD }",
  "storage minio { credentials { password hunter2 } }",
  'external s3 "s:443" { bucket abc; credentials { user u } }',
  'authorization on { root "hunter2" }',
  "authorization on { root password env PASSWORD }",
  'alert "https://hooks.example.com/a"',
  "expose client env PORT",
  `querynode env TOKEN="\${TOKEN}"`,
])("on Kubernetes, no help for `%s` advises `env`", async (statement) => {
  const helps = await helpsFor(statement, "k8s");
  expect(helps).not.toEqual([]);
  expect(helps.join("\n")).not.toMatch(/\benv [A-Z]/);
});
