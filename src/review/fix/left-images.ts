/** Lists the withdrawn images that are left after the fixes, also in files that no rule reads. */

import { trackedBelow } from "../../base/host/git.ts";
import type { Host } from "../../base/host/host.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { findWithdrawal } from "../../catalog/stores/withdrawn-images.ts";
import { listWithdrawnImages, type PulledImage } from "../../view/images.ts";
import { Projects } from "../repository/files/projects.ts";
import { walk } from "../repository/files/walk.ts";
import type { FixedYaml } from "./fix.ts";
import { isSameSpan } from "./fixer.ts";

export interface LeftImage {
  readonly image: string;
  /** In the text after the fixes. */
  readonly at: Span;
  readonly reason: string;
  /** The folder of the chart that has the file, if no checked deployment runs the image. */
  readonly chart?: string | undefined;
}

/** `paths` are the files and folders of the command line. */
export async function listLeftImages(
  host: Host,
  paths: readonly string[],
  fixed: FixedYaml,
): Promise<readonly LeftImage[]> {
  const ofServices = fixed.views.flatMap((view) =>
    listWithdrawnImages(view).map((pulled) => ({ ...pulled, reason: findReason(fixed, pulled) })),
  );

  const isListed = ({ image, at }: LeftImage): boolean =>
    ofServices.some(
      (listed) => listed.at.source.name === at.source.name && listed.image.includes(image),
    );
  const inTexts = (await readFilesIn(host, paths, fixed))
    .flatMap(findInText)
    .filter((left) => !isListed(left))
    .map((left) => ({ ...left, chart: findOuterChart(host, left.at.source.name) }));

  return uniqueBy(
    [...ofServices, ...inTexts],
    ({ image, at }) => `${at.source.name} ${at.start} ${image}`,
  );
}

function findOuterChart(host: Host, path: string): string | undefined {
  const folder = host.paths.dirname(path);
  if (folder === path) return undefined;

  const isChart = host.kindOf(host.paths.join(folder, "Chart.yaml")) === "file";
  return findOuterChart(host, folder) ?? (isChart ? folder : undefined);
}

function findReason({ unfixed }: FixedYaml, { image, at, workload }: PulledImage): string {
  const alike = unfixed.filter(
    ({ finding }) => finding.code === "unavailable-image" && finding.params?.image === image,
  );
  const own = alike.find(({ finding }) => isSameSpan(finding.primary, at));
  if (own) return own.reason;

  // The members of a store share one finding.
  const ofStore = alike.find(({ finding }) => finding.component === workload.component);
  return ofStore?.reason ?? "an `allow` suppresses its finding, or its service wasn't checked";
}

function withAdvice(reason: string, image: string): string {
  const successor = /:[^$]+$|^[^:]+$/.test(image) && findWithdrawal(image)?.to(image, 1);
  return successor ? `${reason}; back up any data, and try ${successor}` : reason;
}

async function readFilesIn(
  host: Host,
  paths: readonly string[],
  { files: edited }: FixedYaml,
): Promise<readonly SourceFile[]> {
  const projects = new Projects(host);
  const names: string[] = [];
  for (const path of paths) {
    if (host.kindFollowingLinks(path) === "directory") {
      const listing = await walk(host, path, projects, (below) => trackedBelow(host, below));
      for (const { files, isLeftOut } of [...listing.folders, ...listing.templates])
        names.push(...files.filter((name) => !isLeftOut(name)));
    } else if (host.kindFollowingLinks(path) === "file" && !path.endsWith(".mvs")) {
      await projects.load(host.paths.dirname(path));
      if (!projects.isExcluded(path)) names.push(path);
    }
  }

  return names.flatMap((name) => {
    const reading = host.read(name);
    if (reading.kind !== "text") return [];

    const edit = edited.find(({ path }) => path === host.realPath(name));
    return { name, text: edit?.after ?? reading.text };
  });
}

/** `bitnami/kafka` is also the name of a chart, so only these lines count. */
const lineWithImage =
  /^[^#\n]*?(?:(?:image|IMAGE|repository)"? *[:=]|FROM |--from=|docker (?:run|pull) )[^#\n]*/gm;
const imageName = /(?<=[\s"'=]|:-)[\w./]+\/[\w-]+(?::[\w.${}:-]*\w)?/g;

function findInText(source: SourceFile): readonly LeftImage[] {
  return [...source.text.matchAll(lineWithImage)].flatMap(({ 0: line, index }) =>
    (line.match(imageName) ?? []).filter(findWithdrawal).map((image) => {
      const reason = "it isn't part of the Milvus deployments in your own YAML that were checked";
      const hasTagApart = line.includes("repository");
      return {
        image,
        at: spanOf(source, index, index + line.length),
        reason: hasTagApart ? reason : withAdvice(reason, image),
      };
    }),
  );
}
