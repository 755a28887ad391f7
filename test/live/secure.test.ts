/** The production starter and the password of root, on a real Milvus 2.6. */
import { expect, test } from "vitest";
import { Secured } from "./secured.ts";
import { milvusVersion, withClusters } from "./smoke.ts";
import { nextPatch, withNode } from "./upgraded.ts";

const slow = { timeout: 2_400_000 };
const second = "second-Pa55word";

function open(target, onTestFinished) {
  const cluster = new Secured(target);
  onTestFinished(() => cluster.folder.remove(), 600_000);
  return cluster;
}

function testsFor(target) {
  test(
    `${target}: the starter admits only its own passwords, also after a rollback`,
    slow,
    async ({ onTestFinished }) => {
      const cluster = open(target, onTestFinished);
      await cluster.init("standalone");

      const installation = await cluster.apply();
      expect(installation).toContain("Milvus is ready");
      const first = await cluster.readPassword(installation);
      await cluster.client(first, "--keep");
      await cluster.expectRejected("", "Milvus");

      // The chart uses the older names of the variables.
      const own = "$MINIO_ROOT_USER$MINIO_ACCESS_KEY:$MINIO_ROOT_PASSWORD$MINIO_SECRET_KEY";
      expect((await cluster.askStore(own)).output).toContain("a-bucket");
      expect((await cluster.askStore("minioadmin:minioadmin")).output).toMatch(/Access Key Id/i);

      // The copy holds the first password.
      await cluster.folder.shell(
        `sed -i 's/milvus ${milvusVersion}/milvus ${nextPatch}/' cluster.mvs`,
      );
      expect(await cluster.apply("--upgrade copy")).toContain("500");
      await cluster.storePassword(second);
      await cluster.apply("--set-root-password");
      await cluster.client(second, "--check");

      await cluster.folder.shell(
        `sed -i 's/milvus ${nextPatch}/milvus ${milvusVersion}/' cluster.mvs`,
      );
      expect(await cluster.apply("--rollback")).toMatch(/rejects the password of root/);
      await cluster.client(first, "--check");
      await cluster.expectHidden(first, second);
    },
  );

  test(
    `${target}: two proxies with TLS get a login, and a new password`,
    slow,
    async ({ onTestFinished }) => {
      const cluster = open(target, onTestFinished);
      const fewer = [
        "/proxy/!s/ x[23] / /",
        "s/etcd(3)/etcd/",
        "s/minio([46])/minio/",
        "s/; spread host//",
        "/^  survive /d",
        "/LoadReplicaNumber/d",
      ];
      const edits = ["s|// tls server|tls server|", "s|authorization on|// &|"];
      await cluster.init("distributed", ...fewer, ...edits);
      await cluster.storeCertificate();
      await cluster.apply();
      await cluster.client("", "--keep");

      await cluster.folder.shell("sed -i 's|// authorization on|authorization on|' cluster.mvs");
      const first = await cluster.readPassword(await cluster.apply());
      await cluster.client(first, "--check");
      await cluster.expectRejected("", "Milvus");

      await cluster.storePassword(second);
      await cluster.folder.shell(`setsid milvusc apply --yes --set-root-password >../killed &
      until grep -q '^+ set the password' ../killed; do kill -0 $!; sleep 0.1; done; kill -KILL -- -$!`);
      await cluster.apply("--set-root-password");

      // Each client may get either proxy.
      for (const _ of [1, 2, 3]) {
        await cluster.client(second, "--check");
        await cluster.expectRejected(first);
      }
      await cluster.expectHidden(first, second);
    },
  );
}

await withClusters(() => testsFor("compose"));
withNode(() => ["k8s", "helm"].forEach(testsFor));
