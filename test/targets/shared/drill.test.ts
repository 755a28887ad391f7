/** The restore drill in the headers, followed as it is printed. */

import { describe, expect, test } from "vitest";
import type { Target } from "../../../src/compiler/target.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { dataPlacesOf, dockerNetworksOf, projectOf } from "../../../src/ir/target-settings.ts";
import { targets } from "../../../targets/all.ts";
import { emitted, errorsOf, isSupported } from "../../generator/compiled.ts";
import { compileSources, compileText } from "../../support/compile.ts";
import { withSteps } from "../../support/printed.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials identity } }';
const s3 = 'external s3 "s3.example.com:443" { bucket vectors }';

/** Compiles the original together with the file that its header asks for. */
function drill(
  format: string,
  body: string,
  { name = "p", file = "main.mvs", milvus = "2.6.27" } = {},
) {
  const target = targets.find((one) => one.name === format) as Target;
  const text = `cluster ${name} distributed < milvus ${milvus}; ${backup}; ${body} >`;
  const first = compileSources([{ name: file, text }]);
  expect(errorsOf(first)).toBe("");
  const header = withSteps(emitted(first.resolved[0] as Resolved, target));
  const [imported, cluster] = [...header.matchAll(/^# +((?:import|cluster) .*)$/gm)].map(
    ([, line]) => line,
  );
  expect(errorsOf(compileText(`${imported}\n${cluster}`, { files: { [file]: text } }))).toBe("");
  const both = compileText(`${text}\n${cluster}`);
  expect(errorsOf(both)).toBe("");
  const [original, copy] = [true, false].map((is) =>
    both.resolved.find((one) => (one.deployment.name === name) === is),
  ) as [Resolved, Resolved];
  expect(isSupported(target, copy)).toBe(true);
  const output = emitted(copy, target)
    .filter(({ path }) => !path.endsWith(".txt"))
    .map((one) => one.text.replace(/^#.*/gm, ""))
    .join("");
  const copyHeader = withSteps(emitted(copy, target));
  return { header, copyHeader, original: original.deployment, copy: copy.deployment, output };
}

describe.each(["compose", "k8s", "helm", "operator"])("%s", (format) => {
  const stores = `${s3}; external etcd "a:2379", "b:2379"; external kafka "k:9092"`;
  test.each([
    stores,
    stores.replace("vectors", 'vectors; root-path "restored-p-new"'),
    `${stores}; config { etcd.rootPath a; minio.rootPath b; msgChannel.chanNamePrefix.cluster c }`,
  ])("the copy has its own prefix in each store: %s", (body) => {
    const { original, copy } = drill(format, body);
    for (const name of ["metadataPrefix", "objectPrefix", "channelPrefix"] as const)
      expect(copy.dataNames[name]).not.toEqual(original.dataNames[name]);
    expect(copy.backup?.folder).not.toBe(original.backup?.folder);
    expect(copy.externals).toEqual(original.externals);
  });

  test("with Woodpecker, the copy has its own etcd", () => {
    const { output } = drill(format, `${s3}; external etcd "shared-etcd:2379"`);
    expect(output).not.toContain("shared-etcd");
  });
});

test.each(["k8s", "helm", "operator"])(
  "%s: the copy has no public name or port of the original",
  (format) => {
    const { output, header } = drill(
      format,
      `authorization off; target k8s {
      namespace apps; service node-port 30530
      ingress "m.example.org" { tls secret t; rest "r.example.org" }
      gateway "g.example.org" { parent edge }
      annotate ingress proxy "external-dns.alpha.kubernetes.io/hostname" "m.example.org"
    }`,
    );
    expect(output).not.toMatch(/example\.org|30530|namespace: apps/);
    expect(output).toContain("namespace: p-new");
    expect(header).toMatch(/^# +3\. .*: sh restore-backup\.sh p\/BACKUP$/m);
    expect(header).not.toContain("expose client");
  },
);

test.each(["compose", "k8s"])(
  "%s: the copy's header restores a backup of the original",
  (format) => {
    expect(drill(format, "").copyHeader).toMatch(/Restore: .* "p" .*[ =]p\/BACKUP/);
  },
);

test("on Compose, the copy has its own project, folders and ports, and joins no network", () => {
  const { original, copy } = drill(
    "compose",
    `storage pulsar(3); attu; monitor; expose client 127.0.0.1:19530; authorization off; expose attu 3000; expose grafana 3100
    expose minio.console "[::1]:9001"; expose etcd 2379; expose proxy.metrics 127.0.0.1:9091
    target compose {
      project shop; data all "/srv"; data pulsar queue; data etcd "./../etcd"; join "apps" { members proxy }
    }`,
  );
  expect(projectOf(copy)).toBe("p-new");
  expect(dockerNetworksOf(copy)).toEqual([]);
  for (const { source } of dataPlacesOf(copy)) expect(source?.base).toMatch(/^\.\/p-new-/);
  const all = [...original.publications, ...copy.publications];
  expect(new Set(all.map(({ port }) => port)).size).toBe(12);
  expect(copy.publications.find(({ port }) => port === 19630)?.address).toBe("127.0.0.1");
});

test("the copy keeps the TLS that a scheme turned on", () => {
  const { original, copy } = drill("k8s", 'external pulsar "pulsar+ssl://q:6651"');
  expect(copy.externals).toEqual(original.externals);
});

test("the copy has its own prefix where the configuration is in variables", () => {
  const { copy } = drill("k8s", `${s3}; config { minio.rootPath b }`, { milvus: "2.3.5" });
  expect(copy.dataNames.objectPrefix).toBe("restored-p-new");
});

test("long cluster names and unusual file names work", () => {
  const { header } = drill("k8s", "attu", { name: "a".repeat(40), file: 'it\'s "$x".mvs' });
  expect(header).toContain(String.raw`milvusc build 'it'\''s "$x".mvs' `);
});

test.each(["helm", "operator"])(
  "%s: the copy has the same Secrets and host names, and new claims",
  (format) => {
    const body = `storage minio { credentials secret p-minio }; target ${format} { claims { existing minio old-disk } }`;
    const { output } = drill(format, body);
    expect(output).toContain("milvus.grpc.address=p-milvus");
    expect(output).not.toContain("old-disk");
  },
);
