/** `build`, `check` and `diff` in a repository whose output Argo CD or Flux installs. */
import { rmSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import {
  application,
  createProject,
  handWritten,
  helmRelease,
  programWith,
} from "../../support/gitops.ts";
import { createRepository } from "../../support/repository.ts";
import { lastLineOf, linesWith } from "../lines.ts";
import { expectCases, release, values } from "./support.ts";

// Each test runs several commands, with Git.
vi.setConfig({ testTimeout: 300_000 });

describe.each(Object.entries(handWritten))(
  "a hand-written release: %s",
  (way, { tool, files, replacement }) => {
    const file = Object.keys(files).find((name) => files[name].includes("5.0.19"));
    const start = (statements = "") =>
      createProject({ ...files, "cluster.mvs": programWith("", statements) });

    test.each([
      ["5.0.19", "5.0.16", "error[mismatched-release]: the chart is set to 5.0.16 here"],
      ["5.0.19", "5.0.x", "warning[mismatched-release]: the chart is set to 5.0.x here"],
      [
        "releaseName: prod",
        "releaseName: other",
        "error[mismatched-release]: the release is set to other here",
      ],
      [
        "namespace: milvus",
        "namespace: other",
        "[mismatched-release]: the namespace is set to other here",
      ],
    ])("check finds %s copied as %s", async (right, wrong, finding) => {
      const { milvusc, read, write } = await start();
      expect(await milvusc("check", "--all", ".")).not.toContain("mismatched-release");

      write(file, read(file).replaceAll(right, wrong));
      expect(await milvusc("check", "--all", ".")).toContain(finding);
    });

    test.each(["network-policies.yaml", "start-script.yaml"])(
      "check finds that %s isn't installed",
      async (name) => {
        const without = Object.entries(files).map(([path, text]) => [
          path,
          text.replace(name, "other.yaml"),
        ]);
        const { milvusc } = await createProject({
          ...Object.fromEntries(without),
          "cluster.mvs": programWith(""),
        });
        const [finding] = linesWith(
          "[mismatched-release]",
          await milvusc("check", "--all", "."),
        ).split("\n");
        expect(finding.match(/[\w-]+(?<=policies|script)\.yaml/g)).toEqual([name]);
      },
    );

    test("a second proxy, a patch release and a copied stop timeout pass", async () => {
      const { edit, read, write, review } = await start();
      edit("cluster.mvs", "2.6.26", "2.6.27; proxy x2; querynode { memory 32Gi }");
      write(file, read(file).replace("value: 60", "value: 360"));
      expect(await review()).toBe("passes");
    });

    test("an `allow` in the program accepts an upgrade", async () => {
      const { edit, review, read } = await start();
      edit("cluster.mvs", "2.6.26", "3.0.6");
      await review();
      edit(file, "5.0.19", /chart=(\S+)/.exec(read("deploy/prod/values.yaml"))[1]);
      expect(await review()).toContain("other-milvus-line");

      edit("cluster.mvs", "3.0.6", '3.0.6; allow other-milvus-line "upgraded with a copy"');
      expect(await review()).toBe("passes");
    });

    test("Pulsar's Jobs cannot change under Argo CD, and Kustomize rejects their node selector", async () => {
      const { edit, review, milvusc } = await start("storage pulsar");
      edit("cluster.mvs", "milvus;", 'milvus; place all { node-label pool "a" };');
      expect(await review()).toContain(
        tool === "flux" ? "passes" : 'Jobs "bookie-init" and "pulsar-init"',
      );
      expect((await milvusc("check", "--all", ".")).includes('duplicate "nodeSelector"')).toBe(
        way !== "sources",
      );
    });

    test("the switch to the emitted folder passes, and so does the next edit", async () => {
      const { edit, review, milvusc, writeAll, commit } = await start();
      edit("cluster.mvs", "milvus;", `milvus; gitops ${tool}`);
      await milvusc("build");
      expect(
        linesWith("[mismatched-release]", await milvusc("check", "--all", ".")),
      ).toMatchSnapshot();

      writeAll(replacement);
      expect(await milvusc("diff", ".", "--against", "main", "--fail-on", "restart")).toMatch(
        /^0 /,
      );
      commit();

      edit("cluster.mvs", "2.6.26", "2.6.27; querynode { memory 32Gi }");
      expect(await milvusc("build")).not.toContain("kubectl");
      expect(await review()).toBe("passes");
    });

    test("the switch locks out clients if the network policies were not installed before", async () => {
      const withoutPolicies = Object.entries(files).map(([name, text]) => [
        name,
        text.replace("network-policies.yaml", "start-script.yaml"),
      ]);
      const { edit, milvusc, writeAll } = await createProject({
        ...Object.fromEntries(withoutPolicies),
        "cluster.mvs": programWith(""),
      });
      edit("cluster.mvs", "milvus;", `milvus; gitops ${tool}`);
      await milvusc("build");

      writeAll(replacement);
      expect(await milvusc("diff", ".", "--against", "main", "--format", "json")).toContain(
        '"code": "locked-out-clients"',
      );
    });

    test("build does not advise apply", async () => {
      expect(lastLineOf((await start()).firstBuild)).toMatchSnapshot();
    });
  },
);

test.each([
  [
    "sources",
    "keeps `directory`",
    {},
    {
      "application.yaml": application.replace(
        "    path:",
        "    directory: { include: network-policies.yaml }\n$&",
      ),
    },
    "spec.source.directory",
  ],
  [
    "sources",
    "names another folder",
    {},
    { "application.yaml": application.replace("deploy/prod", "deploy/other") },
    "application.yaml will no longer install",
  ],
  [
    "helmCharts",
    "lists no folder",
    {},
    { "deploy/kustomization.yaml": "resources: []\n" },
    "data at risk",
  ],
  [
    "helmRelease",
    "loses a patch",
    { terminationGracePeriodSeconds: "volumes" },
    {},
    "spec.postRenderers",
  ],
  [
    "helmRelease",
    "renames the HelmRelease",
    { "name: prod\n": "name: old\n" },
    {},
    "uninstall the release",
  ],
])("diff reports a switch from %s that %s", async (way, _, earlier, mistake, finding) => {
  const { tool, files, replacement } = handWritten[way];
  const [from = "", to = ""] = Object.entries(earlier).flat();
  const own = Object.entries<string>(files).map(([name, text]) => [name, text.replace(from, to)]);
  const { writeAll, milvusc } = await createProject({
    ...Object.fromEntries(own),
    "cluster.mvs": programWith(""),
  });

  writeAll({ ...replacement, ...mistake, "cluster.mvs": programWith(`gitops ${tool}`) });
  await milvusc("build");
  const report = await milvusc("diff", ".", "--against", "main", "--fail-on", "outage");
  expect(report).toMatch(/^1 /);
  expect(report).toContain(finding);
});

test.each([
  ["OCIRepository", "ref: { tag: VERSION }", "release.yaml"],
  ["OCIRepository", "ref: { semver: VERSION }", "chart.yaml"],
  ["HelmChart", "chart: milvus, version: VERSION", "chart.yaml"],
])("check follows `chartRef` to an %s with `%s` in %s", async (kind, spec, file) => {
  const { chart, ...rest } = helmRelease.spec;
  const ownRelease = { ...helmRelease, spec: { ...rest, chartRef: { kind, name: "milvus" } } };
  const files = { "release.yaml": stringify(ownRelease), "chart.yaml": "" };
  files[file] +=
    `---\napiVersion: source.toolkit.fluxcd.io/v1\nkind: ${kind}\nmetadata: { name: milvus }\n` +
    `spec: { ${spec.replace("VERSION", chart.spec.version)} }\n`;
  const { milvusc, edit } = await createProject({
    ...files,
    "kustomization.yaml":
      "resources: [release.yaml, chart.yaml, deploy/prod/network-policies.yaml, deploy/prod/start-script.yaml]\n" +
      "configMapGenerator: [{ name: prod-values, files: [deploy/prod/values.yaml] }]\n",
    "cluster.mvs": programWith(""),
  });
  expect(await milvusc("check", "--all", ".")).not.toContain("mismatched-release");

  edit(file, "5.0.19", "5.0.16");
  expect(await milvusc("check", "--all", ".")).toMatch(
    new RegExp(`^1 .*\\[mismatched-release\\][^\\n]*5.0.16.*${file}`, "s"),
  );
});

test("diff warns that the switch from `sources` restarts Pulsar", async () => {
  const { files, replacement } = handWritten.sources;
  const { writeAll, milvusc } = await createProject({
    ...files,
    "cluster.mvs": programWith("", "storage pulsar"),
  });
  writeAll({ ...replacement, "cluster.mvs": programWith("gitops argo-cd", "storage pulsar") });
  await milvusc("build");
  expect(
    linesWith(/warning: .*Pulsar/, await milvusc("diff", ".", "--against", "main")),
  ).toMatchSnapshot();
});

test("Flux has no reason to upgrade the release at the switch", async () => {
  const { read } = await createProject({ "cluster.mvs": programWith("gitops flux") });
  const emitted = parseAllDocuments(read("deploy/prod/helm-release.yaml"))[1].toJS();
  emitted.spec.chart.spec.sourceRef.name = "milvus";
  expect(emitted).toEqual(helmRelease);
});

test("Flux takes the passwords from a Secret, after the values", async () => {
  const { read, firstBuild } = await createProject({
    "cluster.mvs": programWith(
      'gitops flux; passwords "passwords.yaml" minio.accessKey minio.secretKey',
      "storage minio { credentials given }",
    ),
  });
  expect(firstBuild).toContain("create secret generic prod-passwords");
  expect(read("deploy/prod/helm-release.yaml")).toMatch(/prod-values.*prod-passwords/s);
});

test.each(["k8s", "helm", "operator"])(
  "a build for %s names new Secrets, and ends with the push",
  async (target) => {
    const { firstBuild, edit, milvusc } = await createProject({
      "cluster.mvs": programWith("gitops flux", "", target),
    });
    expect(linesWith(/Flux.*deploy\/prod/, firstBuild)).toMatchSnapshot();
    expect(lastLineOf(firstBuild)).toMatchSnapshot();

    edit("cluster.mvs", "2.6.26", "2.6.27");
    expect(await milvusc("build")).toContain(`Next:\n${lastLineOf(firstBuild)}\n`);
    edit(
      "cluster.mvs",
      "2.6.27",
      "2.6.27; storage minio { credentials generated secret prod-minio }",
    );
    const rebuilt = await milvusc("build");
    expect(rebuilt).toContain("create secret generic prod-minio");
    expect(lastLineOf(rebuilt)).toBe(lastLineOf(firstBuild));
  },
);

test.each([
  ["an upgrade", "milvus 2.6.26", "milvus 3.0.6"],
  ["an upgrade that loses the queue", "milvus 2.5.27", "milvus 2.6.26"],
  ["a downgrade", "milvus 3.0.6", "milvus 2.6.26"],
  ["a larger disk", "storage etcd { disk 10Gi }", "storage etcd { disk 20Gi }"],
  ["a smaller disk", "storage etcd { disk 20Gi }", "storage etcd { disk 10Gi }"],
])("with `gitops`, no message about %s advises apply", async (_, before, after) => {
  const { edit, milvusc } = await createProject({
    "cluster.mvs": programWith("gitops argo-cd", before, "k8s"),
  });
  edit("cluster.mvs", before, after);
  const report = await milvusc("diff", ".", "--against", "main", "--fail-on", "refused");
  expect(report).toMatch(/^1 /);
  expect(report + (await milvusc("build"))).not.toContain("milvusc apply");
});

test("after an edit of the series, build and upgrade name the way for GitOps", async () => {
  const { edit, milvusc } = await createProject({
    "cluster.mvs": programWith("gitops argo-cd", "", "k8s"),
  });
  edit("cluster.mvs", "2.6.26", "3.0.6");
  expect(await milvusc("build")).toMatch(/^1 error\[other-milvus-line\].*explain gitops-upgrades/s);

  edit("cluster.mvs", "3.0.6", '3.0.6; allow other-milvus-line "upgraded"');
  expect(linesWith("Before:", await milvusc("build"))).toMatchSnapshot();

  const refusal = await milvusc("upgrade", "--to", "3.0.6");
  expect(linesWith("GitOps", refusal)).toMatchSnapshot();
  expect(refusal).not.toContain("milvusc apply");
});

test("CI stops an edit after which Argo CD would find no chart", async () => {
  const { edit, review } = await createProject({
    "cluster.mvs": programWith("gitops argo-cd"),
    "application.yaml": application,
  });
  edit("cluster.mvs", "gitops argo-cd", "");
  expect(linesWith("Argo CD", await review())).toMatchSnapshot();
});

describe("a HelmRelease is replaced with the folder of its imported program", () => {
  const own = values.replace("mode:", "image: {repository: milvusdb/minio}, mode:");
  const referring = release("  valuesFrom: [{kind: ConfigMap, name: own}]\n", "{}\n");
  const generated = (text) => ({
    "release.yaml": referring,
    "values.yaml": text,
    "kustomization.yaml": `resources: [release.yaml]
configMapGenerator: [{name: own, namespace: search, files: [values.yaml], options: {disableNameSuffixHash: true}}]`,
  });
  const inline = {
    "release.yaml": release("", own),
    "kustomization.yaml": "resources: [release.yaml]",
  };
  const listed = {
    "release.yaml": referring,
    "map.yaml": stringify({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "own", namespace: "search" },
      data: { "values.yaml": own },
    }),
    "kustomization.yaml": "resources: [release.yaml, map.yaml]",
  };
  const program = `cluster milvus standalone <
  milvus 2.6.27
  standalone { disk 50Gi }
  storage etcd { image "milvusdb/etcd:3.5.25-r1"; disk 10Gi }
  storage minio { image "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z"; disk 500Gi }
  config { minio.bucketName milvus-bucket; minio.rootPath file }
  target helm { out "apps/new"; namespace search; chart 5.0.19; defaults chart; gitops flux }
>`;

  test.each([
    ["inline values", inline, "old", "new", /^0 /],
    ["a generated ConfigMap", generated(own), "old", "new", /^0 /],
    ["the same folder", generated(own), "new", "new", /^0 /],
    ["a ConfigMap in another file", listed, "old", "new", /^0 /],
    [
      "another bucket",
      generated(own.replace("mode:", "bucketName: b, mode:")),
      "old",
      "new",
      /^1 .*bucket from "b"/s,
    ],
    // The second cause is the one that `diff` gives if Kustomize is not installed.
    [
      "a folder that nothing installs",
      inline,
      "old",
      "",
      /^1 .*data at risk.*(?:deployment's files|no longer install)/s,
    ],
  ])("%s", async (_, files, folder, installed, result) => {
    const { top, write, remove, commit, milvusc } = createRepository();
    onTestFinished(() => rmSync(top, { recursive: true }));
    for (const [name, text] of Object.entries(files)) write(`apps/${folder}/${name}`, text);
    write("apps/kustomization.yaml", `resources: [${folder}]`);
    commit();

    for (const name of Object.keys(files)) remove(`apps/${folder}/${name}`);
    write("apps/kustomization.yaml", `resources: [${installed}]`);
    write("cluster.mvs", program);
    await milvusc("build");
    expect(await milvusc("diff", ".", "--against", "main", "--fail-on", "outage")).toMatch(result);
  });
});

test.each([
  ["gitops argo-cd", true],
  ['gitops argo-cd; set etcd.initialClusterState "existing"', false],
  ["gitops flux", false],
  ['gitops flux; set etcd.initialClusterState "new"', true],
])("with `%s`, a further member of etcd needs another state: %s", async (settings, isAdvised) => {
  const { edit, milvusc } = await createProject({
    "cluster.mvs": programWith(settings, "storage etcd(3)"),
  });
  edit("cluster.mvs", "etcd(3)", "etcd(5)");
  expect((await milvusc("build")).includes("`set etcd.initialClusterState")).toBe(isAdvised);
});

test("the manual's correction of a first installation builds without a finding, and Flux uninstalls nothing", async () => {
  const settings = 'gitops flux; set etcd.initialClusterState "new"; set pulsarv3.initialize true';
  const { firstBuild, read } = await createProject({
    "cluster.mvs": programWith(settings, "storage pulsar, etcd(3)"),
  });
  expect(firstBuild).not.toContain("warning");
  expect(read("deploy/prod/values.yaml")).not.toContain("helm uninstall");
  expect(read("deploy/prod/helm-release.yaml")).not.toContain("remediat");
});

test.each([
  ["oci://mirror.example.com/charts", { name: "login" }],
  ["oci://other.example.com/charts", undefined],
  ["https://mirror.example.com/charts", undefined],
])("Flux logs in to %s with %j", async (url, secretRef) => {
  const { read } = await createProject({
    "cluster.mvs": programWith(
      `gitops flux { repository "${url}" }; pull-secret login`,
      'registry "mirror.example.com/images"',
    ),
  });
  const [repository] = parseAllDocuments(read("deploy/prod/helm-release.yaml"));
  expect(repository.toJS().spec.secretRef).toEqual(secretRef);
});

describe("valuesFrom in a render", () => {
  const render = (name: string, text: string, namespace = "search") =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: ${namespace}}\n` +
    `data:\n  values.yaml: |\n${text.replace(/^(?=.)/gm, "    ")}---\n` +
    release(`  valuesFrom: [{kind: ConfigMap, name: ${name}}]\n`, "log: {level: info}\n");

  expectCases({ "all.yaml": render("values-1", values) }, [
    ["another hash", { "all.yaml": render("values-2", values) }, "counted"],
    [
      "a patch release",
      { "all.yaml": render("values-2", values.replace("2.6.27", "2.6.28")) },
      "passes",
    ],
    [
      "another bucket",
      { "all.yaml": render("values-2", values.replace("mode:", "bucketName: b, mode:")) },
      "moved-objects",
    ],
    [
      "a namesake in another namespace",
      { "all.yaml": render("values-1", values, "other") },
      "moved-objects",
    ],
  ]);
});

test.each([
  ["its folder", false],
  ["its target and its folder", true],
])("with `gitops`, removing %s puts data at risk", async (_, removesTarget) => {
  const { top, write, remove, commit, milvusc } = createRepository();
  onTestFinished(() => rmSync(top, { recursive: true }));
  const program = (more) =>
    `cluster shop standalone < milvus 2.6.28; target compose { out "local" }${more} >`;
  write("cluster.mvs", program('; target k8s { out "prod"; gitops flux }'));
  await milvusc("build");
  commit();

  remove("prod");
  if (removesTarget) write("cluster.mvs", program(""));
  const diff = () => milvusc("diff", ".", "--against", "main", "--fail-on", "data");
  expect(await diff()).toMatch(/^1 .*deletes the cluster's generated files in prod/s);

  write(".milvusc.yaml", "allow: [{ code: data-left-behind, paths: [prod/], reason: retired }]");
  expect(await diff()).toMatch(/^0 /);
});
