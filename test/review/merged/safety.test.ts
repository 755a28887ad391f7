/** Own values cannot silently replace the address of a store, or the addresses that a load balancer admits. */
import { expect, test } from "vitest";
import { diagnosticsOf } from "./support.ts";

async function errorsOf(parts: object): Promise<string[]> {
  const diagnostics = await diagnosticsOf(parts);
  return diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
}

test("another address of an external store is an error", async () => {
  const statements = 'external kafka "one:9092"';
  const withBrokers = (brokers: string) =>
    errorsOf({
      statements,
      settings: 'omit externalKafka.brokerList "one:9092"',
      own: `externalKafka: { brokerList: "${brokers}" }`,
    });

  expect(await withBrokers("two:9092")).toEqual([
    expect.stringMatching(/queue.*one:9092.*two:9092/),
  ]);
  expect(await withBrokers("one:9092")).toEqual([]);
});

test("source ranges that are left out are an error", async () => {
  const statements = "authorization on { root secret r }";
  const service = 'service load-balancer { source-ranges "10.0.0.0/8" }';
  const omit = `omit service.loadBalancerSourceRanges "['10.0.0.0/8']"`;

  expect(await errorsOf({ statements, settings: `${service}; ${omit}` })).toEqual([
    expect.stringContaining("`source-ranges`"),
  ]);
  expect(await errorsOf({ statements, settings: service })).toEqual([]);
});
