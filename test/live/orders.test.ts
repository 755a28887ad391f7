/** Orders of commands that could lose or hide rows, each as far as a client's search. */
import { expect, test } from "vitest";
import { lineOf, lines } from "../../src/compiler/catalog/version.ts";
import { Checkouts } from "./checkouts.ts";
import { canSearch, milvusVersion, python, usualQueue, withClusters } from "./smoke.ts";
import { nextPatch, withNode } from "./upgraded.ts";

const long = { timeout: 3_600_000 };
const lastRelease = 'node "$MILVUSC_LAST_RELEASE"';
const withLastRelease = test.skipIf(!process.env.MILVUSC_LAST_RELEASE);
const installer = process.env.MILVUSC_LAST_RELEASE ? lastRelease : "milvusc";
const nextSeries = lines[lines.indexOf(lineOf(milvusVersion)) + 1]?.newest;
const apply = (option = "") => `milvusc apply --yes ${option}`;
const addSetting = (setting) => `sed -i "s|out \\"deploy\\"|&; ${setting}|" cluster.mvs`;

async function install(target, milvusc = "milvusc", statements = "") {
  const cluster = new Checkouts(
    target,
    "standalone",
    `storage ${usualQueue}, etcd, minio\n${statements}`,
  );
  await cluster.install(milvusc);
  return cluster;
}

/** Runs `edit` and `apply` in a new clone, which has no earlier output. */
async function expectRefusal(cluster, edit, reason, option = "") {
  const { isGood, output } = await cluster.attempt(`clone=$(mktemp -d ../clone.XXXX)
    cp cluster.mvs own.yaml $clone; cd $clone; ${edit}; ${apply(option)}`);
  expect(output).toMatch(reason);
  expect([isGood, output.includes("Nothing was changed.")], output).toEqual([false, true]);
}

function testLastRelease(target) {
  withLastRelease(`${target}: what the last release has left`, long, async () => {
    const cluster = await install(target, lastRelease);
    const readStarts = () =>
      cluster.shell(
        target === "compose"
          ? "docker inspect -f '{{.State.StartedAt}}' $(docker ps -q --filter name=$name)"
          : "k get pods --field-selector status.phase=Running -o jsonpath={..running.startedAt}",
      );

    await cluster.setVersion(nextPatch);
    await cluster.shell(`${lastRelease} apply --yes --upgrade copy`);
    const starts = await readStarts();
    await cluster.shell(apply());
    expect(await readStarts()).toBe(starts);
    await cluster.expectAfterInsert(nextPatch, 501);

    await cluster.shell(`${lastRelease} destroy --yes`);
    // That release writes no record.
    await cluster.shell(
      target === "compose"
        ? "docker volume rm $(docker volume ls -q --filter name=$name-milvusc-record)"
        : "k get configmaps -o name | grep milvusc-record | xargs -r kubectl -n $name delete",
    );
    await cluster.shell(apply());
    await cluster.expectAfterInsert(nextPatch, 502);

    await cluster.setVersion(milvusVersion);
    await cluster.shell(apply("--rollback"));
    await cluster.expectAfterInsert(milvusVersion, 501);
  });
}

await withClusters(() => {
  test("compose: neither moved data nor a used copy comes back", long, async () => {
    const cluster = await install("compose");
    await cluster.shell(`cp cluster.mvs ../older.mvs
      ${addSetting('data all \\"$(dirname $PWD)/data\\"')}; ${apply("--move")}`);
    await cluster.expectAfterInsert(milvusVersion, 501);
    await cluster.shell("milvusc destroy --yes");
    await expectRefusal(cluster, "cp ../older.mvs cluster.mvs", /was moved away/);
    await cluster.shell(apply());
    await cluster.expectAfterInsert(milvusVersion, 502);

    await cluster.setVersion(nextPatch);
    await cluster.shell(apply("--upgrade copy"));
    await cluster.setVersion(milvusVersion);
    await cluster.shell(apply("--rollback"));
    await cluster.expectAfterInsert(milvusVersion, 503);

    await cluster.setVersion(nextPatch);
    await cluster.shell(apply());
    const undo = `sed -i s/${nextPatch}/${milvusVersion}/ cluster.mvs`;
    await expectRefusal(cluster, undo, /copy/, "--rollback");
    await cluster.expectAfterInsert(nextPatch, 504);
  });

  test("compose: a rollback to the public password is no success", long, async () => {
    const cluster = await install("compose");
    const setPassword = `${python} -W ignore -c 'from pymilvus import *
connections.connect(port=21841, host="127.0.0.1", token="root:Milvus")
utility.reset_password("root", "Milvus", "test-password-4")'`;
    await cluster.setVersion(nextPatch);
    await cluster.shell(`${apply("--upgrade copy")}; ${setPassword}
      sed -i '/config {/a authorization on' cluster.mvs
      ${apply()}`);

    await cluster.setVersion(milvusVersion);
    const { isGood, output } = await cluster.attempt(apply("--rollback"));
    expect(output).toMatch(/passwords.*password.*`Milvus`/s);
    expect(isGood).toBe(false);

    // Milvus 2.3.5 sends the change also to the proxy of its last run, until that session has expired.
    await cluster.shell(`sleep 60; ${setPassword}
      TOKEN=root:test-password-4 milvusc doctor --token-env TOKEN | grep "${canSearch ? "1 queried" : "1 of 1 collection asked"}"
      sed -i /authorization/d cluster.mvs; ${apply()}`);
    await cluster.expectAfterInsert(milvusVersion, 501);
  });

  test("compose: only a finished restore lets an older Milvus start", long, async () => {
    const cluster = await install("compose", "milvusc", 'backup "0 2 * * *" { to "./backups" }');
    const restore = 'sh deploy/backup.sh restore "$(sh deploy/backup.sh list | tail -n 1)"';
    await cluster.shell("sh deploy/backup.sh");
    await cluster.setVersion(nextPatch);
    expect(await cluster.shell(apply())).toContain("After:  1 collection with 500 rows");
    await cluster.expectAfterInsert(nextPatch, 501);

    await cluster.shell("milvusc destroy --yes");
    await cluster.setVersion(milvusVersion);
    expect((await cluster.attempt(`milvusc build; ${restore}`)).output).toContain(
      "data of its own",
    );
    await expectRefusal(cluster, ":", /older Milvus/);

    await cluster.shell(`${restore} --replace; ${apply()}`);
    await cluster.expectAfterInsert(milvusVersion, 501);
  });

  test.skipIf(!nextSeries)("compose: an upgrade by hand outweighs the record", long, async () => {
    const cluster = await install("compose", installer);
    await cluster.setVersion(nextSeries);
    await cluster.shell(`milvusc build; cd deploy; \${MILVUSC_LIVE_PREPARE:-:} compose.yaml
      docker compose up -d --wait`);
    await cluster.expectAfterInsert(nextSeries, 501);
    await cluster.shell("cd deploy; docker compose down");

    await cluster.setVersion(milvusVersion);
    const { isGood, output } = await cluster.attempt(apply());
    expect(isGood, output).toBe(false);

    const [, version, command] = /write `milvus (\S+)`, and run `(.*?)`/.exec(output);
    await cluster.setVersion(version);
    await cluster.shell(`${command} --yes`);
    await cluster.expectAfterInsert(nextSeries, 502);
  });

  test("compose: a renamed folder with `include` starts no empty cluster", long, async () => {
    const cluster = await install("compose", installer);
    const rename = (folder) => `mv "$(pwd -P)" ../${folder}; ln -sfn ${folder} ../work; cd -P .`;
    await cluster.shell(`${rename("$name")}; echo 'include: [deploy/compose.yaml]' >compose.yaml
      ${installer} apply --yes; docker compose down`);

    const { isGood, output } = await cluster.attempt(`${rename("renamed")}; ${apply()}`);
    expect(isGood, output).toBe(false);

    const [, line] = /Write `(name: \S+)` at the top of \S*compose.yaml/.exec(output);
    await cluster.shell(`cd -P .; sed -i '1i ${line}' compose.yaml; ${apply()}`);
    await cluster.expectAfterInsert(milvusVersion, 501);
  });

  testLastRelease("compose");
});

withNode(() => {
  test("helm: a stopped cluster, `helm rollback`, and a move beside a copy", long, async () => {
    const cluster = await install("helm");
    await cluster.shell("milvusc destroy --yes");
    await expectRefusal(cluster, "sed -i 's/, minio$/, minio(4)/' cluster.mvs", /data is at risk/);
    await cluster.shell(apply());
    await cluster.expectAfterInsert(milvusVersion, 501);

    await cluster.setVersion(nextPatch);
    await cluster.shell(apply("--upgrade copy"));
    await cluster.expectAfterInsert(nextPatch, 502);
    await expectRefusal(cluster, addSetting("storage-class etcd fast"), /--delete-copy/, "--move");

    await cluster.shell("helm -n $name rollback shop --wait");
    await cluster.setVersion(milvusVersion);
    expect(await cluster.shell(apply("--rollback"))).toMatch(
      /All writes since 2\S+ \(.* ago\) are lost/,
    );
    await cluster.expectAfterInsert(milvusVersion, 502);
  });

  testLastRelease("helm");
});
