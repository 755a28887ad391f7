import { expect, test } from "vitest";
import { compareStores, isSameStore } from "../../src/view/compare-stores.ts";
import { known } from "../../src/view/value.ts";

const view = { place: {}, settings: new Map(), workloads: [] };
const disk = (name, kind = "volume") => ({ kind, source: known(name), below: "" });

const minio = {
  kind: "objects",
  product: "minio",
  placement: "deployed",
  members: 1,
  workloads: ["minio"],
  addresses: [],
  names: { bucket: known("a") },
  disks: [disk("objects")],
};
const external = (kind, product, ...addresses) => ({
  ...minio,
  kind,
  product,
  placement: "external",
  members: 0,
  addresses: addresses.map((address) => known(address)),
  disks: [],
});
const etcd = (...addresses) => external("metadata", "etcd", ...addresses);

test.each([
  ["nothing", minio, minio, [], true],
  ["the order of addresses", etcd("a:1", "b:1"), etcd("b:1", "a:1"), [], true],
  [
    "one of two members",
    etcd("a:1", "b:1"),
    etcd("b:1", "c:1"),
    [{ kind: "address", sharesServer: true }],
    true,
  ],
  ["the only server", etcd("a:1"), etcd("b:1"), [{ kind: "address", sharesServer: false }], false],
  [
    "the bucket",
    minio,
    { ...minio, names: { bucket: known("b") } },
    [{ kind: "name", name: "bucket" }],
    false,
  ],
  ["the replica count", minio, { ...minio, members: 4 }, [{ kind: "members" }], false],
  [
    "the product, to a fork",
    minio,
    { ...minio, product: "silo" },
    [{ kind: "product", isFork: true }],
    true,
  ],
  [
    "the product",
    minio,
    { ...minio, product: "rustfs" },
    [{ kind: "product", isFork: false }],
    false,
  ],
  [
    "the dialect",
    external("objects", "s3", "a:1"),
    external("objects", "gcs", "a:1"),
    [{ kind: "product", isDialect: true }],
    true,
  ],
  [
    "the volume",
    minio,
    { ...minio, disks: [disk("other")] },
    [{ kind: "disk", isSwitched: false }],
    true,
  ],
  [
    "the disk, to none",
    minio,
    { ...minio, disks: [disk("", "none")] },
    [{ kind: "disk", isSwitched: true }],
    false,
  ],
  [
    "who runs it",
    minio,
    external("objects", "minio", "a:1"),
    [{ kind: "placement" }, { kind: "members" }, { kind: "disk" }],
    false,
  ],
])("a change of %s", (_, before, after, differences, isSame) => {
  expect(compareStores(before, after, view, view)).toMatchObject(differences);
  expect(isSameStore(before, after, view, view)).toBe(isSame);
});

test("a short host name is another server in another namespace", () => {
  const [old, now] = ["a", "b"].map((name) => ({ ...view, place: { namespace: known(name) } }));

  expect(isSameStore(etcd("meta:2379"), etcd("meta:2379"), old, now)).toBe(false);
  expect(isSameStore(etcd("meta:2379"), etcd("meta.a.svc:2379"), old, now)).toBe(true);
});
