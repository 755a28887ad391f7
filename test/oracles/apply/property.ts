/**
 * The promise of `apply`, for each pair of programs A and B. Either B is refused and nothing has changed, or the result
 * equals a first installation of B, apart from what holds data.
 *
 * `MILVUSC_PAIRS` is the number of pairs, `SEED` draws others, and `ONLY=3,7` repeats some. With the `dist/milvusc.js`
 * of the last release in `MILVUSC_LAST_RELEASE`, that release writes each third A.
 */
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { afterAll, expect, test } from "vitest";
import { run } from "../support.ts";
import { Checkout } from "./checkout.ts";
import { compileFor, drawPairs, place } from "./pairs.ts";

const { MILVUSC_PAIRS = "50", MILVUSC_LAST_RELEASE, SEED = "20240601", ONLY } = process.env;

/** Defines one test for each pair. */
export function testPairs(platform) {
  const pairs = drawPairs(platform, Number(SEED));
  const outcomes = {};

  for (let number = 1; number <= Number(MILVUSC_PAIRS); number += 1)
    test(`${platform.target}, pair ${number}`, { timeout: 900_000 }, async ({ skip }) => {
      const { value: pair } = await pairs.next();
      if (pair === undefined) skip("all edits have been tried");
      if (ONLY?.split(",").includes(String(number)) === false) skip("not in ONLY");

      const cluster = await platform.open(`pair-${randomBytes(4).toString("hex")}`, number);
      const checkout = new Checkout(cluster.reconcile?.bind(cluster));
      try {
        const outcome = await tryPair({ platform, cluster, checkout, pair, number });
        outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
        outcomes.edits = (outcomes.edits ?? 0) + pair.edits;
      } catch (error) {
        error.message = `from\n${pair.texts.join("to\n")}\n${error.message}`;
        throw error;
      } finally {
        await cluster.close();
        checkout.remove();
      }
    });

  afterAll(() => void process.stderr.write(`${platform.target}: ${JSON.stringify(outcomes)}\n`));
}

async function tryPair({ platform, cluster, checkout, pair, number }) {
  // The chart makes a Secret p-minio itself, and a Service with its full name, which an alias must not have.
  const [first, second] = pair.texts.map((text) =>
    text
      .replaceAll(place, cluster.name)
      .replaceAll("secret p-minio", "secret dump-keys")
      .replace("fullname-override other", "fullname-override renamed"),
  );
  const use = async (text) => {
    checkout.write("cluster.mvs", text);
    await cluster.provide(checkout, compileFor(platform.target, text));
  };

  await use(first);
  if (cluster.paste) await expectNothingToDestroy(cluster, checkout);
  const isFromLastRelease = await install(cluster, checkout, number);
  await cluster.addCopies();
  await cluster.addFinalizers?.();

  // Under another name, only the earlier output knows of the cluster.
  if (number % 5 < 2 && !pair.codes.includes("renamed-cluster")) checkout.forgetOutput();
  await use(second);
  const before = await cluster.read();
  const { exit, errors, report } = await checkout.apply();
  const after = await cluster.read();

  const codes = [...new Set(report.refusals.map(({ code }) => code))];
  const isDataAtRisk = report.differences[0]?.rank === "data" || codes.includes("data-left-behind");
  expect(isDataAtRisk, `diff found ${pair.codes}\n${errors}`).toBe(pair.isDataAtRisk);

  if (report.outcome === "refused") {
    expect([exit, after], errors).toEqual([1, before]);
    // `diff` does not know that the PVC of the logs cannot get another class, nor grow while it is not bound.
    const isForLogs = report.refusals.every(({ reason }) =>
      /^the API server rejects PersistentVolumeClaim \S+-logs:/.test(reason),
    );
    expect(pair.mayBeRefused || isForLogs, `a refusal that diff does not foresee\n${errors}`).toBe(
      true,
    );
    await use(first);
    await expectDestroyed(cluster, checkout, await cluster.read());
    return `refused: ${codes}`;
  }
  expect(exit, errors).toBe(0);
  expectAnnounced(before, after, report, errors);

  const third = await checkout.apply();
  expect([third.report.outcome, third.report.differences[0]?.rank], third.errors).toEqual([
    "unchanged",
    "nothing",
  ]);
  expect(await cluster.read()).toEqual(after);

  // The last release set no marks, so a Service with a name of the user's choice is only named.
  const doubtful = report.kept
    .flatMap((line) => /^Service \S+(?=: .* a copy that someone else made$)/.exec(line) ?? [])
    .filter((title) => isFromLastRelease && !after[title].isCopy);
  for (const title of doubtful) after[title].isCopy = true;

  await expectDestroyed(cluster, checkout, after);

  await cluster.empty();
  checkout.forgetOutput();
  await use(second);
  const fresh = await checkout.apply();
  expect(fresh.exit, fresh.errors).toBe(0);

  // A chart's data store only gets its pause between replicas when it first has to restart.
  const expected = listContents(await cluster.read());
  const pauses = /patch statefulset (\S+) [^{]*\{\W+spec\W+minReadySeconds\W+(\d+)/g;
  for (const [, name, seconds] of JSON.stringify(report.steps).matchAll(pauses))
    expected[`StatefulSet ${name}`].spec.minReadySeconds = Number(seconds);
  expect(listContents(after), errors).toEqual(expected);
  return doubtful.length > 0 ? "applied, but kept a doubtful Service" : report.outcome;
}

/** A comes from `apply`, from the plain commands, or from the last release, in turn. Returns true for the third. */
async function install(cluster, checkout, number) {
  if (number % 3 === 1) {
    const { exit, errors } = await checkout.apply();
    expect(exit, errors).toBe(0);
    return false;
  }

  // The last release rejects the statements that are newer.
  const isOld = number % 3 === 0 && MILVUSC_LAST_RELEASE !== undefined;
  const isBuilt = isOld && run(process.execPath, [MILVUSC_LAST_RELEASE, "build"]).status === 0;
  if (!isBuilt) {
    const { exit, errors } = await checkout.milvusc("build");
    expect(exit, errors).toBe(0);
  }

  const ran = run("sh", ["-ec", cluster.listPlainCommands().join("\n")], {
    cwd: "deploy",
    env: { KUBERC: "off" },
    timeoutSeconds: 300,
  });
  expect(ran.status, ran.stderr).toBe(0);
  await cluster.reconcile?.();
  return isBuilt;
}

function expectAnnounced(before, after, report, errors) {
  const all = { ...before, ...after };
  const changed = Object.keys(all).filter(
    (title) => !isDeepStrictEqual(before[title], after[title]),
  );
  expect(
    changed.filter((title) => all[title].isCopy),
    errors,
  ).toEqual([]);
  expect(
    changed.filter((title) => before[title]?.holdsData && before[title].id !== after[title]?.id),
    errors,
  ).toEqual([]);

  const objects = report.differences[0].changes.map(({ object }) => object);
  const words = [...objects, ...report.fields, ...report.removed].flatMap((line) =>
    line.split(/[\s,:"()]+/),
  );
  const unnamed = changed.filter(
    (title) => !all[title].holdsData && !all[title].names.some((name) => words.includes(name)),
  );
  expect(unnamed, `changed, but not in the plan\n${errors}`).toEqual([]);
}

/** Returns the commands with which `destroy` says that the data can be deleted. */
export function findDataDeletions(output) {
  return /^To delete the data permanently.*\n((?: {2}.*\n)+)/m.exec(output)?.[1] ?? "";
}

async function expectNothingToDestroy(cluster, checkout) {
  const before = await cluster.read();
  const { exit, output, errors } = await checkout.destroy();
  expect([exit, findDataDeletions(output), await cluster.read()], errors).toEqual([0, "", before]);
}

async function expectDestroyed(cluster, checkout, before) {
  const { exit, output, errors } = await checkout.destroy();
  const stopped = await cluster.read();
  if (/code: (?:data-in-pod|unkept-data)/.test(errors)) {
    expect(readFileSync("cluster.mvs", "utf8"), errors).toMatch(/disk off/);
    return expect(stopped).toEqual(before);
  }
  expect(exit, output + errors).toBe(0);

  const select = (state, isWanted) =>
    Object.fromEntries(Object.entries(state).filter(([title]) => isWanted(title)));
  const isNoRecord = (title) => !/milvusc-(?:record|revisions)/.test(title);
  const staying = Object.keys(before).filter(
    (title) => before[title].holdsData || before[title].isCopy,
  );
  expect(Object.keys(stopped).filter(isNoRecord).sort(), output).toEqual(
    staying.filter(isNoRecord).sort(),
  );
  if (cluster.paste === undefined) return;

  await cluster.paste(findDataDeletions(output));
  const isOfUser = (title) =>
    before[title]?.isCopy || (isNoRecord(title) && /^Secret |^ConfigMap own$/.test(title));
  expect(await cluster.read(), output).toEqual(select(stopped, isOfUser));
  for (const title of staying.filter(isOfUser))
    expect(stopped[title].content, title).toEqual(before[title].content);
}

function listContents(state) {
  const own = Object.entries(state).filter(([, { holdsData, isCopy }]) => !holdsData && !isCopy);
  return Object.fromEntries(own.map(([title, { content }]) => [title, content]));
}
