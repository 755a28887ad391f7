/** How edits of a program are ranked, and what `allow` accepts. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { built, distributed as D, diffOn, edited, standalone as S } from "./support.ts";

const targets = ["compose", "k8s", "helm", "operator"];
const s3 = (address: string) => `external s3 "${address}" { bucket one; credentials secret "s" }`;
const etcd = (...all: number[]) =>
  `external etcd ${all.map((one) => `"e${one}.example.com:2379"`).join(", ")}`;
const kafka = (...all: number[]) =>
  `external kafka ${all.map((one) => `"k${one}.example.com:9092"`).join(", ")}`;
const azure = (account: string) =>
  `external azure "core.windows.net:443" { bucket one; credentials { access-key "${account}"; secret-key env K } }`;
const version = (text: string) => S(`milvus ${text}; storage rocksmq`);
const compose = (text: string, name = "a") => S(`target compose { ${text} }`, name);

describe("data is at risk", () => {
  test.each([
    ["older-milvus unreadable-store", version("3.0.6"), version("2.3.5")],
    ["older-milvus unreadable-store", version("2.6.27"), version("2.5.27")],
    ["older-milvus", version("2.6.27"), version("2.6.8")],
    ["skipped-version", version("2.3.5"), version("3.0.6")],
    ["skipped-version", version("2.5.10"), version("2.6.27")],
    ["moved-objects", S(azure("acct1")), S(azure("acct2"))],
    ["moved-metadata", S(), S("config { etcd.rootPath x }")],
    ["moved-metadata", S(etcd(0, 1, 2)), S(etcd(3, 4, 5))],
    ["moved-metadata", S("config { etcd.rootPath env A }"), S("config { etcd.rootPath env B }")],
    ["moved-volume", compose('data all env D "./v"'), compose('data all env D "./w"')],
    [
      "moved-volume",
      compose('data etcd "./e"; data minio "./m"'),
      compose('data etcd "./m"; data minio "./e"'),
    ],
    [
      "moved-volume",
      D("storage kafka"),
      D('storage kafka { variables { KAFKA_LOG_DIRS "/var/lib/kafka/data/x" } }'),
    ],
    ["moved-volume", S(), S('storage etcd { variables { ETCD_WAL_DIR "/etcd/wal" } }')],
    [
      "changed-identity",
      D("storage kafka(3)"),
      D("storage kafka(3); target compose { project a }", "b"),
    ],
    [
      "changed-identity",
      D("storage pulsar(3)"),
      D("storage pulsar(3); target compose { project a }", "b"),
    ],
  ])("%s: %s becomes %s", async (code, old, now) => {
    expect(await edited(old, now)).toMatchObject({ exit: 1, data: code.split(" ") });
  });

  test.each(targets)(
    "on %s if a store without a disk is recreated, and only then",
    async (target) => {
      const old = S("storage etcd { disk off }");
      const again = await edited(old, S("storage etcd { disk off; memory 2Gi }"), target);
      expect(again.data).toEqual(["recreated-store"]);
      expect(
        (await edited(old, S("storage etcd { disk off }, minio { memory 3Gi }"), target)).data,
      ).toEqual([]);
    },
  );

  test("with another host of the object store, and no safeguard is promised", async () => {
    const { data, errors } = await edited(
      S(s3("s3.example.com:443")),
      S(s3("s3b.example.com:443")),
    );
    expect(data).toEqual(["moved-objects"]);
    expect(errors).not.toMatch(/safeguard|data.check(?!\.yaml)/);
  });

  test("with a corrected folder, and the help allows for the first one being wrong", async () => {
    const { errors } = await edited(
      compose('data etcd "./volume/etcd"'),
      compose('data etcd "./volumes/etcd"'),
    );
    expect(errors.trimEnd().split("\n").slice(-4).join("\n")).toMatchSnapshot();
  });

  test("on a target that the program does not name, which gives a warning", async () => {
    const pulsar = (text: string) => D(`milvus ${text}; storage pulsar(3)`);
    const files = { "old.mvs": pulsar("2.4.23"), "new.mvs": pulsar("2.5.27") };
    const { exit, output } = await milvusc(["diff", "old.mvs", "new.mvs", "--fail-on", "data"], {
      files,
    });
    expect(exit).toBe(0);
    expect(output).toMatch(
      /^Cluster .*\nwarning: .*--target helm.*\n[\s\S]*result: refused; data at risk .*--target helm/,
    );
    expect(output).not.toContain("--target k8s");
  });
});

describe("no data is at risk", () => {
  test.each([
    ["outage replaced-together", S(etcd(0, 1, 2)), S(etcd(1, 0, 2))],
    ["outage replaced-together", S(kafka(0, 1)), S(kafka(1, 2))],
    [
      "outage replaced-together",
      S(s3("s3.amazonaws.com:443")),
      S(s3("s3.us-east-1.amazonaws.com:443")),
    ],
    ["refused other-milvus-line", version("2.3.5"), version("2.5.27")],
    ["restart variable-place", compose('data all "./v"'), compose('data all env D "./v"')],
    ["restart variable-place", S(), compose('project env P "a"')],
    [
      "refused first-start-setting",
      S('authorization on; allow default-root-password "a test"'),
      S("authorization on { root secret root }"),
    ],
  ])("%s: %s becomes %s", async (code, old, now) => {
    const { data, codes, errors } = await edited(old, now);
    expect(data).toEqual([]);
    expect(codes).toContain(code);
    expect(errors).toMatch(/warning\[(?:manual-step|interrupted-service)\]/);
  });

  test.each([
    [compose('data all "./v"'), compose('data all "./x/../v/"')],
    [S(), compose('data etcd "a_etcd"')],
    [S(), S('config { etcd.rootPath "by-dev"; minio.rootPath "files" }')],
    [
      D("storage kafka(3)"),
      D("storage kafka(3) { cluster-name a }; target compose { project a }", "b"),
    ],
  ])("with another spelling: %s becomes %s", async (old, now) => {
    expect((await edited(old, now)).data).toEqual([]);
  });

  test("with another Secret of the object store, but both sides must change together", async () => {
    const secret = (name: string) => D(`storage pulsar, minio(4) { credentials secret "${name}" }`);
    expect((await edited(secret("a"), secret("b"), "helm")).codes).toContain(
      "outage changed-store-login",
    );
  });

  test.each(["k8s", "helm", "operator"])(
    "with another size of a claim on %s, which a script can shrink",
    async (target) => {
      const disk = (size: string) =>
        S(`storage woodpecker, minio(4) { sync on; heal on; disk ${size} }`);
      expect((await edited(disk("100Gi"), disk("50Gi"), target)).errors).toContain("apply --move`");
      const grown = await edited(disk("50Gi"), disk("100Gi"), target);
      expect(linesWith("`milvusc apply`", grown.errors)).toMatchSnapshot();
    },
  );
});

test.each(["k8s", "helm", "operator"])(
  "on %s, the size and class of PVCs replace no pod",
  async (target) => {
    const disks = (size) =>
      `storage etcd { disk ${size} }, minio(4) { sync on; heal on; disk ${size} }`;
    for (const queue of ["woodpecker", "pulsar", "kafka"]) {
      const after = `${disks("200Gi")}, ${queue}; target k8s { storage-class fast }`;
      const { codes } = await edited(S(`${disks("100Gi")}, ${queue}`), S(after), target);
      expect(codes).toContain("refused immutable-field");
      expect(codes.join(), queue).not.toMatch(/replaced-together|rolling-restart/);
    }
  },
);

describe("under the operator, etcd's StatefulSet is never deleted", () => {
  const disk = (size: string) => S(`storage etcd { disk ${size} }`);

  test("the operator enlarges its claims, and cannot shrink them", async () => {
    expect((await edited(disk("10Gi"), disk("20Gi"), "operator")).codes).toEqual([
      "restart updated-in-place",
      "restart grown-claim",
    ]);
    const { codes, errors } = await edited(disk("20Gi"), disk("10Gi"), "operator");
    expect(codes).toContain("refused refused-claim");
    expect(errors).not.toContain("statefulset");
  });

  test("nor for another field that cannot change", async () => {
    const resource = (values: string) =>
      "{ apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a }, spec: { components: " +
      `{ image: "milvusdb/milvus:v2.6.27" }, dependencies: { etcd: { inCluster: { values: ${values} } } } } }`;
    const files = {
      "a.yaml": resource("{}"),
      "b.yaml": resource("{ podManagementPolicy: OrderedReady }"),
    };
    const { output } = await milvusc(["diff", "a.yaml", "b.yaml"], { files });
    expect(linesWith("StatefulSet", output)).toMatchSnapshot();
  });
});

test("the annotations that protect the chart's claims restart nothing", async () => {
  const { host } = await built(S("storage woodpecker, etcd, minio; log-files { keep 3 }"), "helm");
  const now = host.files()["o/values.yaml"];
  const protection = / +annotations:\n +argocd.*Prune=false.*\n +kustomize.*\n/g;
  expect(now.match(protection)).toHaveLength(3);
  host.writeFile("old/values.yaml", now.replace(protection, ""));
  const { codes } = await diffOn(host, "old/values.yaml", "o/values.yaml");
  expect(new Set(codes)).toEqual(new Set(["restart updated-in-place"]));
});

test("a Namespace that leaves the files puts data at risk, despite its annotations", async () => {
  const inNamespace = (words: string): string => S(`target k8s { namespace ${words} }`);
  const { data } = await edited(inNamespace("shop"), inNamespace("shop existing"), "k8s");
  expect(data).toEqual(["pruned-namespace"]);
});

describe("allow data-left-behind", () => {
  const allow = 'allow data-left-behind for etcd "copied in March"';
  const pulsar = 'allow data-left-behind for pulsar " why: 已复制 "';
  const bare = 'allow data-left-behind "a new start"';

  test.each(targets)(
    "accepts the change that it arrives with on %s, and no later one",
    async (target) => {
      const accepted = await edited(S(), S(`storage etcd(3); ${allow}`), target);
      expect(accepted.exit).toBe(0);
      expect(linesWith("copied in March)", accepted.errors)).toMatchSnapshot();
      const later = await edited(S(`storage etcd(3); ${allow}`), S(allow), target);
      expect(later.exit).toBe(1);
      expect(linesWith(/= help: .*`allow`/, later.errors)).toMatchSnapshot();
    },
  );

  test.each([
    [1, S(allow), S(`${allow}; target compose { data etcd "./e" }`)],
    [1, S(bare), S(`${bare}; config { etcd.rootPath x }`)],
    [1, S(bare), S(bare, "b")],
    [1, D(`storage pulsar(3); ${pulsar}`), D(`storage pulsar; ${pulsar}`)],
    [1, S(), S(`${allow}; storage etcd(3), woodpecker, minio(4) { sync on; heal on }`)],
    [1, S(), S(allow, "b")],
    [0, S(), S(bare, "b")],
    [0, S(allow), S(`${allow.replace("March", "May")}; storage etcd(3)`)],
  ])("exit code %i if %s becomes %s", async (exit, old, now) => {
    expect((await edited(old, now)).exit).toBe(exit);
  });

  test("is used up by a build that changes nothing else", async () => {
    const { host, build } = await built(S());
    host.writeFile("c.mvs", S(allow));
    expect((await build()).errors).toContain("unused-allow");
    host.writeFile("c.mvs", S(`${allow}; storage etcd(3)`));
    expect((await build()).exit).toBe(1);
  });
});
