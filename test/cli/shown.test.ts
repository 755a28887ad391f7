/** Each message appears in a golden, so that somebody reads it. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { rules } from "../../src/advice/rules/index.ts";
import { fileRules } from "../../src/advice/yaml-rules/index.ts";
import type { Message } from "../../src/base/diagnostics/define.ts";
import { bindCodes } from "../../src/compiler/bind/diagnostics.ts";
import { ruleCodes } from "../../src/compiler/passes/run.ts";
import { ownValueCodes, passwordFileCodes } from "../../src/compiler/resolve/own-value-codes.ts";
import { syntaxCodes } from "../../src/compiler/syntax/diagnostics.ts";
import { changeCodes } from "../../src/review/changes/diagnostics.ts";
import { allCodes } from "../../src/review/codes.ts";
import { targetEntries } from "../../src/review/targets.ts";
import { sharedCodes } from "../../targets/shared/kubernetes/codes.ts";
import { partialEffectCodes } from "../../targets/shared/kubernetes/effects/codes.ts";
import { reachCodes } from "../../targets/shared/reach/codes.ts";

const root = join(import.meta.dirname, "../..");

/** Messages that cannot appear in a golden, with the reason. */
const exceptions: Readonly<Record<string, string>> = {
  "invalid-encoding bytes": "a golden is text: test/cli/program.test.ts",
  "invalid-encoding name": "a fixture has regular names: test/cli/special-files.test.ts",
  "invalid-encoding folder": "a fixture has regular names: test/cli/special-files.test.ts",
  "invalid-encoding tool": "a golden is UTF-8: test/cli/encodings.test.ts",
  "file-too-large bytes":
    "the program would be too long to read: test/compiler/syntax/limits.test.ts",
  "file-too-large tokens": "the same",
  "file-too-large depth": "the same",
  "file-too-large errors": "the same",
  "invalid-import deep": "the program would have 66 files: test/cli/check.test.ts",
  "former-code renamed": "asserted in test/compat/former-codes.test.ts",
  "former-code removed": "the same",
  "invalid-passwords keys": "needs a disk: test/targets/own-values/passwords.test.ts",
  "invalid-passwords parent": "the same",
  "invalid-passwords value": "the same",
  "invalid-passwords placeholder": "the same",
  "committed-passwords tracked": "the same",
  "committed-passwords unignored": "the same",
  "partial-effect dedicated": "needs --target: test/targets/effects/advice.test.ts",
  "unsupported-by-compose keys": "asserted in test/targets/compose/keys-and-profiles.test.ts",
  "unsupported-by-compose noVolume": "the same",
  "unsupported-by-compose noDevice": "the same",
  "unsupported-by-compose takenKey": "the same",
  "unsupported-by-compose dataPath": "the same",
  "unsupported-by-compose noDisk": "asserted in test/review/properties/read-back.test.ts",
  "unsupported-by-compose folderWord": "the same",
  "wrong-port loopback": "the same",
  "unsupported-by-helm notText": "the same",
  "unsupported-by-helm sameName": "the same",
  "unsupported-by-kubernetes sameName": "the same",
  "unsupported-by-operator notText": "the same",
  "unsupported-by-operator sameName": "the same",
  "blocked-traffic closed": "asserted in test/compiler/passes/networks/messages.test.ts",
  "invalid-config former": "asserted in test/advice/guesses/helps.test.ts",
  "unreachable-milvus loginless": "asserted in test/advice/rules/applications.test.ts",
  "unreachable-milvus password": "the same",
  "unreachable-milvus proxied": "the same",
  "unreachable-milvus schemeless": "the same",
  "unreachable-milvus storeLogin": "the same",
  "unreachable-milvus unencrypted": "the same",
  "unused-setting removal": "asserted in test/compiler/bind/removals.test.ts",
  "unused-setting reference": "asserted in test/compiler/bind/quoted-variables.test.ts",
  "unknown-chart-key image": "asserted in test/cli/check-minor.test.ts",
  "incompatible-dependency scram": "only YAML has it: test/review/lint/surroundings.test.ts",
  "incompatible-dependency scramIfNewer": "the same",
  "ambiguous-host taken": "needs a second project: test/review/guard/foreign-stores.test.ts",
  "ambiguous-host claimed": "needs a second project: test/review/import/replaced.test.ts",
  "undefined-reference redefined": "needs emitted files: test/review/guard/merged-project.test.ts",
};

interface Worded {
  readonly messages: Readonly<Record<string, Message>>;
}

const tables = [
  syntaxCodes,
  bindCodes,
  ruleCodes,
  changeCodes,
  sharedCodes,
  ownValueCodes,
  passwordFileCodes,
  partialEffectCodes,
  reachCodes,
  ...targetEntries.map(({ codes }) => codes),
];
const worded: readonly (readonly [code: string, Worded])[] = [
  ...tables.flatMap((table) => Object.entries<Worded>(table)),
  ...rules.map((rule) => [rule.code, rule] as const),
];

function textsBelow(folder: string): readonly string[] {
  const files = readdirSync(join(root, folder), { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".txt"))
    .map((file) => readFileSync(join(root, folder, file), "utf8"));
}

test("every message is in a golden", () => {
  // test/review/lint and test/compat assert the messages about YAML and IR files.
  const forPrograms = allCodes().filter(({ group }) => !["YAML files", "IR files"].includes(group));
  expect(worded.map(([code]) => code).sort()).toEqual(forPrograms.map(({ code }) => code).sort());
  const shown = [
    ...textsBelow("fixtures"),
    ...textsBelow("test/advice/rules/rendered"),
    ...textsBelow("test/review/changes/rendered"),
  ].join("\n");
  // For manifests, `withKindsOutsideQuotes` turns a quoted parameter into `StatefulSet "etcd"`.
  const goldens = `${shown}\n${shown.replace(/\b([A-Z]\w+) "([^"\s]+)"/g, '"$1 $2"')}`;
  const ofFiles = fileRules.map((rule) => [rule.code, rule] as const);
  const missing = [...worded, ...ofFiles].flatMap(([code, { messages }]) =>
    Object.entries(messages)
      .filter(([, { parts }]) => {
        const words = parts.map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
        // Of joined diagnostics, only the first one shows its code.
        return !new RegExp(`(?:\\[${code}\\]:?|─) ${words.join(".*")}`).test(goldens);
      })
      .map(([variant]) => `${code} ${variant}`),
  );
  expect(missing.sort()).toEqual(Object.keys(exceptions).sort());
});
