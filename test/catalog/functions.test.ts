/** Only components that call a provider of functions may connect to it. */
import { expect, test } from "vitest";
import { compileProgram } from "../generator/compiled.ts";

function providersOf(statements: string) {
  const text = `cluster a distributed < milvus 2.6.15; storage woodpecker; ${statements} >`;
  const [one] = compileProgram(text).resolved;
  const { externals = [], connections = [] } = one?.deployment ?? {};
  return externals.map(({ name, addresses }) => ({
    name,
    addresses: addresses.map(({ host, port }) => `${host}:${port}`),
    callers: connections.filter(({ to }) => to === name).map(({ from }) => from),
  }));
}

const callers = ["datanode", "proxy"];

test.each([
  ["no function", "", []],
  [
    "a key for a built-in address",
    "config { function.textEmbedding.providers.openai.credential apikey1 }",
    [{ name: "openai", addresses: ["api.openai.com:443"], callers }],
  ],
  [
    "an address of one's own",
    'config { function.rerank.model.providers.cohere.url "http://10.0.0.7:8080/rerank" }',
    [{ name: "cohere", addresses: ["10.0.0.7:8080"], callers }],
  ],
  [
    "a key in the process environment",
    "proxy { variables { MILVUS_BEDROCK_ACCESS_KEY_ID me } }",
    [{ name: "bedrock", addresses: ["*.amazonaws.com:443"], callers }],
  ],
])("%s", (_name, statements, expected) => {
  expect(providersOf(statements)).toEqual(expected);
});
