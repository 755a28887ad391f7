/** The doctor's line for each application. The saved observations are from real clients, with one mistake each. */
import { readFileSync, writeFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { clientErrors } from "../../../src/catalog/clients/errors.ts";
import { doctor } from "../../../src/index.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { createApplicationLog } from "../../../src/operate/doctor/applications/log.ts";
import { describeVerdict, verdictOf } from "../../../src/operate/doctor/verdict.ts";
import { runs } from "../../generator/runs.ts";
import { examine } from "./cluster.ts";
import { clock } from "./milvus.ts";
import { inspected } from "./support.ts";

const saved = (name: string): string =>
  readFileSync(new URL(`../../../fixtures/applications/${name}.json`, import.meta.url), "utf8");

describe("real clients", () => {
  test.each(["official", "official-tls"])("%s", async (name) => {
    const { applications, diagnostics } = await doctor(saved(name));
    const lines = applications.map(({ outcome, text }) => {
      const finding = diagnostics.find(({ message }) => message === text);
      const advice = finding ? [finding.help, ...finding.commands] : [];
      return [`${outcome}: ${text}`, ...advice].join("\n    ");
    });

    const golden = new URL(`rendered/applications.${name}.txt`, import.meta.url);
    const text = `${lines.join("\n")}\n`;
    if (process.env.UPDATE === "1") writeFileSync(golden, text);
    expect(text).toBe(readFileSync(golden, "utf8"));
  });
});

const time = (age: number): string => new Date((clock - age) * 1000).toISOString();
const crashed = (age = 20) => ({
  Status: "exited",
  ExitCode: 1,
  StartedAt: time(age + 5),
  FinishedAt: time(age),
});
const running = (age: number) => ({ Status: "running", StartedAt: time(age) });

const address = "MILVUS_URI=http://standalone:19530";
const refusal = "Error: connect ECONNREFUSED 172.18.0.2:19530";
const wrongPassword =
  "Error: 16 UNAUTHENTICATED: auth check failure, please check api key is correct";

/** `log` has the age of each line in seconds. Milvus has been running for `milvusAge`. */
async function judge({ env = [address], log = [], milvusAge = 3600, project = "work", ...more }) {
  const app = inspected("app", "app", { env, ...more });
  Object.assign(app.Config.Labels, {
    "com.docker.compose.project": project,
    "com.docker.compose.project.working_dir": `/${project}`,
    "com.docker.compose.project.config_files": `/${project}/compose.yaml`,
  });
  const result = await examine({
    State: { ...running(milvusAge), Health: { Status: "healthy" } },
    change: (containers) => containers.push(app),
    answers: { [`500 ${app.Id}`]: log.map(([age, text]) => `${time(age)} ${text}`).join("\n") },
  });
  const [{ outcome, text } = {}] = result.applications ?? [];
  const finding = result.diagnostics.find(({ code }) => code.endsWith("-client"));
  return { ...result, line: outcome && `${outcome}: ${text}`, finding, app };
}

describe("an error in the log", () => {
  test.each([
    ["has ended it", { State: crashed(), log: [[21, wrongPassword]] }, "failed", "error"],
    ["is from before its last start", { State: running(30), log: [[40, wrongPassword]] }, "passed"],
    [
      "has ended its last run, seconds ago",
      { State: running(2), RestartCount: 4, log: [[4, wrongPassword]] },
      "failed",
      "error",
    ],
    [
      "goes on",
      {
        log: [
          [20, refusal],
          [10, refusal],
        ],
      },
      "failed",
      "error",
    ],
    ["has stopped", { log: [[900, refusal]] }, "unknown", "warning"],
    [
      "concerns one request",
      { log: [[5, "database not found[database=a]"]] },
      "unknown",
      "warning",
    ],
    [
      "was retried while Milvus started",
      {
        milvusAge: 100,
        State: running(101),
        log: [
          [99, refusal],
          [80, refusal],
          [70, "listening"],
        ],
      },
      "passed",
    ],
    [
      "is all that it has logged since Milvus came up",
      {
        milvusAge: 900,
        State: running(901),
        log: [
          [899, refusal],
          [899, "startup failed"],
        ],
      },
      "unknown",
      "warning",
    ],
    [
      "was a rejection, followed by other lines",
      {
        log: [
          [75, wrongPassword],
          [5, "POST /search 200"],
        ],
      },
      "unknown",
      "warning",
    ],
    [
      "is a rejection that has repeated",
      {
        log: [
          [60, wrongPassword],
          [35, wrongPassword],
          [5, "GET /health 200"],
        ],
      },
      "failed",
      "error",
    ],
    [
      "is about a certificate, while Milvus was starting",
      {
        milvusAge: 100,
        State: running(101),
        log: [
          [80, "vectors:19530: certificate has expired"],
          [5, "GET /health 200"],
        ],
      },
      "unknown",
      "warning",
    ],
    ["may still be retried", { milvusAge: 20, State: running(21), log: [[3, refusal]] }, "unknown"],
    [
      "has ended it before Milvus was ready",
      { milvusAge: 60, State: crashed(55), log: [[56, refusal]] },
      "failed",
      "error",
    ],
    [
      "came long before its crash",
      { State: { ...crashed(), StartedAt: time(2000) }, log: [[900, refusal]] },
      "unknown",
      "warning",
    ],
    [
      "is about another database",
      { State: crashed(), log: [[21, "connect ECONNREFUSED 10.0.0.3:5432"]] },
      "unknown",
    ],
  ])("that %s", async (_, options, outcome, severity = undefined) => {
    const result = await judge(options);
    expect(result.applications[0].outcome).toBe(outcome);
    expect(result.line).toMatchSnapshot();
    expect(result.finding?.severity).toBe(severity);
    expect(describeVerdict(result).includes("No problems")).toBe(outcome === "passed");
  });

  test("wins over a variable that the application does not use", async () => {
    const log = [[21, "Fail connecting to server on localhost:19530, illegal connection params"]];
    const { finding } = await judge({ State: crashed(), log });
    expect(finding.help).toMatch(/http:..standalone:19530.*MILVUS_URI/);
  });
});

test("a broken application fails the doctor, but holds no drain, and nothing runs in it", async () => {
  const result = await judge({ State: crashed(), log: [[21, wrongPassword]] });
  expect(result.finding.code).toBe("failing-client");
  expect(verdictOf(result).outcome).toBe("failed");
  expect(verdictOf(result, "before-drain").outcome).toBe("passed");
  const calls = result.calls.filter((words) => words.includes(result.app.Id));
  expect(calls.map(([, verb]) => verb)).toEqual(["container", "logs"]);
});

test.each([
  [["DATABASE_URL=postgres://db:5432/shop"], undefined],
  [["MILVUS_HOST=localhost", address], "unknown"],
  [[address, "http_proxy=http://proxy.example.com:3128"], "unknown"],
  [["MILVUS_URI=https://milvus.example.com"], "unknown"],
])("%j raises no alarm", async (env, outcome) => {
  const result = await judge({ env });
  expect(result.finding).toBeUndefined();
  expect(result.applications?.[0]?.outcome).toBe(outcome);
  if (outcome) expect(result.line).toMatchSnapshot();
});

test("an application with the address of MinIO gets that of Milvus", async () => {
  const { finding } = await judge({ env: ["MILVUS_URI=http://minio:9000"] });
  expect(finding.help).toMatch(/MILVUS_URI .*http:..standalone:19530/);
});

test("a crashed application of another project gets the edit and the command for its own file", async () => {
  const NetworkSettings = { Networks: { shop_default: { Aliases: ["app"] } } };
  const env = [`MILVUS_URI=http://${inspected("standalone", "").Name.replace("/", "")}:19530`];
  const { finding } = await judge({ project: "shop", env, State: crashed(), NetworkSettings });
  expect(finding.code).toBe("misdirected-client");
  expect(finding.help).toMatch(/networks: \[default, milvus\].*name: work_default, external: true/);
  expect(finding.commands).toEqual([
    "docker compose -p shop -f /shop/compose.yaml up -d --no-deps --force-recreate app",
  ]);

  const old = await judge({ project: "shop", env, State: crashed(30 * 86_400), NetworkSettings });
  expect(old.line).toBeUndefined();
});

test.each([address, "MILVUS_URI=http://localhost:19530"])(
  "another project's application with %s may mean a Milvus of its own, and is left alone",
  async (variable) => {
    const NetworkSettings = { Networks: { shop_default: { Aliases: ["app"] } } };
    const result = await judge({
      project: "shop",
      env: [variable],
      State: crashed(),
      NetworkSettings,
    });
    expect([result.line, result.finding]).toEqual([undefined, undefined]);
  },
);

test("no text around or inside a known phrase reaches the report or the saved observations", async () => {
  const phrases = Object.values(clientErrors).flatMap(({ ownTexts = [], commonTexts = [] }) => [
    ...ownTexts,
    ...commonTexts,
  ]);
  const lead = fc.constantFrom(
    "",
    "dial tcp ",
    "UNAVAILABLE: ",
    "<MilvusException: (code=2, ",
    "server on ",
  );
  const joint = fc.constantFrom(" ", ": ", "=", ":4711 ", "[", ", ");
  await fc.assert(
    fc.property(
      lead,
      joint,
      fc.shuffledSubarray(phrases, { minLength: phrases.length }),
      async (before, between, shuffled) => {
        const log = shuffled.map((phrase) => [
          21,
          `standalone:19530 ${before}foxglove${between}${phrase.replaceAll("…", " foxglove ")}${between}foxglove`,
        ]);
        // The observations keep only the last few errors, so the reader also gets each line alone.
        for (const [age, text] of log) {
          const reader = createApplicationLog([{ host: "standalone", port: 19530 }]);
          reader.add(`${time(age)} ${text}`);
          expect(reader.result().log.map((entry) => entry.text.includes("foxglove"))).toEqual([
            false,
          ]);
        }

        const { seen, diagnostics, applications, finding } = await judge({ State: crashed(), log });
        expect(finding).toBeDefined();
        expect(printObservations(seen) + JSON.stringify([diagnostics, applications])).not.toContain(
          "foxglove",
        );
      },
    ),
    runs(30),
  );
});

test("the saved observations have no login, no other variable and no other line", async () => {
  const { seen } = await judge({
    env: [
      address,
      "MILVUS_TOKEN=shop:tiger-lily",
      "https_proxy=http://ada:snapdragon@proxy:3128",
      "MILVUS_BACKUP_URI=shop:bluebell@standalone:19530",
      "OWNER=marigold",
    ],
    log: [
      [9, "search of foxglove"],
      [8, `${wrongPassword}: tiger-lily`],
    ],
  });
  const text = printObservations(seen);
  expect(text).toContain("auth check failure");
  expect(text).not.toMatch(/tiger-lily|bluebell|snapdragon|marigold|foxglove/);
});
