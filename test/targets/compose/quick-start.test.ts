import { expect, test } from "vitest";
import { compiled } from "./support.ts";

const servicesOf = (statements, choice = "on") =>
  compiled(
    `cluster a distributed < milvus 2.6.27; ${statements}; target compose { quick-start ${choice} } >`,
  ).file.services;

const timingOf = ({ command }) => command.filter((word) => /heartbeat|election/.test(word));

test("each container is checked often at first, and is not unhealthy sooner", () => {
  const statements = "proxy x2; expose client 127.0.0.1:19530; storage pulsar";
  const [quick, usual] = [servicesOf(statements), servicesOf(statements, "off")];
  const patience = ({ interval, retries }) => Number.parseInt(interval, 10) * retries;

  expect(quick).toHaveProperty("balancer");
  for (const [name, { healthcheck }] of Object.entries(usual)) {
    if (healthcheck === undefined) continue;
    expect(healthcheck).not.toHaveProperty("start_interval");
    expect(quick[name].healthcheck).toMatchObject({ start_interval: "250ms", interval: "30s" });
    expect(patience(quick[name].healthcheck), name).toBeGreaterThanOrEqual(patience(healthcheck));
  }
});

test("a written interval and written retries stay", () => {
  const { proxy, etcd } = servicesOf(
    "healthcheck { interval 10s }; storage etcd { healthcheck { retries 7 } }",
  );
  expect(proxy.healthcheck).toMatchObject({ start_interval: "250ms", interval: "10s", retries: 9 });
  expect(etcd.healthcheck).toMatchObject({ interval: "30s", retries: 7 });
});

test("only a single etcd that is not tuned gets the shorter election", () => {
  const tuned = 'storage etcd { variables { ETCD_HEARTBEAT_INTERVAL "250" } }';

  expect(timingOf(servicesOf("storage etcd").etcd)).toEqual([]);
  expect(timingOf(servicesOf("storage etcd", "off").etcd)).toHaveLength(2);
  expect(timingOf(servicesOf("storage etcd(3)")["etcd-0"])).toHaveLength(2);
  expect(timingOf(servicesOf(tuned).etcd)).toEqual(["--election-timeout=2500"]);
});
