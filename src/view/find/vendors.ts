/** Tells values for another vendor's chart from ours, if they have our keys and no YAML file names their chart. */

import { type Load, type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { isOtherPublisher } from "../kubernetes/publishers.ts";
import { get, type YamlFile } from "../node.ts";
import { leadsTo } from "./charts.ts";

/** Returns the words that show that the values are for another vendor's chart. */
export function otherVendorAt(
  files: readonly YamlFile[],
  load: Load | undefined,
): Span | undefined {
  return files
    .map((file) => suseRegistryAt(file) ?? otherRepositoryAt(file.source, load))
    .find(Boolean);
}

/** SUSE's chart is a fork with other subcharts. Its images need a login, so its values name the registry or Secret. */
function suseRegistryAt({ documents: [top] }: YamlFile): Span | undefined {
  return ["imagePullSecrets", "imageRegistry"]
    .flatMap((key) => get(top, "global", key) ?? [])
    .find(({ value }) => /application-collection|apps\.rancher\.io/.test(JSON.stringify(value)))
    ?.at;
}

/** A folder cannot be listed from here, so these are the usual names, beside the values or one folder above them. */
const terraformFiles = ["main.tf", "helm.tf", "milvus.tf"].flatMap((name) => [name, `../${name}`]);

/** Returns the `repository` of Terraform's `helm_release`, if all releases with these values use another vendor's. */
function otherRepositoryAt(values: SourceFile, load: Load | undefined): Span | undefined {
  const repositories = terraformFiles.flatMap((name) => {
    const file = load?.(name, values);
    if (!file || !("name" in file)) return [];

    return [...file.text.matchAll(/^resource "helm_release" .*?^\}/gms)]
      .filter(([block]) => pathsIn(block).some((path) => leadsTo(path, file, values)))
      .map(({ 0: block, index }) => {
        const [, before = "", url = ""] = /^(.*?\n\s*repository *= *")([^"]*)/s.exec(block) ?? [];
        const start = index + before.length;
        return { url, at: spanOf(file, start, start + url.length) };
      });
  });
  return repositories.every(({ url }) => isOtherPublisher(url, ""))
    ? repositories[0]?.at
    : undefined;
}

function pathsIn(block: string): readonly string[] {
  return [...block.matchAll(/file\(\s*"(?:\$\{path\.\w+\}\/)?([^"]+)/g)].flatMap(
    ([, path]) => path ?? [],
  );
}
