/** Names and order decide nothing: `check`, `diff` and `import` treat a hand-written file and its twin alike. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import { check, diff, importDeployment } from "../../../src/index.ts";

const root = join(import.meta.dirname, "../../../fixtures/hand-written");
const mainFiles = ["compose.yaml", "manifests.yaml", "values.yaml", "milvus.yaml"];
const isMap = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** Reverses the objects, and the keys of each map. */
function reversed(documents) {
  const within = (value) =>
    isMap(value)
      ? Object.fromEntries(
          Object.entries(value)
            .map(([key, one]) => [key, within(one)])
            .reverse(),
        )
      : value;
  return documents.map(within).reverse();
}

/** Gives services and objects the names of `names`, also where they are referred to. */
function renamed(documents, names) {
  const named = (name) => names.get(name) ?? name;
  const isReference =
    /(?:metadata|configMap|Ref)\.name$|(?:serviceName|claimName|secretName|depends_on|_ADDRESS|_HOST)$/;
  const within = (value, path) => {
    if (Array.isArray(value)) return value.map((one) => within(one, path));
    const hasNames = /^\.services$|depends_on$/.test(path);
    if (isMap(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, one]) => [
          hasNames ? named(key) : key,
          within(one, `${path}.${key}`),
        ]),
      );
    if (typeof value !== "string" || path.endsWith(".image")) return value;
    if (isReference.test(path) && names.has(value)) return named(value);
    return value.replace(/(?<=\/\/)[\w-]+|(?<![\w./-])[\w-]+(?=:\d)|(?<=address: )[\w-]+/g, named);
  };
  return documents.map((one) => within(one, ""));
}

const servicesOf = (documents) => documents.flatMap((one) => Object.values(one.services ?? {}));

/** Each edit of one service or workload. */
function editsOf(documents) {
  const targets = (all) => [...servicesOf(all), ...all.filter((one) => one.spec?.template)];
  const edited = (index, edit) => {
    const copy = structuredClone(documents);
    edit(targets(copy)[index]);
    return copy;
  };
  const scale = (one) => Object.assign(one.spec ?? one, { [one.spec ? "replicas" : "scale"]: 3 });
  const replace = (one) => Object.assign(one.spec?.template.spec ?? one, { hostname: "other" });
  return targets(documents).flatMap((_, index) => [edited(index, scale), edited(index, replace)]);
}

const fixtures = Object.fromEntries(
  readdirSync(root)
    .filter((name) => name !== "README.md")
    .map((fixture) => [
      fixture,
      Object.fromEntries(
        readdirSync(join(root, fixture))
          .filter((name) => name !== "expected")
          .map((name) => [name, readFileSync(join(root, fixture, name), "utf8")]),
      ),
    ]),
);

/** The distributed fixture with a second service of a role. */
function withSecond(role, edit) {
  const [file] = parseAllDocuments(fixtures.distributed["compose.yaml"]).map((one) => one.toJS());
  file.services[role].environment.LOG_LEVEL = "warn";
  file.services.second = structuredClone(file.services[role]);
  edit(file.services.second);
  return { "compose.yaml": stringify(file) };
}

const uneven = {
  "two proxies": withSecond("proxy", (one) => {
    one.ports = ["19531:19530"];
    Object.assign(one.environment, { LOG_LEVEL: "error", GOGC: "50" });
  }),
  "two query nodes": withSecond("querynode", (one) =>
    Object.assign(one, { mem_limit: "64m", image: "milvusdb/milvus:v2.3.5" }),
  ),
};

const cases = Object.entries({ ...fixtures, ...uneven });

describe.each(cases)("%s", (fixture, texts) => {
  const name = mainFiles.find((one) => one in texts);
  const parsed = (file) => parseAllDocuments(texts[file], { merge: true }).map((one) => one.toJS());
  const documents = parsed(name);
  const own = documents.flatMap((one) =>
    name === "manifests.yaml" ? one.metadata.name : Object.keys(one.services ?? {}),
  );
  // Kubernetes makes variables of the names of Services, which is what that fixture is about.
  const free = fixture === "manifests-service-link" ? [] : [...new Set(own)];
  const names = new Map(free.map((one, index) => [one, `box${"zyxwvutsrqponm"[index]}`]));
  const twin = (all) => reversed(renamed(all, names));

  const print = (all) =>
    all.map((one) => stringify(one, { aliasDuplicateObjects: false })).join("---\n");
  function input(change, all = documents) {
    const override = "compose.override.yaml";
    const files = {
      ...texts,
      ...(override in texts && { [override]: print(change(parsed(override))) }),
    };
    return { sources: [{ name, text: print(change(all)) }], files };
  }
  const expectAlike = async (outcome) =>
    expect(await outcome(twin)).toEqual(await outcome((all) => all));

  test("check", () =>
    expectAlike(async (change) => {
      const { sources, files } = input(change);
      const found = await check(sources, { files, environment: "production" });
      return found.map(({ severity, code, harm }) => `${severity} ${code} ${harm}`).sort();
    }));

  const edits = editsOf(documents);
  test.skipIf(edits.length === 0)("diff", () =>
    expectAlike(async (change) => {
      const ranks = [];
      for (const edit of edits) {
        const { differences } = await diff(input(change).sources, input(change, edit).sources);
        ranks.push(differences[0].changes.map(({ rank, code }) => `${rank} ${code}`).sort());
      }
      return ranks;
    }),
  );

  test.skipIf(name === "manifests.yaml")("import", () =>
    expectAlike(async (change) => {
      const { sources, files } = input(change);
      const place = name === "compose.yaml" ? { project: "shop" } : { namespace: "shop" };
      const release = name === "values.yaml" && { release: "search", chart: "5.0.19" };
      const { program } = await importDeployment(sources, { files, ...place, ...release });
      // The old names stay.
      const statements = program
        ?.replace(/\b(?:alias|service-name|container-name) .*/g, "")
        .split(/[\n;{}]/);
      return statements
        ?.map((one) => one.trim())
        .filter(Boolean)
        .sort();
    }),
  );
});
