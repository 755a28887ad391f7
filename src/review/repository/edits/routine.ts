/** Recognizes the routine updates of images and charts, such as a patch release, which leave the data where it is. */
import { seriesOfChart } from "../../../catalog/charts/index.ts";
import { canFollow } from "../../../catalog/stores/store-releases.ts";

/**
 * Drops an image's registry, and the `v` and the digest of its version: `quay.io/coreos/etcd:v3.5.5` becomes
 * `coreos/etcd:3.5.5`. A store's owner stays, because each owner's image has its own folder for data.
 */
function plainImage(text: string): string {
  const parts = text
    .replace(/(?<=\d\.\d+\.\d+[\w.-]*|RELEASE\.[\w.-]+)@sha256:\w+$/, "")
    .split("/");
  const owned = /^milvus(?::|$)/.test(parts.at(-1) ?? "") ? parts.slice(-1) : parts.slice(-2);
  return owned.join("/").replace(/(?<=^|:)v(?=\d)/, "");
}

/** Whether Argo CD follows another branch or commit. For a chart, the same field has a version or a range. */
function isOtherBranch(key: string, ...revisions: readonly string[]): boolean {
  const isVersion = (revision: string): boolean =>
    /^[\s<>=~^v]*(?:\d+(?:\.|$)|[*x]$)/.test(revision);
  return /(?:^|\.)targetRevision$/.test(key) && !revisions.some(isVersion);
}

/**
 * Whether an image or a chart only comes from another registry or gets a later patch release, or MinIO a later release
 * that reads the same disks. Another branch for Argo CD is routine too.
 */
export function isRoutineUpdate(path: readonly string[], written: string, edited: string): boolean {
  const key = path.join(".");
  if (isOtherBranch(key, written, edited)) return true;

  const isImage =
    /(?:^|\.)(?:images?|tag|newTag|newName|from)$|image(?:[_.]?tag|(?:\.all)?\.repository)$/i.test(
      key,
    );
  const isChart = /(?:chart\.spec|^dependencies|^helm_release\.[\w-]+)\.version$/.test(key);
  if (!isImage && !isChart) return false;
  const [from, to] = [plainImage(written), plainImage(edited)];
  if (from === to) return true;
  if (isChart && seriesOfChart(from) !== seriesOfChart(to)) return false;
  const [old, now] = [from, to].map((text) =>
    /^(.*\d+\.\d+\.)(\d+)(\D*)$/.exec(text.slice(0, 300)),
  );
  if (old && now) return old[1] === now[1] && old[3] === now[3] && Number(now[2]) > Number(old[2]);
  const [[oldImage, oldDate], [newImage, newDate]] = [from.split("RELEASE."), to.split("RELEASE.")];
  if (oldImage !== newImage || !oldDate || !newDate || newDate < oldDate) return false;
  const [before, after] = [`minio:RELEASE.${oldDate}`, `minio:RELEASE.${newDate}`];
  return canFollow({ product: "minio", members: 1, from: before, to: after });
}
