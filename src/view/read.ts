/** Reads YAML files in any target's format. */

import { diagnosticOf } from "../base/diagnostics/define.ts";
import { createCollector, type Result } from "../base/diagnostics/diagnostic.ts";
import { type SourceFile, textOfSpan } from "../base/text/source.ts";
import { readCodes } from "./diagnostics.ts";
import { readContext, type YamlFile } from "./node.ts";
import type { Value } from "./value.ts";
import type { Format, Given, Reader, View } from "./view.ts";
import { loadYaml } from "./yaml.ts";

/** Reads the files of one deployment. With neither a view nor a diagnostic, no target knows their format. */
export async function readView(
  sources: readonly SourceFile[],
  entries: readonly Format[],
  given: Given = {},
): Promise<Result<View | undefined>> {
  const log = createCollector();
  const files = sources.flatMap((source) => log.take(loadYaml(source)) ?? []);
  const entry = files.length < sources.length ? undefined : await formatOf(files, entries, given);
  if (entry === undefined) return { value: undefined, diagnostics: log.diagnostics };
  return readFiles(await entry.reader(), files, given);
}

export async function formatOf<Entry extends Format>(
  files: readonly YamlFile[],
  entries: readonly Entry[],
  given: Given = {},
): Promise<Entry | undefined> {
  for (const entry of entries) if ((await entry.reader()).recognizes(files, given)) return entry;
  return undefined;
}

const marks = /\$\{[^{}]*\}|\{\{[^{}]*\}\}/;

/** A template can be valid YAML. It shows in values that can never hold such marks: images, addresses and names. */
export function listUnfilledValues(view: View | undefined): readonly Value[] {
  const { workloads = [], stores = [], place = {} } = view?.mode ? view : {};
  const values = [
    ...workloads.flatMap(({ image, mounts }) => [
      image,
      ...mounts.flatMap((one) => [one.size, one.storageClass]),
    ]),
    ...stores.flatMap(({ addresses, names }) => [...addresses, names.bucket]),
    place.namespace,
    place.release,
  ];
  return values.flatMap((value) =>
    value?.kind === "known" && value.at !== undefined && marks.test(value.text) ? value : [],
  );
}

/** Reads the files with this reader. A template is an error, unless `Given.keepsPlaceholders` is set. */
export function readFiles(
  reader: Reader,
  files: readonly YamlFile[],
  given: Given,
): Result<View | undefined> {
  const result = reader.read(files, given);
  const [value] = given.keepsPlaceholders ? [] : listUnfilledValues(result.value);
  if (value?.at !== undefined) {
    // The text of an address is in lower case.
    const [mark = ""] = marks.exec(textOfSpan(value.at)) ?? marks.exec(value.text) ?? [];
    const found = diagnosticOf("unfilled-template", readCodes["unfilled-template"], "found", {
      at: value.at,
      params: { mark },
    });
    return { value: undefined, diagnostics: [found] };
  }

  const context = readContext(files);
  return context && result.value ? { ...result, value: { ...result.value, context } } : result;
}
