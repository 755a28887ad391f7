/** `milvusc doctor` on a Kubernetes node that is made for tests: each fault is its first finding. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import { examineWithWrite, expectFirst, expectNoError, password, until } from "./doctor.ts";
import { canSearch, milvusVersion, usualQueue } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;
const name = "doctor-node";
const program = `cluster ${name} standalone <
  milvus ${milvusVersion}
  storage rocksmq, etcd { cpu 100m; memory 512Mi }, minio { credentials secret "keys"; cpu 100m; memory 512Mi }
  standalone { cpu 500m; memory 2Gi }
  data-check off
>
`;

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    describe("a standalone", { timeout: 900_000 }, () => {
      process.env.KUBECONFIG = kubeconfig;
      const cluster = new Cluster(program);
      const shell = (script: string) =>
        cluster.shell(`set -e; k() { kubectl --namespace ${name} "$@"; }\n${script}`);
      // Without the files, as for any installer.
      const first = (fault: string, seconds = 180) =>
        expectFirst(cluster, `${fault}.kubernetes`, fault, `bin --namespace ${name}`, seconds);
      const anew = "k delete pod standalone-0 --grace-period=1 --ignore-not-found";
      const patch = (path: string, value: unknown) =>
        shell(
          `k patch statefulset standalone --type=json -p '${JSON.stringify([{ op: "add", path: `/spec/template/spec/${path}`, value }])}'\n${anew}`,
        );
      beforeAll(async () => {
        cluster.write(program);
        await shell("milvusc build cluster.mvs --target k8s --out k8s");
      });
      // Each fault starts from the emitted pod.
      const restore = () => shell(`k replace -f k8s/statefulset-standalone.yaml`);
      afterAll(() => shell(`k delete namespace ${name} --wait=false`));

      test("a missing Secret, the start, and a ready cluster", async () => {
        await shell(`${prepare} k8s/*.yaml; k apply -k k8s`);
        expect(
          (await expectFirst(cluster, "absent-secret.kubernetes", "absent-secret", "k8s")).status,
        ).toBe("failing");
        await shell(`k create secret generic keys --from-literal=accesskey=shop-user --from-literal=secretkey=${password}
          k delete pod minio-0 standalone-0 --grace-period=1`);
        for (let status = ""; status !== "ready"; await shell("sleep 4")) {
          status = await expectNoError(cluster, "k8s");
        }
        expect((await first("ready")).notLookedAt).toEqual([
          {
            what: "whether etcd and the objects belong together",
            why: "the doctor needs the files to compare them",
          },
        ]);
      });

      test("a Service that leads nowhere, and a write", async () => {
        await shell(`k patch service standalone -p '{"spec": {"selector": {"app": "typo"}}}'`);
        const { diagnostics } = await first("misrouted-address");
        expect(diagnostics[0]?.seen).toEqual([
          "the Service standalone selects no proxy or standalone",
        ]);
        expect(await shell("k get endpoints standalone -o 'jsonpath={.subsets}'")).toBe("");
        expect((await examineWithWrite(cluster, "k8s")).exit).toBe(1);
        await shell("k delete service standalone");
        await expectFirst(cluster, "misrouted-address.deleted", "misrouted-address", "k8s");
        await shell("k apply -k k8s");
        await until(cluster, "ready", "k8s");
        const { exit, checks } = await examineWithWrite(cluster, "k8s");
        expect(checks.at(-1)?.text).toContain("passed create, insert");
        if (canSearch) expect(exit).toBe(0);
      });

      test("what a user may not read is not looked at", async () => {
        await shell(`k create serviceaccount viewer
          k create role viewer --verb=list --resource=pods
          k create rolebinding viewer --role=viewer --serviceaccount=${name}:viewer
          k config view --minify --flatten >viewer
          kubectl --kubeconfig viewer config set-credentials viewer --token="$(k create token viewer)"
          kubectl --kubeconfig viewer config set-context --current --user=viewer`);
        const output = await shell(`KUBECONFIG=viewer milvusc doctor bin --namespace ${name}`);
        expect(output).toContain("no permission to list events");
        expect(output).toContain("No problems found in what was looked at");
      });

      test("a Service named minio", async () => {
        const { env } = JSON.parse(await shell("k get pod standalone-0 -o json")).spec
          .containers[0];
        const plain = env
          .filter((one: { name: string }) => one.name !== "MINIO_PORT")
          .map((one: { name: string }) =>
            one.name === "MINIO_ADDRESS" ? { ...one, value: "minio" } : one,
          );
        await patch("containers/0/env", plain);
        await patch("enableServiceLinks", true);
        await first("clashing-service");
      });

      test.each([
        ["unschedulable-pod", "containers/0/resources", { requests: { memory: "900Gi" } }],
        ["refused-pod", "containers/0/securityContext", { privileged: true }],
        ["out-of-memory", "containers/0/resources", { limits: { memory: "24Mi" } }],
      ])("%s", async (fault, path, value) => {
        await restore();
        await patch(path, value);
        await first(fault);
      });

      test("an image cannot be pulled", async () => {
        await restore();
        // So no registry is asked.
        await patch("containers/0/imagePullPolicy", "Never");
        await patch("containers/0/image", "milvusdb/milvus:v0.0.0");
        await first("unpullable-image");
      });

      test("a pod is evicted", async () => {
        await restore();
        await patch("volumes/-", { name: "small", emptyDir: { sizeLimit: "1Mi" } });
        await patch("containers/0/volumeMounts/-", { name: "small", mountPath: "/small" });
        await shell(
          `until k exec standalone-0 -c standalone -- sh -c 'head -c 9000000 /dev/zero >/small/filler'; do sleep 3; done`,
        );
        await first("evicted-pod", 400);
      });

      test("a claim stays pending", async () => {
        // No volume has this name.
        const spec = {
          accessModes: ["ReadWriteOnce"],
          storageClassName: "absent",
          volumeName: "absent",
          resources: { requests: { storage: "1Gi" } },
        };
        const claim = {
          apiVersion: "v1",
          kind: "PersistentVolumeClaim",
          metadata: { name: "extra" },
          spec,
        };
        await shell(`echo '${JSON.stringify(claim)}' | k create -f -`);
        await restore();
        await patch("volumes/-", { name: "extra", persistentVolumeClaim: { claimName: "extra" } });
        await patch("containers/0/volumeMounts/-", { name: "extra", mountPath: "/extra" });
        await first("pending-claim");
      });
    });

    test.runIf(usualQueue === "woodpecker")(
      "a role of a distributed cluster is scaled to 0",
      { timeout: 1_500_000 },
      async ({ onTestFinished }) => {
        const small = "{ cpu 50m; memory 512Mi }";
        const roles = ["proxy", "mixcoord", "querynode", "datanode", "streamingnode"];
        const text = `cluster doctor-scaled distributed <
  milvus ${milvusVersion}
  storage woodpecker, etcd(1) ${small}, minio(1) ${small}
  ${roles.map((role) => `${role} x1 { cpu 50m; memory 100Mi..2Gi }`).join("\n  ")}
  data-check off
>
`;
        const cluster = new Cluster(text);
        onTestFinished(() =>
          cluster
            .shell("kubectl delete namespace doctor-scaled --wait=false")
            .then(() => undefined),
        );
        cluster.write(text);
        await cluster.shell(`set -e; milvusc build cluster.mvs --target k8s --out k8s
        ${prepare} k8s/*.yaml; kubectl apply -k k8s`);
        await until(cluster, "ready", "k8s");
        for (const role of ["querynode", "streamingnode"]) {
          const kind = (await cluster.shell(`ls k8s`)).includes(`deployment-${role}`)
            ? "deployment"
            : "statefulset";
          await cluster.shell(
            `kubectl --namespace doctor-scaled scale ${kind} ${role} --replicas=0`,
          );
          const { diagnostics, status } = await expectFirst(
            cluster,
            "stopped-container.scaled",
            "stopped-container",
            "k8s",
          );
          expect([status, diagnostics[0]?.message]).toEqual(["failing", `${role} is not running`]);
          await cluster.shell(diagnostics[0]?.commands.join("\n") ?? "");
          await until(cluster, "ready", "k8s");
        }
      },
    );
  },
);
