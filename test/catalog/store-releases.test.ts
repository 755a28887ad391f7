/** Which release of a store can follow another on the same disks. */
import { expect, test } from "vitest";
import { imageOf } from "../../src/catalog/images.ts";
import { canFollow, riskOfImageChange } from "../../src/catalog/stores/store-releases.ts";
import { lines } from "../../src/catalog/version.ts";

const change = (product, from, to, members = 1) => ({
  product,
  members,
  from: `${product}:${from}`,
  to: `${product}:${to}`,
});
const [files, erasure] = ["RELEASE.2022-03-17T06-34-49Z", "RELEASE.2024-12-18T13-15-44Z"];

test.each([
  ["etcd", "v3.5.25", "v3.7.1"],
  ["etcd", "3.3.8-r1", "v3.5.25"],
  ["etcd", "v3.6.5", "v3.5.25"],
  ["minio", erasure, "RELEASE.2024-05-28T17-19-04Z"],
  ["minio", files, erasure],
  ["minio", files, "latest"],
  ["kafka", "3.1.0-debian-10-r52", "4.0.1"],
  ["pulsar", "3.0.7", "2.9.5"],
])("%s %s cannot be followed by %s", (product, from, to) => {
  expect(riskOfImageChange(change(product, from, to))?.why).toMatchSnapshot();
  expect(canFollow(change(product, from, to))).toBe(false);
});

test.each([
  ["etcd", "v3.5.25", "v3.6.5", 1],
  ["etcd", "v3.5.25", "v3.5.5", 1],
  ["minio", files, erasure, 4],
  ["kafka", "3.9.1", "4.0.1", 3],
])("%s %s can be followed by %s", (product, from, to, members) => {
  expect(canFollow(change(product, from, to, members))).toBe(true);
});

test("no release is known to follow a tag that moves", () => {
  expect(riskOfImageChange(change("minio", "latest", erasure))).toBeUndefined();
  expect(canFollow(change("minio", "latest", erasure))).toBe(false);
});

test("the default images of each series can follow those of every earlier one", () => {
  for (const product of ["etcd", "minio", "pulsar", "kafka"]) {
    const images = lines.map(({ name }) => imageOf(product, name));
    for (const [index, from] of images.entries())
      for (const to of images.slice(index))
        expect(canFollow({ product, members: 1, from, to }), `${from} to ${to}`).toBe(true);
  }
});
