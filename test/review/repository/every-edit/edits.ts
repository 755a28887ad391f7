/** All edits of one leaf or one file of a repository in fixtures/inputs/. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { isMap, isScalar, isSeq, parseAllDocuments } from "yaml";

export type Texts = Readonly<Record<string, string>>;

export interface Edit {
  /** Such as `change release.yaml spec.interval`. In a text, the line stands in place of the path. */
  readonly title: string;
  readonly files: Texts;
}

const top = join(import.meta.dirname, "../../../../fixtures/inputs");
export const repositories = readdirSync(top);

export function filesOf(repository: string): Texts {
  const folder = join(top, repository);
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    paths.sort().map((path) => [relative(folder, path), readFileSync(path, "utf8")]),
  );
}

export function editsOf(files: Texts): readonly Edit[] {
  return Object.entries(files).flatMap(([path, text]) => {
    const { [path]: _, ...others } = files;
    const isYaml = path.endsWith(".yaml") && !path.includes("templates/");
    const edits = (isYaml ? leafEdits(text) : lineEdits(text)).map(([action, where, edited]) => ({
      title: `${action} ${path} ${where}`,
      files: { ...files, [path]: edited },
    }));
    return [...edits, { title: `remove ${path}`, files: others }];
  });
}

type TextEdit = readonly [action: "change" | "delete" | "add", where: string, text: string];

/** Another value of the same type. A text keeps its form, so that a size stays a size and an image an image. */
function otherValue(value) {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return value + 2;
  const last = /\d+(?=\D{0,2}$)/;
  return last.test(value)
    ? value.replace(last, (digits) => Number(digits) + 1)
    : value.replace(/\w(?=\W*$)/, "$&x");
}

function lineEdits(text: string): readonly TextEdit[] {
  const lines = text.split("\n");
  return lines.flatMap((line, index): TextEdit[] => {
    if (!/\w/.test(line)) return [];
    const where = line.trim().replace(/\s+/g, " ");
    return [
      ["change", where, lines.with(index, otherValue(line)).join("\n")],
      ["delete", where, lines.toSpliced(index, 1).join("\n")],
    ];
  });
}

/** Each scalar is changed and deleted, and each map gets a key that no reader knows. */
function leafEdits(text: string): readonly TextEdit[] {
  return parseAllDocuments(text).flatMap((original, index, all) => {
    const edit = (action: TextEdit[0], where: string, apply: (document) => unknown): TextEdit => {
      const documents = parseAllDocuments(text);
      apply(documents[index]);
      const kind = all.length > 1 ? `${original.get("kind")}:` : "";
      return [
        action,
        kind + where,
        documents.map((one) => one.toString({ lineWidth: 0 })).join(""),
      ];
    };
    const within = (node, path: readonly unknown[]): TextEdit[] => {
      const where = path.join(".");
      if (isSeq(node)) return node.items.flatMap((item, place) => within(item, [...path, place]));
      if (isMap(node))
        return [
          ...node.items.flatMap(({ key, value }) => within(value, [...path, key.value])),
          edit("add", [...path, "novel"].join("."), (document) =>
            document.setIn([...path, "novel"], "x"),
          ),
        ];
      const value = isScalar(node) ? node.value : undefined;
      const changes = String(value).includes("\n")
        ? lineEdits(value).map(([action, line, edited]) =>
            edit(action, `${where} ${line}`, (document) => document.setIn(path, edited)),
          )
        : [edit("change", where, (document) => document.setIn(path, otherValue(value)))];
      return [...changes, edit("delete", where, (document) => document.deleteIn(path))];
    };
    return within(original.contents, []);
  });
}
