/** Both rollbacks of the manual's rolling upgrade. The program has no `backup`, so nothing is restored. */
import { expect, test } from "vitest";
import { milvusVersion as from } from "./smoke.ts";
import { nextPatch as to, Upgraded, withNode } from "./upgraded.ts";

const missing = from.replace(/\d+$/, "99");

withNode(() =>
  test("before a new pod has started, and after", { timeout: 3_600_000 }, async ({
    onTestFinished,
  }) => {
    const cluster = new Upgraded("k8s", "storage etcd, minio", "distributed");
    onTestFinished(() => cluster.remove(), 600_000);
    await cluster.install(to);

    const [, backup, replace, clean] = await cluster.plan(missing, "--rolling");
    await cluster.shell(`echo | ${backup.commands}`);
    await cluster.edit(replace.edit);
    // As with Ctrl-C, once a pod waits for the image.
    const waiting = `k get pods -o jsonpath='{..waiting.reason}' | grep -qE 'ErrImage|ImagePull'`;
    await cluster.shell(`set -m\n${replace.commands.trimEnd()} &
      until ${waiting}; do kill -0 $!; sleep 2; done
      kill -TERM -- -$!; ! wait $!`);
    cluster.undoEdits();
    await cluster.shell(`${replace.cancel}\n${clean.commands}\nmilvusc build --check`);
    await cluster.expectAfterInsert(from, 501);

    const [, again, real] = await cluster.plan(to, "--rolling");
    await cluster.shell(`echo | ${again.commands}`);
    await cluster.edit(real.edit);
    await cluster.shell(real.commands);
    await cluster.expectAfterInsert(to, 502);
    cluster.undoEdits();
    expect((await cluster.attempt(real.cancel)).errors).toContain("The new Milvus has started");

    const pods = await cluster.pods();
    const inCopy = `kubectl --namespace "$(sed -n 's/^  name: //p' shop-new/namespace-*.yaml)"`;
    onTestFinished(() => cluster.shell("kubectl delete -f shop-new/namespace-*.yaml --wait=false"));
    expect(await cluster.shell(`echo | ${real.rollback}`)).toContain(
      "Restore your backup into shop-new",
    );
    const images = await cluster.shell(
      `${inCopy} get deployment -o jsonpath='{..containers[*].image}'`,
    );
    expect([...new Set(images.split(" "))]).toEqual([`docker.io/milvusdb/milvus:v${from}`]);
    expect(await cluster.pods()).toEqual(pods);
    await cluster.expectAfterInsert(to, 503);
  }),
);
