/** Recognizes that a user has followed the advice to copy data out of a container that has no volume. */
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import type { Container, Observations } from "../../cluster/observations/observations.ts";

/** Where the advice puts the copy of a folder of a container. */
export function copyFolderOf({ name }: Container, path: string): string {
  return `./saved-${name}-${path.split("/").at(-1)}`;
}

/**
 * Gives each stopped container the mounts of the copies that the files name, and that were made after it stopped. So
 * its data counts as kept, and `up` is all that is left to do.
 */
export function withCopies(
  seen: Observations,
  file: View | undefined,
): { readonly seen: Observations; readonly copied: readonly string[] } {
  const absolute = (path: string): string => absolutePath(path, seen.files?.folder ?? "");
  const copied: string[] = [];
  const containers = seen.containers?.map((container) => {
    const { service, state, endedAt = Infinity, mounts } = container;
    if (state !== "exited") return container;
    const written = file?.workloads.find(({ name }) => name === service)?.mounts ?? [];
    const copies = written.flatMap(({ kind, path, source }) => {
      const copy = absolute(copyFolderOf(container, path));
      if (kind !== "folder" || absolute(currentText(source)) !== copy) return [];
      // The container uses the copy already.
      if (mounts.some((mount) => mount.path === path && mount.kind !== "none")) return [];
      const { filledSince = 0 } = seen.machine?.folders?.find((one) => one.path === copy) ?? {};
      return filledSince >= Math.floor(endedAt) ? { path, kind, source: copy } : [];
    });
    if (copies.length > 0) copied.push(service);
    const others = mounts.filter((mount) => !copies.some(({ path }) => path === mount.path));
    return { ...container, mounts: [...others, ...copies] };
  });
  return { seen: { ...seen, containers }, copied };
}
