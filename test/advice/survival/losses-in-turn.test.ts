/** A goal holds through a node upgrade: the log is safe, the copies are forced, and updates keep the spread. */

import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { warningsIn } from "../../review/lines.ts";
import { inLongForm } from "../../review/twins/long-forms.ts";
import { milvusc, milvuscOn } from "../../support/command-line.ts";
import { compileText, described } from "../../support/compile.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { followHelps } from "./follow.ts";

const code = "unsafe-woodpecker-store";
const cluster = (body, version = "2.6.27") =>
  `cluster a distributed < milvus ${version}; ${body} >`;
const findings = (text, wanted) =>
  compileText(text).diagnostics.filter((finding) => finding.code === wanted);

async function emitted(body, target) {
  const files = { "a.mvs": cluster(body) };
  return (await milvusc(["build", "a.mvs", "--target", target], { files })).output;
}

function compared(before, after, target) {
  const files = { "old.mvs": cluster(before), "new.mvs": cluster(after) };
  return milvusc(["diff", "old.mvs", "new.mvs", "--target", target, "--fail-on", "refused"], {
    files,
  });
}

describe("Woodpecker's log", () => {
  test.each([
    ["storage woodpecker, minio(4)", "2.6.27", true],
    ["storage woodpecker, silo(6)", "2.6.27", true],
    ["storage woodpecker, rustfs(4)", "2.6.27", true],
    ["storage woodpecker(4), minio(4)", "3.0.0", true],
    ["storage minio(4)", "2.5.27", false],
    ["storage woodpecker, minio", "2.6.27", false],
    ["storage pulsar, minio(4)", "2.6.27", false],
    ['external s3 "s3.example.com:443" { bucket acme }', "2.6.27", false],
  ])("`%s` on %s is a risk to data: %s", (body, version, isRisk) => {
    expect(findings(cluster(body, version), code)).toMatchObject(
      isRisk ? [{ severity: "warning", harm: "data" }] : [],
    );
  });

  test.each([
    ["storage minio(4)", true],
    ["storage rustfs(4) { sync on }", true],
    ["storage woodpecker, minio(4)", true],
    ["storage woodpecker, silo(4) { sync on }", true],
    ["storage woodpecker(4), minio(4) { heal off }", true],
    ["storage woodpecker, minio(4) { sync off; heal off }", false],
    ["storage woodpecker, rustfs(4) { sync on }", false],
    ["storage woodpecker, minio(18) { sync on }", false],
    ["storage woodpecker, minio(4); target helm { defaults chart }", false],
    ["storage kafka, minio(4)", false],
    ["storage minio", false],
  ])("`%s` leaves a choice open: %s", (body, isOpen) => {
    expect(findings(cluster(body), "missing-store-choice")).toMatchObject(
      isOpen ? [{ severity: "error" }] : [],
    );
  });

  test.each(["compose", "k8s", "helm", "operator"])(
    "is safe in the starter for %s",
    async (target) => {
      const host = createMemoryHost({ files: {} });
      await milvuscOn(host, ["init", "distributed", "--as", "production", "--target", target]);
      const { exit, output, errors } = await milvuscOn(host, ["check", "--strict"]);
      expect(exit, output + errors).toBe(0);

      // The segments that leave the log must survive a power cut too.
      const { files } = await milvuscOn(host, ["build"]);
      const emitted = Object.entries(files).filter(([path]) => path.endsWith(".yaml"));
      expect(emitted.join("\n")).toMatch(/MINIO_FS_OSYNC(?:\n +value)?: "on"/);
    },
  );

  test.each([
    ["environment production; storage etcd(3)", "single-member"],
    ["survive host; target k8s { }", "unmet-survival"],
  ])("is not put on several members by the help for `%s`", (body, rule) => {
    const helps = findings(cluster(body), rule).filter(({ help }) => help.includes("minio("));
    expect(helps).toMatchObject([{ help: expect.stringContaining("kafka(3)") }]);
  });

  test.each(["k8s", "helm", "operator"])(
    "refuses a rolling restart of its store on %s",
    async (target) => {
      const edit = (queue, more = "") =>
        compared(
          `storage ${queue}, minio(4) { sync on; heal on }`,
          `storage ${queue}, minio(4) { sync on; heal on; memory 8Gi }${more}`,
          target,
        );
      expect(await edit("woodpecker")).toMatchObject({
        exit: 1,
        output: expect.stringContaining("allow manual-step"),
      });
      expect((await edit("woodpecker", '; allow manual-step "stopped"')).exit).toBe(0);
      expect((await edit("kafka")).exit).toBe(0);
    },
  );
});

describe("a goal", () => {
  const goal = (version) => followHelps(cluster("survive host; target k8s { }", version));
  const assumed = (text) => findings(text, "assumed-survival").map(({ component }) => component);

  test.each(["ForceOverrideUserReplicaMode", "ResourceGroups"])(
    "warns of copies without %s",
    (key) => {
      const text = goal();
      expect(findings(text, "unforced-copies")).toEqual([]);

      const unforced = inLongForm(text).replace(
        new RegExp(`queryCoord.clusterLevelLoad${key} [\\w"]+;?`),
        "",
      );
      expect(findings(unforced, "unforced-copies")).toMatchObject([
        { help: expect.stringContaining("querynode { copies 2 }") },
      ]);
    },
  );

  test("notes copies that an older Milvus cannot force", () => {
    expect(assumed(goal("2.6.19"))).toContain("copies");
    expect(assumed(goal("2.6.20"))).not.toContain("copies");
  });

  test.each([
    ['s3 "s3.eu-west-1.amazonaws.com:443"', false],
    ['gcs "storage.googleapis.com:443"', false],
    ['s3 "s3express-euw1-az1.eu-west-1.amazonaws.com:443"', true],
    ['s3 "s3.example.com:443"', true],
  ])("notes external %s: %s, and an `allow` stays quiet", (store, isNoted) => {
    const body = `survive process; mixcoord x2; proxy x2; streamingnode x3; querynode x3 { copies 2 }
      storage etcd(3); external ${store} { bucket acme; credentials secret s3 }; target k8s { }`;
    expect(assumed(cluster(body))).toEqual(isNoted ? ["external"] : []);

    const allowed = cluster(`${body}; allow assumed-survival for external "zones"`);
    expect(described(compileText(allowed))).toBe("");
  });

  test("accepts each assumption alone, and all without `for`", () => {
    const text = goal("2.6.6").replace(/(?<=roles \{ spread )host/, "zone");
    const all = assumed(text);
    expect(all.toSorted()).toEqual(["copies", "keepalive", "taints", "zones"]);

    for (const { help, component } of findings(text, "assumed-survival")) {
      const allowed = text.replace("survive", `${/`(allow .*)`/.exec(help)[1]}; survive`);
      expect(described(compileText(allowed))).not.toMatch(/^error|unused-allow/m);
      expect(assumed(allowed)).toEqual(all.filter((name) => name !== component));
    }
    expect(assumed(text.replace("survive", 'allow assumed-survival "all"; survive'))).toEqual([]);
  });
});

describe("the output", () => {
  test.each(["k8s", "helm", "operator"])(
    "of %s spreads each revision of a role, and of no store",
    async (target) => {
      expect(await emitted("proxy x2 { spread host }", target)).toContain("pod-template-hash");
      expect(await emitted("storage etcd(3) { spread host }", target)).not.toContain(
        "matchLabelKeys",
      );
    },
  );

  test.each([
    ["kafka, minio(4)", "httpGet"],
    ["kafka, silo(4)", "httpGet"],
    ["kafka, minio", "tcpSocket"],
    ["woodpecker, minio(4) { sync off; heal off }", "tcpSocket"],
  ])("probes the object store of `%s` with %s", async (stores, handler) => {
    const store = parseAllDocuments(await emitted(`storage ${stores}`, "k8s"))
      .map((document) => document.toJS())
      .find((object) => object?.kind === "StatefulSet" && /minio|silo/.test(object.metadata.name));
    expect(store.spec.template.spec.containers[0].livenessProbe).toHaveProperty(handler);
  });

  test.each([
    ["k8s", "", true],
    ["helm", "gitops flux", true],
    ["helm", "gitops argo-cd", true],
    ["helm", "", false],
    ["operator", "", false],
  ])("of %s { %s } pauses after each member, or diff warns", async (target, setting, pauses) => {
    const body = `target ${target} { ${setting} }; storage pulsar, minio(4)`;
    const { files } = await milvusc(["build", "a.mvs", "--target", target, "--out", "out"], {
      files: { "a.mvs": cluster(body) },
    });
    expect(Object.values(files).join().includes("minReadySeconds")).toBe(pauses);

    const { output } = await compared(body, `${body} { memory 8Gi }`, target);
    expect(warningsIn(output), output).toHaveLength(pauses ? 0 : 1);
    if (!pauses) expect(warningsIn(output)).toMatchSnapshot();
  });
});
