import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { publicationPath, type Resolved } from "../../../ir/origins.ts";
import {
  compareDockerHosts,
  dockerHostKeys,
  dockerHostNames,
  isDockerConflictCertain,
} from "../../../ir/placement.ts";
import { isFixedPort } from "../../../ir/queries.ts";
import type { Publication } from "../../../ir/schema.ts";
import { addStatements, writeWithin } from "../fixes.ts";
import { isForCompose } from "../queries.ts";
import { defineWorkspaceRule, message, type RuleReport } from "../rule.ts";

interface Published {
  readonly one: Resolved;
  readonly publication: Publication;
}

const messages = {
  twice: message`host port ${"port"} is published twice`,
  clusters: message`two clusters publish port ${"port"} ${"host"}`,
  perhaps: message`clusters "${"first"}" and "${"second"}" both publish port ${"port"}, so they can't run on the same
    host`,
};

export const duplicateHostPort = defineWorkspaceRule({
  code: "duplicate-host-port",
  severity: "error",
  summary: "a host port is published twice",
  why: 'The second container will fail to start with "port is already allocated".',
  background:
    "If two Compose clusters publish the same port, that's an error if they have the same `host` or `context`. " +
    "Otherwise it's a note, and only if their cluster files are in the same folder.",
  help: "Publish one of them on another port.",
  source: "milvus-io/milvus#29469",
  messages: {
    ...messages,
    inFile: message`services "${"one"}" and "${"other"}" both publish host port ${"port"}`,
  },
  examples: {
    wrong: "attu; expose attu 127.0.0.1:19530",
    right: "attu; expose attu 127.0.0.1:3000",
  },
  check({ resolved, targetsOf, report }) {
    const byHost = new Map<string, Published[]>();
    // Emit one note per pair of clusters, and one per port, however many clusters publish it.
    const perhaps = new Set<string>();
    for (const [index, one] of resolved.entries()) {
      // On Kubernetes, each Service has its own address.
      if (!isForCompose(targetsOf(one.deployment))) continue;
      checkVariables(one, report);

      const isPlaced = dockerHostNames(one.deployment).length > 0;
      const hosts = dockerHostKeys(one.deployment, machineOf(one) ?? `\n${index}`);
      for (const publication of one.deployment.publications.filter(({ port }) => port !== 0)) {
        const keys = hosts.map((host) => `${host}\n${publication.port}`);
        const clashes = keys
          .flatMap((key) => byHost.get(key) ?? [])
          .filter((other) => addressesOverlap(other.publication, publication));
        const certain =
          clashes.find((other) => other.one === one) ??
          clashes.find((other) => isPlaced && isCertain(other, { one, publication }));
        const clash =
          certain ??
          clashes.find(
            (other) => compareDockerHosts(other.one.deployment, one.deployment) !== "apart",
          );
        const pair = `${clash?.one.deployment.name} ${one.deployment.name}`;
        const port = keys.join();
        const isGuess = certain === undefined;
        if (clash !== undefined && !(isGuess && (perhaps.has(pair) || perhaps.has(port)))) {
          reportClash(inOrder(clash, { one, publication }), report);
          if (isGuess) perhaps.add(pair).add(port);
        }
        // After the port's one note, a folder of many programs need not compare each pair.
        const isSettled = !isPlaced && perhaps.has(port);
        for (const key of keys) {
          const earlier = (byHost.get(key) ?? []).filter(
            (other) => !isSettled || other.one === one,
          );
          byHost.set(key, [...earlier, { one, publication }]);
        }
      }
    }
  },
  yaml: { via: "yaml-rules" },
});

/** Each cluster has its own `.env`, which may give a variable another port than its default. */
function isCertain(first: Published, second: Published): boolean {
  return (
    [first, second].every(({ publication }) => isFixedPort(publication)) &&
    isDockerConflictCertain("duplicate-host-port", first.one.deployment, second.one.deployment)
  );
}

/** Two ports from one variable are the same as soon as the variable is set. */
function checkVariables(cluster: Resolved, report: RuleReport<typeof messages>): void {
  const withVariable = cluster.deployment.publications.filter(({ variable }) => variable);
  for (const [index, publication] of withVariable.entries()) {
    const earlier = withVariable
      .slice(0, index)
      .filter((other) => other.port !== publication.port || other.port === 0)
      .find(
        (other) => other.variable === publication.variable && addressesOverlap(other, publication),
      );
    if (earlier === undefined) continue;

    report("twice", {
      at: publicationPath(publication),
      in: cluster,
      params: { port: `$${publication.variable}` },
      see: [{ at: publicationPath(earlier), in: cluster, message: "also published here" }],
      help: "Use a different variable for each port.",
    });
  }
}

function reportClash(
  [first, second]: readonly [Published, Published],
  report: RuleReport<typeof messages>,
): void {
  const { name } = second.one.deployment;
  const [host = ""] = dockerHostNames(second.one.deployment);
  const { port } = second.publication;
  const message = isWritten(first) ? "first published here" : "published here by default";
  const place = {
    at: publicationPath(second.publication),
    in: second.one,
    params: { port, host, first: first.one.deployment.name, second: name },
    label: isWritten(second) ? "also published here" : "published here by default",
    see: [{ at: publicationPath(first.publication), in: first.one, message }],
    fixes: onAnotherPort(second),
  };
  const [one, other] = [first, second].map((side) =>
    side.one.origins.placeOf(publicationPath(side.publication)),
  );
  const isInherited =
    isWritten(second) && one?.source === other?.source && one?.start === other?.start;
  const edit = isInherited
    ? `Because of \`extends\`, both clusters have this statement. Give "${name}" its own \`expose\` with another port.`
    : "Publish one of them on another port.";
  const help =
    `${edit} If the clusters run on different machines, tell milvusc so ` +
    'instead: give each cluster a `host "NAME"` line with its own NAME.';
  if (first.one === second.one) report("twice", place);
  // No fix: one note stands for all clusters on this port, and they may run on different machines.
  else if (!isCertain(first, second))
    report("perhaps", { ...place, severity: "note", help, fixes: [] });
  else report("clusters", place);
}

/**
 * Identifies the machine of a cluster without `host`. Clusters in the same folder may share a machine,
 * whether they have one file or one each, so this returns the folder.
 */
function machineOf({ origins }: Resolved): string | undefined {
  // An invalid `expose` is already reported, and may be meant to change the port.
  const isKnown = origins.get(["publications"]) === undefined;
  return isKnown
    ? `\n${origins.placeOf([]).source.name.replace(/^\.[\\/]|[^\\/]*$/g, "")}`
    : undefined;
}

/** Without an address, Docker binds both IPv4 and IPv6. `0.0.0.0` and `[::]` each stand for only one of them. */
function addressesOverlap({ address: a }: Publication, { address: b }: Publication): boolean {
  if (a === undefined || b === undefined || a === b) return true;

  const isSameFamily = a.includes(":") === b.includes(":");
  return isSameFamily && [a, b].some((address) => /^(?:0\.0\.0\.0|\[[0:]+\])$/.test(address));
}

/** Sorts two publications by source position, if they are in the same file. */
function inOrder(a: Published, b: Published): readonly [Published, Published] {
  const [left, right] = [a, b].map(({ one, publication }) =>
    one.origins.placeOf(publicationPath(publication)),
  );
  if (left === undefined || right === undefined || left.source !== right.source) return [a, b];
  return left.start <= right.start ? [a, b] : [b, a];
}

/** Whether the port is published by an explicit `expose` rather than by default. */
function isWritten({ one, publication }: Published): boolean {
  return one.origins.get(publicationPath(publication))?.kind === "written";
}

/** Suggests the next higher port that this cluster does not publish yet. */
function onAnotherPort({ one: { deployment, origins }, publication }: Published): readonly Fix[] {
  const origin = origins.get(publicationPath(publication));
  const taken = new Set(deployment.publications.map(({ port }) => port));
  let next = publication.port + 1;
  while (taken.has(next)) next += 1;
  if (next > 65535 || origin === undefined) return [];
  const [port, other] = [String(publication.port), String(next)];
  const title = `publish on port ${other}`;
  if (origin.kind === "written") return writeWithin(title, port, other)(origin.span);
  // The client port is published by default: there is no `expose` to change.
  return addStatements(`expose client ${publication.address}:${other}`)(origins.placeOf([]));
}
