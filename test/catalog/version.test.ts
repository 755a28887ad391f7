/** Parsing and comparing versions, and features that depend on the patch. */
import { expect, it } from "vitest";
import type { Feature } from "../../src/catalog/lines.ts";
import {
  compareVersions,
  hasFeature,
  lineNamed,
  lineOf,
  readVersion,
  vulnerabilitiesOf,
} from "../../src/catalog/version.ts";

it.each([
  ["2.4.24", { kind: "version", releases: ["2.4.24"] }],
  ["10.0.0", { kind: "version", releases: ["10.0.0"] }],
  ["v2.4.15", { kind: "prefix", releases: ["2.4.15"] }],
  ["2.4", { kind: "short", releases: ["2.4.24"] }],
  ["v2.4", { kind: "short", releases: ["2.4.24"] }],
  ["2.4.x", { kind: "short", releases: ["2.4.24"] }],
  ["2.2.x", { kind: "short", releases: ["2.2.16"] }],
  ["9.9", { kind: "short", releases: [] }],
  ["v2.6.27-gpu", { kind: "image", releases: ["2.6.27"] }],
  ["milvusdb/milvus:v2.6.27", { kind: "image", releases: ["2.6.27"] }],
  ["2.6.0-rc1", { kind: "prerelease", releases: ["2.6.0"] }],
  ["v2.6.0-beta", { kind: "prerelease", releases: ["2.6.0"] }],
  ["latest", { kind: "floating", releases: [] }],
  ["master-latest", { kind: "floating", releases: [] }],
  ["2.04.1", { kind: "form", releases: [] }],
  ["2.4.1.2", { kind: "form", releases: [] }],
  ["2..1", { kind: "form", releases: [] }],
  ["", { kind: "form", releases: [] }],
])("reads %s", (text, wanted) => {
  expect(readVersion(text)).toEqual(wanted);
});

it("compares numbers, not texts", () => {
  const sorted = ["2.10.0", "2.6.27", "2.6.9", "3.0.0", "2.6.10"].sort(compareVersions);
  expect(sorted).toEqual(["2.6.9", "2.6.10", "2.6.27", "2.10.0", "3.0.0"]);
  expect(compareVersions("2.4.1", "2.4.1")).toBe(0);
});

it("finds lines", () => {
  expect(lineOf("2.5.3").name).toBe("2.5");
  expect(lineNamed("2.7")).toBeUndefined();
});

it.each<[Feature, string, string]>([
  ["restPort", "2.2.12", "2.2.13"],
  ["queueType", "2.2.16", "2.3.0"],
  ["remoteStorage", "2.3.22", "2.4.0"],
  ["settingsFile", "2.4.0", "2.4.1"],
  ["rootPassword", "2.4.6", "2.4.7"],
  ["livez", "2.6.6", "2.6.7"],
  ["alwaysStandby", "2.6.7", "2.6.8"],
])("%s is missing in %s and there from %s on", (feature, last, first) => {
  const found = [last, first, "3.0.0"].map((version) => hasFeature(version, feature));
  expect(found).toEqual([false, true, true]);
});

const streaming = (fixed: string) => ({ "GHSA-hr46-v5qw-wr2q": fixed });
const access = (fixed: string) => ({ "GHSA-gg6q-4562-83ww": fixed, "GHSA-jh4h-22hq-x74p": fixed });
const management = (fixed: string) => ({ "GHSA-v48h-wg8v-4qxq": fixed });
const grants = { "milvus#50690": "2.6.26" };
const visibility = { "GHSA-9xrh-vcf6-jc93": "3.0.3", "GHSA-cp38-9g49-9wvw": "3.0.3" };
const latest = { "GHSA-39xr-fgh7-mh3c": "3.0.4", "GHSA-6hp9-pxpj-9f64": "3.0.4" };

it.each([
  ["2.2.16", { "CVE-2025-64513": "never", "CVE-2026-26190": "never" }],
  ["2.4.23", { "CVE-2025-64513": "2.4.24", "CVE-2026-26190": "never" }],
  ["2.4.24", { "CVE-2026-26190": "never" }],
  ["2.5.20", { "CVE-2025-64513": "2.5.21", "CVE-2026-26190": "2.5.27" }],
  ["2.5.26", { "CVE-2026-26190": "2.5.27" }],
  ["2.5.27", {}],
  ["2.6.9", { "CVE-2026-26190": "2.6.10", ...streaming("2.6.23"), ...access("2.6.25"), ...grants }],
  ["2.6.22", { ...streaming("2.6.23"), ...access("2.6.25"), ...management("2.6.25"), ...grants }],
  ["2.6.25", grants],
  ["2.6.26", {}],
  ["3.0.1", { ...access("3.0.3"), ...management("3.0.3"), ...visibility, ...latest }],
  ["3.0.3", latest],
  ["3.0.4", {}],
])("vulnerabilities of %s", (version, wanted) => {
  const found = vulnerabilitiesOf(version).map(({ id, fixedIn = "never" }) => [id, fixedIn]);
  expect(Object.fromEntries(found)).toEqual(wanted);
});
