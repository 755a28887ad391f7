/** What `check --fix-yaml` and `--diff` print. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { printable } from "../../base/diagnostics/render/cells.ts";
import { hideSecrets } from "../../base/diagnostics/secrets/hide.ts";
import { type Host, UsageError } from "../../base/host/host.ts";
import { counted, listed } from "../../base/text/lists.ts";
import { patchForGit } from "../../base/text/unified-diff.ts";
import type { FixedYaml, Restart } from "../../review/fix/fix.ts";
import type { LeftImage } from "../../review/fix/left-images.ts";
import { byteOrderMarkOf, isInside, topOf } from "../../review/repository/files/sources.ts";
import type { FileWrite } from "../write.ts";

/** Returns a line for each fix and each reason against one, file by file. Then come restarts and withdrawn images. */
export function renderFixReport(
  host: Host,
  { applied, skipped, files, restarts }: FixedYaml,
  leftImages: readonly LeftImage[],
  isDryRun: boolean,
): string {
  const verb = isDryRun ? "would fix" : "fixed";
  const entries: readonly (readonly [Diagnostic, string])[] = [
    ...applied.flatMap(({ finding, fix: { title, warning } }) => [
      [finding, `  ${verb} ${finding.code}: ${title}`] as const,
      ...(warning ? [[finding, `    warning: ${warning}`] as const] : []),
    ]),
    ...skipped.map(
      ({ finding, reason }) =>
        [
          finding,
          `  skipped ${finding.code}: ${hideSecrets(reason, [finding.primary.source])}`,
        ] as const,
    ),
  ];
  const byFile = Map.groupBy(entries, ([{ primary }]) => primary.source.name);

  const lines = [
    ...[...byFile].flatMap(([name, own]) => [`${name}:`, ...own.map(([, line]) => line)]),
    applied.length === 0
      ? `${verb} nothing in YAML files`
      : `${verb} ${counted(applied.length, "problem")} in ${counted(files.length, "YAML file")}`,
    ...restarts.map(describeRestart),
    ...(leftImages.length > 0
      ? [
          `${counted(leftImages.length, "withdrawn image was", "withdrawn images were")} not replaced:`,
        ]
      : []),
    ...[...Map.groupBy(leftImages, ({ chart }) => chart)].flatMap(([chart, images]) =>
      chart && images.length > 2 ? describeChart(chart, images) : images.map(describeLeftImage),
    ),
  ];
  return lines.map((line) => `${printable(line, !host.utf8)}\n`).join("");
}

/** A copied chart has the images of all its options, and most of them never run. */
function describeChart(chart: string, images: readonly LeftImage[]): string {
  const names = new Set(images.map(({ image }) => image));
  return `  ${chart}: ${images.length} in this chart, though your values may not use them: ${[...names].join(", ")}`;
}

function describeLeftImage({ image, at: { source, start }, reason }: LeftImage): string {
  const line = source.text.slice(0, start).split(/\r\n?|\n/).length;
  return `  ${source.name}:${line}: ${image}: ${hideSecrets(reason, [source])}`;
}

function describeRestart({ deployment, replaced, dependents, isOutage }: Restart): string {
  if (replaced.length === 0) return `deploying ${deployment} won't restart anything`;

  const further = dependents.length > 0 ? `; Compose may also recreate ${listed(dependents)}` : "";
  return `deploying ${deployment} will restart ${listed(replaced)}${isOutage ? " and cause an outage" : ""}${further}`;
}

/** Returns a patch for `git apply` in the current folder. A file elsewhere is named from the top of its repository. */
export function renderPatch(host: Host, writes: readonly FileWrite[]): string {
  const { paths } = host;
  const here = host.realPath(host.cwd) ?? host.cwd;

  const patches = writes.map(({ path, before = "", after = "" }) => {
    const top = isInside(host, path, here) ? here : topOf(host, paths.dirname(path), undefined);
    const name = paths.relative(top, path).replaceAll("\\", "/");

    const encoding = byteOrderMarkOf(host, path);
    if (encoding?.startsWith("utf-16"))
      throw new UsageError(
        `${name} is encoded as UTF-16, and Git can't apply a patch to such a file`,
        "Save the file as UTF-8, or leave out --diff to fix it in place.",
      );
    const mark = encoding ? "\ufeff" : "";
    return patchForGit(mark + before, mark + after, name);
  });
  return patches.join("");
}
