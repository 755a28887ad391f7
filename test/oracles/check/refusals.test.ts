/**
 * `check` agrees with Compose and the API server. No error says that a file is refused if the newest release accepts
 * it, and what both the newest and the oldest refuse gets a finding. The tables of fields are those of the newest
 * releases.
 */
import { existsSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  composeTable,
  fileOf,
  kubernetesTable,
  operatorTable,
} from "../../../scripts/generate-fields.mjs";
import { findApiServer, newest, oldest } from "../api-server.ts";
import { findCompose, findOldestCompose } from "../compose-tool.ts";
import { withOracle } from "../support.ts";
import { casesOf } from "./cases.ts";
import { disagreements } from "./compare.ts";
import { composeJudge, serverJudge } from "./judges.ts";

const patience = { timeout: 1_800_000 };

function expectTable(name, text) {
  expect(readFileSync(fileOf(name), "utf8"), "scripts/generate-fields.mjs writes it").toBe(text);
}

async function expectAgreement(task, cases, judges) {
  task.meta.cases = cases.length;
  const { lines, refused } = await disagreements(cases, ...judges);
  expect(lines).toEqual([]);
  // A judge that accepts or refuses nearly everything is broken.
  expect(refused / cases.length).toBeGreaterThan(0.2);
  expect(refused / cases.length).toBeLessThan(0.8);
}

const both = (pair) =>
  pair.find(({ reason }) => reason !== undefined) ?? { oracle: pair.map(({ oracle }) => oracle) };

const composes = both([await findCompose(), await findOldestCompose()]);

withOracle(
  "check-compose",
  () => composes,
  (tools) => {
    // Any other Compose on this machine may be older than the table.
    test.runIf(process.env.MILVUSC_COMPOSE)("the table has the fields of the schema", () =>
      expectTable("compose", composeTable(tools[0].words[0])),
    );
    test("Compose files", patience, async ({ task }) =>
      expectAgreement(task, await casesOf("compose.yaml", 1), tools.map(composeJudge)),
    );
  },
);

/** Other ports than those of the other tests, which may run at the same time. */
const findServers = () =>
  both([newest, oldest].map((one) => findApiServer({ ...one, port: one.port + 100 })));
const [definition = ""] = process.env.MILVUSC_OPERATOR_CRD?.split(":") ?? [];

withOracle("check-kubernetes", findServers, (servers) => {
  const started = new Set();
  /** The oldest server starts only if it is asked. */
  const prepared = (server) => {
    if (started.has(server)) return server;
    started.add(server);
    server.start();
    server.kubectl(["create", "namespace", "vectors"]);
    if (existsSync(definition)) {
      server.kubectl(["apply", "--server-side", "-f", definition]);
      server.kubectl(["wait", "--for=condition=Established", "crd", "--all"]);
    }
    return server;
  };
  const judges = servers.map((server) => (cases) => serverJudge(prepared(server))(cases));
  beforeAll(() => void prepared(servers[0]), 120_000);
  afterAll(() => {
    for (const server of started) server.stop();
  });

  test("the table has the fields of the OpenAPI", () =>
    expectTable(
      "kubernetes",
      kubernetesTable((path) => servers[0].kubectl(["get", "--raw", path]).stdout),
    ));
  test("manifests", patience, async ({ task }) =>
    expectAgreement(task, await casesOf("manifests.yaml", 2), judges),
  );
  test.runIf(existsSync(definition))("the table has the fields of the operator", () =>
    expectTable("operator", operatorTable(readFileSync(definition, "utf8"))),
  );
  test.runIf(existsSync(definition))("the operator's resource", patience, async ({ task }) => {
    await expectAgreement(task, await casesOf("milvus.yaml", 1), judges);
  });
});
