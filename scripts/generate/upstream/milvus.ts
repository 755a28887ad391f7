/** Reads the patches of Milvus that are newer than the table of configuration keys. */
import { globSync, readFileSync } from "node:fs";
import { isDefaultImage } from "../../../src/catalog/images.ts";
import type { MilvusLine } from "../../../src/catalog/lines.ts";
import { isAtLeast, isNewerSeries, lineName, lines } from "../../../src/catalog/version.ts";
import { keyTableFile, printKeyTable, readKeyTable } from "../../key-table.mjs";
import { type KeysOfLine, updateKeys } from "../milvus/keys.ts";
import { reduced } from "../milvus/release.ts";
import type { Clone } from "./clone.ts";
import { mayLocateData, type Update } from "./review.ts";

type Keys = KeysOfLine["keys"];

export function updateMilvus(clone: Clone): Update {
  const releases = Map.groupBy(clone.listReleases(), lineName);
  const table = readKeyTable();
  const usedWords = listUsedWords();

  const reviews = lines.flatMap((line) => {
    const versions = releases.get(line.name) ?? [];
    const newest = versions.at(-1);
    if (newest === undefined || isAtLeast(line.keysKnownUpTo, newest)) return [];

    const known = table[line.name]?.keys;
    if (known === undefined) throw new Error(`add "${line.name}" to "sources" in ${keyTableFile}`);
    const updated = updateKeys(known, clone, versions);
    table[line.name] = updated;

    const used = Object.entries(updated.keys).filter(([name]) => usedWords.has(reduced(name)));
    return {
      defaults: listChangedDefaults(Object.fromEntries(used), line),
      places: listNewPlaces(updated.keys, line),
      images: listNewParts(clone, line.keysKnownUpTo, newest),
      step: `Read the notes of Milvus ${newest}, and raise \`newest\` and \`keysKnownUpTo\` to it.`,
    };
  });

  const newLines = [...releases.keys()].filter(isNewerSeries);
  return {
    files: { [keyTableFile]: printKeyTable(table) },
    review: {
      defaults: reviews.flatMap(({ defaults }) => defaults),
      places: reviews.flatMap(({ places }) => places),
      images: reviews.flatMap(({ images }) => images),
      steps: [
        ...reviews.map(({ step }) => step),
        ...newLines.map((name) => `Add the minor version ${name}, and run this command again.`),
      ],
    },
  };
}

/** Returns the words of our source that may be a key or its variable, so that no list of them has to be kept. */
function listUsedWords(): ReadonlySet<string> {
  const files = globSync("{src,targets}/**/*.{ts,sh}", { exclude: ["**/generated/**"] });
  const words = files.flatMap((file) => readFileSync(file, "utf8").match(/\w+(?:[._]\w+)+/g) ?? []);
  return new Set(words.map(reduced));
}

function listChangedDefaults(keys: Keys, { keysKnownUpTo }: MilvusLine): readonly string[] {
  return Object.entries(keys).flatMap(([name, { earlier = {}, default: now, until }]) => {
    const changes = Object.entries(earlier)
      .filter(([last]) => isAtLeast(last, keysKnownUpTo))
      .map(([last, old]) => `Milvus: ${name} was ${old} up to ${last}, and is now ${now}`);
    const isRemoved = until !== undefined && isAtLeast(until, keysKnownUpTo);
    return isRemoved ? [...changes, `Milvus: ${name} is only read up to ${until}`] : changes;
  });
}

function listNewPlaces(keys: Keys, { keysKnownUpTo }: MilvusLine): readonly string[] {
  return Object.entries(keys)
    .filter(([name, { type }]) => type.startsWith("string") && mayLocateData(name))
    .filter(([, { since }]) => since !== undefined && !isAtLeast(keysKnownUpTo, since))
    .map(([name, { since }]) => `Milvus ${since}: ${name}`);
}

/** These two libraries decide where the log is kept and how Milvus logs in, and change without a key of their own. */
const libraries = [
  { name: "Woodpecker", file: "pkg/go.mod", pattern: /(?<=zilliztech\/woodpecker )\S+/ },
  {
    name: "milvus-storage",
    file: "internal/core/thirdparty/milvus-storage/CMakeLists.txt",
    pattern: /(?<=set\( *milvus-storage_VERSION )\w+/,
  },
];

function listNewParts(clone: Clone, known: string, newest: string): readonly string[] {
  const compose = clone.read(newest, "deployments/docker/standalone/docker-compose.yml");
  const images = (compose.match(/(?<=^ +image: )\w\S+/gm) ?? [])
    .filter((image) => !image.includes("/milvus:") && !isDefaultImage(image))
    .map((image) => `Milvus ${newest} runs with ${image}`);

  const updated = libraries.flatMap(({ name, file, pattern }) => {
    const [old, now] = [known, newest].map((version) =>
      clone.listFiles(version, file).length > 0 ? pattern.exec(clone.read(version, file))?.[0] : "",
    );
    return old === now
      ? []
      : [`Milvus ${newest} has ${name} ${now}, and ${known} had ${old || "none"}`];
  });
  return [...images, ...updated];
}
