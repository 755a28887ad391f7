/** The commands that could print a secret, in each of their formats. Each planted secret contains `canary`. */
import { expect } from "vitest";
import { targetEntries } from "../../../src/review/targets.ts";
import { milvuscOn } from "../../support/command-line.ts";

export const targets = targetEntries.map(({ name }) => name);
export const leaksIn = (text) => text.match(/.{0,70}canary.{0,20}/gi) ?? [];

export const inFormats = (formats, ...words) =>
  formats.map((format) => [...words, "--format", format]);
export const findingFormats = ["pretty", "json", "sarif", "github"];
export const reportFormats = ["pretty", "json", "markdown"];

export const programCommands = [
  ...inFormats(findingFormats, "check", "new.mvs", "--as", "production"),
  ["fmt", "--check", "new.mvs"],
];

/** These only repeat the errors of an invalid program. */
export const validProgramCommands = [
  ...["shop", "shop.config", "shop.milvus"].map((path) => ["explain", "new.mvs", path]),
  ...inFormats(["text", "markdown", "json"], "compare", "old.mvs", "new.mvs"),
  ...inFormats(["text", "svg", "mermaid", "dot", "json"], "graph", "new.mvs"),
  ...inFormats(reportFormats, "diff", "old.mvs", "new.mvs"),
  ...inFormats(reportFormats, "upgrade", "new.mvs", "--to", "2.6.27"),
  ["upgrade", "child.mvs", "--to", "2.6.27"],
  ["images", "new.mvs"],
  ...targets.map((target) => ["build", "new.mvs", "-t", target, "--out", target, "--check"]),
  ["build", "old.mvs", "--out", "out", "--new-cluster"],
  ["build", "new.mvs", "--out", "out", "--check"],
  ["build", "new.mvs", "--out", "out"],
  ["check", "new.mvs", "--fix", "--unsafe-fixes", "--as", "production"],
];

export async function leaksOf(host, commandLines) {
  const leaks = [];
  for (const words of commandLines) {
    const { exit, output, errors } = await milvuscOn(host, words);
    expect(exit, errors).toBeLessThan(3);
    leaks.push(...leaksIn(output + errors).map((leak) => `${words.join(" ")}: ${leak}`));
  }
  return leaks;
}
