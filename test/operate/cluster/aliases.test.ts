/** `apply` replaces a container with other aliases, so a name that the engine adds must never count. */
import { expect, test } from "vitest";
import { findOtherAliases } from "../../../src/operate/cluster/docker/running-view.ts";

const container = { name: "shop-etcd-1", service: "etcd" };
const withAliases = (...aliases) => ({ networks: { backend: { aliases } } });

test.each([
  [["shop-etcd-1", "etcd", "0123456789ab"], {}, undefined],
  [["0123456789ab_shop-etcd-1", "meta"], { hostname: "meta" }, undefined],
  [["etcd", "laptop"], { uts: "host" }, undefined],
  [["etcd", "meta"], { hostname: "$HOST" }, undefined],
  [["etcd", "db"], withAliases("$ALIAS"), undefined],
  [["db", "etcd"], withAliases("etcd", "db", "db"), undefined],
  [["etcd"], { networks: ["backend"] }, undefined],
  [["etcd", "db"], {}, ["db"]],
  [["etcd"], withAliases("db"), []],
])("%j for the service %j differs as %j", (aliases, service, other) => {
  expect(
    findOtherAliases(container, { name: "shop_backend", aliases }, service, "backend"),
  ).toEqual(other);
});
