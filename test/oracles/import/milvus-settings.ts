/** What Milvus reads from its files and variables, without the readers of milvusc. Only the defaults are the catalog's. */
import { parse } from "yaml";
import { findKey, isReadBy } from "../../../src/catalog/configuration.ts";
import { leaves, reduced, wordsOf } from "./mutations.ts";

/** `files` are texts, the weakest first. */
export function settingsOf(files, variables) {
  const keys = files.flatMap((text) =>
    leaves(parse(text ?? "", { version: "1.1", uniqueKeys: false }) ?? {}),
  );
  const all = [
    ...keys.map(([path, value]) => [path.join("."), value]),
    ...Object.entries(variables),
  ];
  return new Map(all.map(([name, value]) => [reduced(name), String(value ?? "")]));
}

/** The settings that differ, and that no line names with both values. */
export function unnamedSettings(old, now, lines, version) {
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((name) => {
    const key = version && findKey(version, name)?.key;
    const [was, is] = [old, now].map((side) => {
      const text = side.get(name);
      const isUnset = text === undefined || (text === "" && key?.type !== "string");
      return key && isUnset ? String(key.default ?? "") : text;
    });
    const isSame =
      was === is ||
      (key &&
        key.type !== "string" &&
        (was.toLowerCase() === is.toLowerCase() || Number(was) === Number(is)));
    // Milvus takes a missing key for an empty one, and a new key that it does not read changes nothing.
    const isIdle = version && (key ? !old.has(name) && !isReadBy(version, key) : !was && !is);
    // The chart's start script removes the sections of the other queues.
    const isUnused = name.startsWith("pulsar") && old.get("messagequeue") === "kafka";
    if (isSame || isIdle || isUnused) return [];
    const isNamed = lines.some((line) => {
      if (
        !wordsOf(line).some(
          (word) =>
            reduced(word.replace(/^--/, "etcd_").replaceAll("-", "")) === name.replaceAll("-", ""),
        )
      )
        return false;
      const hasValues = line.includes(" -> ") && !/\(not shown\)|\$\{|<secret/.test(line);
      return (
        !hasValues ||
        [was, is].every((text) =>
          line.toLowerCase().includes((text ?? "").toLowerCase().split(",")[0]),
        )
      );
    });
    return isNamed ? [] : `${name}: ${was} -> ${is}`;
  });
}
