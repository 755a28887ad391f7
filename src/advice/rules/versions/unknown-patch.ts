import { isNewerSeries, isUnknownPatch, lineOf } from "../../../catalog/version.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unknownPatch = defineRule({
  code: "unknown-patch",
  severity: "note",
  summary: "this Milvus version is newer than any that milvusc knows",
  why: "Its ports, defaults and configuration keys may differ from what milvusc expects.",
  help:
    "Check the Milvus release notes for changes to the settings that you use, and update milvusc " +
    "once it supports this version.",
  source: "milvus-io/milvus releases",
  messages: {
    newer: message`Milvus ${"version"} is newer than ${"newest"}, the latest ${"line"} version that milvusc knows`,
    series: message`milvusc treats Milvus ${"version"} like ${"newest"}, and hasn't checked its roles, settings or
      vulnerabilities`,
  },
  examples: {
    wrong: "milvus 2.6.99",
    right: "milvus 2.6.27",
  },
  check({ deployment, place, report }) {
    const { milvusVersion: version } = deployment;
    const line = lineOf(version);
    if (!isUnknownPatch(version)) return;
    report(isNewerSeries(version) ? "series" : "newer", {
      at: place(["milvusVersion"]),
      params: { version, newest: line.newest, line: line.name },
    });
  },
  yaml: {
    via: "program",
    needs: ["version"],
    examples: {
      wrong: { standalone: "image: milvusdb/milvus:v2.6.99" },
      right: {},
    },
  },
});
