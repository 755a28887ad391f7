/** Init containers: they wait for dependencies. */
import { nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import type { Component, Endpoint, Job, StartDependency } from "../../src/ir/schema.ts";
import type { Layout } from "../shared/kubernetes/layout.ts";
import { container } from "../shared/kubernetes/pod.ts";
import { renderTexts } from "../shared/kubernetes/text.ts";
import type { NamedFolder } from "../shared/kubernetes/volumes.ts";
import { listAwaitedNames, waitForNames } from "./after.ts";
import { ownerOf, partRenderer } from "./names.ts";

/**
 * Waits until each Service accepts a TCP connection (via Bash's /dev/tcp), which means that it has a ready pod.
 * It has no `${…}`, which Flux would replace.
 */
const waitForPorts = `for at in "$@"; do
  until timeout 3 bash -c 'exec 3<>"/dev/tcp/$0"' "$(echo "$at" | tr : /)" 2>/dev/null; do
    echo "waiting for $at"
    sleep 2
  done
done`;

const waitForTask = `until timeout 60 "$@"; do
  echo "waiting for $0"
  sleep 3
done`;

/** What init containers share with the main container. */
interface Frame {
  readonly resources: Yaml;
  /** Writable folders of the pod. */
  readonly folders: readonly NamedFolder[];
}

export function waitContainers(
  waiting: Component | Job,
  layout: Layout,
  frame: Frame,
): readonly Yaml[] {
  const { components, jobs, startDependencies } = layout.deployment;
  const own = startDependencies.filter(({ component }) => component === waiting.name);
  const addresses = own.flatMap((wait) =>
    waitedEndpoints(wait, waiting, layout).map(({ port }) => `${wait.for}:${port}`),
  );
  const image = [ownerOf(waiting, layout), ...components].find(({ shell }) => shell !== undefined);
  const polling = (name: string, script: string, args: readonly string[]): readonly Yaml[] =>
    args.length === 0 || image?.shell === undefined
      ? []
      : [
          container(image, frame.resources, {
            name,
            command: [image.shell, "-c", script, name],
            args,
          }),
        ];
  const forJobs = own.flatMap((wait) => jobs.filter(({ name }) => name === wait.for));
  return [
    ...polling("wait", waitForPorts, addresses),
    ...forJobs.flatMap((job) => waitForJob(job, layout, frame)),
    ...polling("wait-after", waitForNames, listAwaitedNames(waiting.name, layout)),
  ];
}

/** The endpoint to poll for a derived wait. Empty if the waiting pod is not allowed to connect to it. */
export function waitedEndpoints(
  wait: StartDependency,
  waiting: Component | Job,
  layout: Layout,
): readonly Endpoint[] {
  const target = layout.componentByName.get(wait.for);
  if (target === undefined || wait.until !== "ready" || wait.isWritten) return [];
  const from = ownerOf(waiting, layout).name;
  return layout.connections
    .filter((one) => one.from === from && one.to === target.name)
    .flatMap((one) => target.endpoints.filter(({ name }) => name === one.endpoint))
    .filter(({ protocol }) => protocol === "tcp")
    .slice(0, 1);
}

/** An init container that polls the job's `done` command. Pods have no API access to read the Job's status. */
function waitForJob(job: Job, layout: Layout, { resources, folders }: Frame): readonly Yaml[] {
  const owner = ownerOf(job, layout);
  if (owner.shell === undefined) return [];
  const { environment, render } = renderTexts(job.variables, partRenderer(layout), job.done);
  const writable = owner.confinement.writable?.map(({ path }) => path) ?? [];
  const mounts = folders.filter(({ path }) => writable.includes(path));
  return [
    noted(
      container(owner, resources, {
        name: `wait-for-${job.name}`.slice(0, 63),
        command: [owner.shell, "-c", waitForTask, job.name],
        args: job.done.map(render),
        env: nonEmpty(environment),
        volumeMounts: nonEmpty(mounts.map(({ name, path }) => ({ name, mountPath: path }))),
      }),
      { before: `Waits for Job "${job.name}" to finish.` },
    ),
  ];
}
