/** Own values cannot silently replace the address of a store, or the addresses that a load balancer admits. */
import { expect, test } from "vitest";
import { diagnosticsOf, userFile } from "./support.ts";

async function errorsOf(parts: object): Promise<string[]> {
  const diagnostics = await diagnosticsOf(parts);
  return diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
}

test("another address of an external store is an error", async () => {
  const statements = 'external etcd "one:2379"';
  const withHost = (host: string) =>
    errorsOf({ statements, own: userFile(`etcd:\n  endpoints: ["${host}:2379"]`) });

  expect(await withHost("two")).toEqual([
    expect.stringMatching(/address of the metadata store.*two:2379/),
  ]);
  expect(await withHost("one")).toEqual([]);
});

test.each(["[]", "[0.0.0.0/0]"])("source ranges that become %s are an error", async (ranges) => {
  const parts = {
    statements: "authorization on",
    settings: 'service load-balancer { source-ranges "10.0.0.0/8" }',
  };
  const withRanges = (list: string) =>
    errorsOf({ ...parts, own: `service: { loadBalancerSourceRanges: ${list} }` });

  expect(await withRanges(ranges)).toEqual([expect.stringContaining("`source-ranges`")]);
  expect(await withRanges("[10.0.0.0/8]")).toEqual([]);
});
