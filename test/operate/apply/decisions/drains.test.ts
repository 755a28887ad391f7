/** Before a first start, `apply` names the store that would block a drain. */
import { expect, test } from "vitest";
import { createNode } from "../../doctor/nodes.ts";
import { program, World } from "../world.ts";

function createWorld({
  target = "k8s",
  members = 4,
  zones = "abc",
  provisioner = "rancher.io/local-path",
}) {
  const world = new World(
    program(target, `storage pulsar, minio(${members}), etcd(3)`, {
      mode: "distributed",
      block: "storage-class own",
    }),
  );
  world.kubernetes.put({ kind: "StorageClass", metadata: { name: "own" }, provisioner });
  for (const [index, zone] of [...zones].entries())
    world.kubernetes.put(createNode(index, {}, zone));
  return world;
}

const sixMembers = /2 replicas of minio.*`minio\(6\) \{ spread host \}`.* 4 nodes/;
const networkDisks = { provisioner: "pd.csi.storage.gke.io" };

test.each([
  [{}, [sixMembers]],
  [{ target: "helm" }, [sixMembers]],
  [{ target: "operator" }, [sixMembers]],
  [{ zones: "aaa" }, [sixMembers]],
  [networkDisks, [sixMembers]],
  [{ ...networkDisks, zones: "aaa" }, []],
  [{ members: 6 }, []],
  [{ zones: "abca" }, []],
  [{ zones: "a" }, []],
  [{ zones: "ab" }, [/of etcd.* 3 nodes\.$/, /of minio.* 4 nodes\.$/]],
])("a first start with %j", async (options, warnings) => {
  const { exit, said } = await createWorld(options).apply(["--dry-run"]);
  expect(exit, said).toBe(0);
  expect(said.split("\n").filter((line) => line.includes("drain"))).toEqual(
    warnings.map((text) => expect.stringMatching(text)),
  );
});
