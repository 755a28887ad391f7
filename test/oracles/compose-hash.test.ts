/** `docker compose config --hash` judges `diff`: it reports a new container exactly if the service's hash changes. */

import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { sampleOf } from "../generator/runs.ts";
import { command } from "../support/command.ts";
import { writeFiles } from "../support/fixture.ts";
import {
  diffOfSides,
  generateEdits,
  isReplacedIn,
  subject,
  writtenEdits,
} from "./compose-edits.ts";
import { findCompose, findOldestCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

/** Compose also replaces a container for a rebuilt image, a changed network or another volume. No hash has those. */
const besideHash = /^(?:services\.attu\.build(?!\.(?:context|dockerfile).*""$)|networks|volumes)\b/;

/** Where the two releases disagree, `diff` follows the newest. */
const otherInOldest = [
  // It hashes these fields too.
  /\.(?:depends_on|profiles)\b/,
  // Its `config --hash` has the names of the files in place of their variables.
  /env_file/,
  // It ignores these fields.
  /watch\.0\.(?:exec|include|initial_sync)|devices\.0\.options|\.build\.|enable_ipv/,
  // It has fewer defaults and spellings.
  /\.0\.(?:mode|protocol|count|device_ids|target|bind\.create_host_path):|attu\.(?:devices|dns|networks|ports):/,
];

const edits = [...(await sampleOf(generateEdits(), 20)), ...writtenEdits];
const ofOldest = edits.filter(({ title }) => !otherInOldest.some((pattern) => pattern.test(title)));

const [newest, oldest] = [await findCompose(), await findOldestCompose()];
withOracle(
  "compose",
  () => newest,
  (tool) => judge(tool, edits),
);
withOracle(
  "compose-oldest",
  () => oldest,
  (tool) => judge(tool, ofOldest),
);

function judge(tool, edits) {
  // The hash has absolute paths, so all sides must be in the same folder.
  const cwd = mkdtempSync(join(oracleFolder(), "hash-"));
  afterAll(() => rmSync(cwd, { recursive: true }));

  /** Returns undefined if this Compose rejects the files. */
  async function readState(files, isBesideHash) {
    rmSync(cwd, { recursive: true });
    for (const name of ["one", "two"]) mkdirSync(join(cwd, name), { recursive: true });
    writeFiles(cwd, new Map(Object.entries(files)));
    const config = (...words) =>
      command([...tool.words, "--profile", "*", "config", ...words], { cwd });

    const hash = await config("--hash", subject);
    if (!hash.isGood) return undefined;
    if (!isBesideHash) return hash.output;

    const { services, networks, volumes } = parse((await config()).output);
    return JSON.stringify([
      hash.output,
      services[subject].build,
      networks?.one,
      volumes?.one?.name,
    ]);
  }

  test("diff agrees on each edit that Compose accepts", { timeout: 1_800_000 }, async () => {
    const verdicts = [];
    for (const { title, sides } of edits) {
      const states = [];
      for (const files of sides()) states.push(await readState(files, besideHash.test(title)));
      if (states.includes(undefined)) continue;

      const isReported = isReplacedIn(await diffOfSides(sides()));
      verdicts.push({ title, isReplaced: states[0] !== states[1], isReported });
    }

    expect(verdicts.filter(({ isReplaced, isReported }) => isReplaced !== isReported)).toEqual([]);
    expect(verdicts.length).toBeGreaterThan(edits.length / 2);
  });
}
