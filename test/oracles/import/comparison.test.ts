/** Pastes the comparison that a Helm import prints, with a real Helm and an API server. No pod runs. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { ShellFolder } from "../../support/shell-folder.ts";
import { findApiServer, newest } from "../api-server.ts";
import { findHelms } from "../charts/render.ts";
import { oracleFolder, withOracle } from "../support.ts";

const version = "5.0.19";
const port = 23440;
const standalone = {
  cluster: { enabled: false },
  pulsarv3: { enabled: false },
  etcd: { replicaCount: 1 },
  minio: { mode: "standalone", secretKey: "test-password-1" },
};
const passwords = { minio: { secretKey: standalone.minio.secretKey } };
const claim = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "orders" },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
};

function find() {
  const [helms, server] = [findHelms(), findApiServer({ ...newest, port: port + 1 })];
  const helm = helms.oracle?.findLast(({ charts }) => charts.has(version));
  if (helm && server.oracle) return { oracle: { helm, server: server.oracle } };
  return { reason: helms.reason ?? server.reason ?? `the chart ${version} is missing` };
}

withOracle("helm", find, ({ helm, server }) => {
  const home = mkdtempSync(join(oracleFolder(), "compare-"));
  const chart = helm.charts.get(version);
  const repository = createServer(({ url }, response) =>
    response.end(readFileSync(join(home, basename(url)))),
  );
  const preamble = `export KUBECONFIG=${home}/kubeconfig HELM_CONFIG_HOME=${home} HELM_CACHE_HOME=${home}
    PATH="${process.env[newest.programs] ?? "."}:$PATH"
    helm() { command ${helm.program} "$@"; }\n`;

  beforeAll(async () => {
    server.start();
    const { stdout } = server.kubectl(["config", "view", "--raw", "--flatten"]);
    writeFileSync(join(home, "kubeconfig"), stdout, { mode: 0o600 });
    repository.listen(port, "127.0.0.1");
    await new ShellFolder().shell(`${preamble}set -e; helm package ${chart} -d ${home}
      helm repo index ${home}; helm repo add milvus http://127.0.0.1:${port}`);
  }, 300_000);

  afterAll(() => {
    repository.close();
    server.stop();
    rmSync(home, { recursive: true });
  });

  let count = 0;

  /** `setUp` ends with the folder as the user has it. `install` are the words of Helm for the release `pear`. */
  async function installed(setUp: string, install: string) {
    count += 1;
    const namespace = `compare-${process.pid}-${count}`;
    const folder = new ShellFolder();
    const paste = (script) => folder.tryShell(preamble + script);
    const shell = (script) => folder.shell(`${preamble}set -e\n${script}`);
    await shell(`${setUp}
      helm install pear ${install} --namespace ${namespace} --create-namespace
      ${write("pear-passwords.yaml", install === "." ? { milvus: passwords } : passwords)}`);
    const flags = `--release pear --namespace ${namespace} --chart ${version} --out cluster.mvs`;
    const commands = async (file) =>
      (await shell(`milvusc import ${file} ${flags} --script compare.sh 2>&1`)).match(
        /sh compare\.sh/g,
      );
    const get = (what) => shell(`helm get ${what} pear --namespace ${namespace}`);
    const state = async () => [
      await get("metadata"),
      await shell(`kubectl get networkpolicy,pdb -o name --namespace ${namespace}`),
    ];
    return {
      shell,
      paste,
      commands,
      namespace,
      /** Returns what the commands print. */
      async expectStop(script) {
        const before = await state();
        const { isGood, output, errors } = await paste(script);
        expect(isGood, output).toBe(false);
        expect(await state()).toEqual(before);
        expect(output + errors).not.toContain("test-password-1");
        return output + errors;
      },
    };
  }

  const write = (path, value) =>
    `mkdir -p $(dirname ${path}); echo '${JSON.stringify(value)}' >${path}`;
  const parent = (name, its = "1.0.0") => ({
    apiVersion: "v2",
    name,
    version: its,
    dependencies: [{ name: "milvus", version }],
  });
  const official = `milvus/milvus --version ${version}`;
  const withParent = `${write("Chart.yaml", parent("orchard"))}
    ${write("values.yaml", { milvus: standalone })}
    mkdir templates; echo '${stringify(claim)}' >templates/claim.yaml
    printf 'bin\\npear-helm\\n' >.helmignore
    mkdir charts; cp ${home}/*.tgz charts`;
  const slow = { timeout: 300_000 };

  test.each([
    ["a standalone", write("values.yaml", standalone), `${official} -f values.yaml`],
    [
      "a cluster",
      write("values.yaml", { queryNode: { replicas: 2 } }),
      `${official} -f values.yaml`,
    ],
    ["a parent chart", withParent, "."],
  ])("%s has no changes, before and after an upgrade", slow, async (_, setUp, install) => {
    const { shell, commands, namespace } = await installed(setUp, install);
    const [compare] = await commands("values.yaml");
    expect(await shell(compare)).toContain("No changes.");
    await shell(`helm upgrade pear ${install} --namespace ${namespace}`);
    expect(await shell(compare)).toContain("No changes.");
    await shell(`helm uninstall pear --namespace ${namespace}`);
    await expect(shell(compare)).rejects.toThrow("not found");
  });

  test.each([
    ["bucket", "s/milvus-bucket/vendor/", /^- +bucketName: vendor/m],
    ["claims", "s/size: 10Gi/size: 11Gi/", /^- +storage: "11Gi"/m],
  ])("a chart of the same name and version with other %s differs", slow, async (_, edit, words) => {
    const { commands, expectStop } = await installed(
      `${write("values.yaml", standalone)}
      cp -r ${chart} vendor; sed -i '${edit}' vendor/values.yaml`,
      "./vendor -f values.yaml",
    );
    for (const script of await commands("values.yaml"))
      expect(await expectStop(script)).toMatch(words);
  });

  test("values for a chart that wraps Milvus' chart are refused", slow, async () => {
    const { commands } = await installed(
      `${write("wrapper/Chart.yaml", parent("milvus", version))}
      mkdir wrapper/charts; cp ${home}/*.tgz wrapper/charts; helm package wrapper -d charts; rm -r wrapper
      ${write("Chart.yaml", parent("orchard"))}
      ${write("values.yaml", { milvus: { milvus: standalone } })}
      echo bin >.helmignore`,
      ".",
    );
    await expect(commands("values.yaml")).rejects.toThrow("under `milvus.milvus`");
  });

  test("a claim of the parent that would be deleted is a difference", slow, async () => {
    const { shell, commands, expectStop } = await installed(withParent, ".");
    const [compare] = await commands("values.yaml");
    await shell("rm templates/claim.yaml");
    expect(await expectStop(compare)).toContain("orders");
  });

  test("a value of --set that moves data is a difference", slow, async () => {
    const { commands, expectStop } = await installed(
      write("values.yaml", standalone),
      `${official} -f values.yaml --set minio.rootPath=other`,
    );
    const [compare] = await commands("values.yaml");
    expect(await expectStop(compare)).toContain("rootPath: other");
  });

  test("another password is a difference, and only its key is shown", slow, async () => {
    const { shell, commands, expectStop } = await installed(
      write("values.yaml", standalone),
      `${official} -f values.yaml`,
    );
    const [compare] = await commands("values.yaml");
    await shell(write("pear-passwords.yaml", { minio: { secretKey: "test-password-2" } }));
    const output = await expectStop(compare);
    expect(output).toMatch(/^- +secretAccessKey: \(hidden\)/m);
    expect(output).not.toMatch(/test-password|dGVzdC1w/);
  });

  test("a queue that the chart looks up in the cluster is a difference", slow, async () => {
    const { shell, commands, expectStop, namespace } = await installed(
      write("values.yaml", standalone),
      `${official} -f values.yaml --set standalone.messageQueue=rocksmq`,
    );
    // The values now say Woodpecker, the chart's default, but the chart keeps RocksMQ.
    await shell(
      `helm upgrade pear ${official} --namespace ${namespace} --reset-values -f values.yaml`,
    );
    const [compare] = await commands("values.yaml");
    expect(await expectStop(compare)).toContain("rocksmq");
  });
});
