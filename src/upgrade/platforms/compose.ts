/** Upgrade commands for Compose. All data is copied to one volume, where a `complete` folder marks a finished copy. */
import {
  type Commands,
  composeWord,
  mountSource,
  mountsOf,
  requireVariables,
  toolImage,
} from "../../changes/shell.ts";
import type { View } from "../../changes/view.ts";
import type { Platform } from "./platform.ts";

const up = "docker compose up -d --wait --remove-orphans";

export const compose: Platform = {
  name: "Docker Compose",
  needs: "as much free disk space as the volumes use: `docker system df -v` shows it",
  copying: "Copying takes as long as the disk needs for all data.",
  // A start took 42 to 95 seconds with Milvus 2.3.5 and 500 rows.
  starting: "one or two minutes",
  stop: (running) => [...requireVariables(running), "docker compose stop"],
  copy: (running, copy) =>
    inContainer(
      running,
      [...dataMounts(running, ":ro"), `${copyName(running, copy)}:/copy`],
      [
        '[ ! -d /copy/complete ] || { echo "There is an earlier copy. The last step deletes it."; exit 1; }',
        // Check for files, because Docker silently creates an empty volume if the name is wrong.
        'find /data -type f | grep -q . || { echo "The volumes are empty. Check the name of the project."; exit 1; }',
        "rm -rf /copy/partial; cp -a /data /copy/partial; sync; mv /copy/partial /copy/complete",
      ],
    ),
  resume: () => ["docker compose start"],
  start: (_, after, first) => [
    ...servicesOf(after, first).map((service) => `docker compose up -d ${service}`),
    up,
  ],
  look: () => ["docker compose ps"],
  restore: (running, copy) => {
    const mount = `${copyName(running, copy)}:/copy:ro`;
    return [
      ...requireVariables(running),
      ...inContainer(
        running,
        [mount],
        [
          '[ -d /copy/complete ] || { echo "There is no complete copy. Nothing was changed."; exit 1; }',
        ],
      ),
      "docker compose down --remove-orphans",
      ...inContainer(
        running,
        [...dataMounts(running, ""), mount],
        ["cd /copy/complete; find /data -mindepth 2 -delete; cp -a . /data/"],
      ),
    ];
  },
  forget: (running, copy) => [
    ...requireVariables(running),
    `docker volume rm ${copyName(running, copy)}`,
  ],
};

function copyName({ place }: View, copy: string): string {
  return composeWord(`${place}-${copy}`);
}

function servicesOf({ workloads }: View, roles: readonly string[]): readonly string[] {
  return workloads.filter(({ component }) => roles.includes(component)).map(({ name }) => name);
}

/** Mounts each volume at a folder in /data. */
function dataMounts(view: View, mode: string): readonly string[] {
  return mountsOf(view).map(({ service, path, volume }, index, all) => {
    const suffix = all[index - 1]?.service === service ? path.replaceAll("/", "-") : "";
    return `${mountSource(volume, view)}:/data/${service}${suffix}${mode}`;
  });
}

/** Runs a script in a container, stopping at the first failure. */
function inContainer(view: View, mounts: readonly string[], script: Commands): Commands {
  return [
    "docker run --rm --user 0 --network none --entrypoint sh \\",
    ...mounts.map((mount) => `  -v ${mount} \\`),
    `  ${toolImage(view)} -ec '`,
    ...script.map((line, index) => `  ${line}${index === script.length - 1 ? "'" : ""}`),
  ];
}
