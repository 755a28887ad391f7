/**
 * On Kubernetes, SeaweedFS keeps its data in a subfolder of its PVC. `sync on` needs `chattr`, which only a folder's
 * owner may run, and the top folder of a PVC belongs to root. The subfolder doesn't depend on `sync`, so changing that
 * setting never moves data.
 */

export const seaweedFolder = {
  subPath: "seaweedfs",
  initContainer: "prepare-data-folder",
} as const;

/**
 * Returns the script that creates the subfolder, and moves into it what an older release, a restore or a data migration
 * has put at the top. It can be interrupted, because each rename is atomic and SeaweedFS only starts after the last.
 */
export function printFolderPreparation(volume: string): string {
  const { subPath } = seaweedFolder;
  return `set -e
cd ${volume}
mkdir -p ${subPath}
for entry in * .[!.]*; do
  case $entry in ${subPath} | lost+found | .snapshot | .zfs) continue ;; esac
  [ -e "$entry" ] || continue
  # Leave other people's folders. SeaweedFS must never start without filerldb2, which has the names of its objects.
  [ ! -d "$entry" ] || [ -w "$entry" ] || [ "$entry" = filerldb2 ] || continue
  if [ -e "${subPath}/$entry" ]; then
    echo "The PVC has $entry and ${subPath}/$entry, so it has two sets of data. Remove the one you don't need."
    exit 1
  fi
  mv -- "$entry" ${subPath}/
done
sync -f .`;
}
