/** Changes that interrupt Milvus. */
import { roleNames } from "../../catalog/products.ts";
import { compareVersions, lineName } from "../../catalog/version.ts";
import type { IrPath } from "../../model/origins.ts";
import { isKubernetes } from "../../model/queries.ts";
import { type Comparison, type ComponentChange, namesOf } from "../comparison.ts";
import { defineChange, type Found } from "../kind.ts";
import { causesOf, settingsOf } from "./causes.ts";

/** Whether all containers of a component are stopped at the same time. */
export function isInterrupted({ before, replaced, isOptional }: ComponentChange): boolean {
  if (isOptional || replaced.length < before.length || replaced.length === 0) return false;
  return replaced.some(({ isRolling }) => !isRolling);
}

export function describe({ name, replaced, what }: ComponentChange): Found {
  const more = what.length > 4 ? ` and ${what.length - 3} more` : "";
  const shown = more === "" ? what : what.slice(0, 3);
  return {
    object: namesOf(replaced),
    message: what.length === 0 ? "replaced" : `${shown.join(", ")}${more} changed`,
    causes: causesOf(name, what),
  };
}

const replacedTogether = defineChange({
  code: "replaced-together",
  rank: "outage",
  summary: "all containers of a component are replaced at the same time",
  why: "Requests fail or return partial results until the new containers are ready.",
  source: "measured: test/live/README.md; docker/compose pkg/compose/hash.go @5.3.1",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; standalone { memory 8Gi } >",
  },
  find: ({ components }) =>
    components
      .filter((one) => one.after.length > 0)
      .filter(isInterrupted)
      .map(describe),
});

const removedComponent = defineChange({
  code: "removed-component",
  rank: "outage",
  summary: "a running component is no longer in the files",
  why: "Milvus may not answer while other components take over. The old component runs until you remove it.",
  help: "Remove it in the same step.",
  source:
    "docs.docker.com/reference/cli/docker/compose/up (--remove-orphans); kubectl apply --prune",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "distributed < milvus 2.6.27 >",
  },
  find: (comparison) => removed(comparison, { isOptional: false }),
});

/** Finds components that are missing from the new files. `isOptional` selects optional or required components. */
export function removed(
  { components, after }: Comparison,
  { isOptional }: Pick<ComponentChange, "isOptional">,
): readonly Found[] {
  const gone = components.filter((one) => one.after.length === 0 && one.isOptional === isOptional);
  return gone.map(({ name, before }) => ({
    object: namesOf(before),
    message: "no longer part of the deployment",
    help: removalOf(after.emitted.target, after.place, namesOf(before)),
    causes: isOptional ? [] : [["components", name], ["mode"]],
  }));
}

/** Returns help on how to delete a component that is no longer in the files. */
function removalOf(target: string, place: string, names: string): string {
  if (!isKubernetes(target))
    return "To remove the old component, add `--remove-orphans` to `docker compose up`.";
  if (target !== "k8s") return "Nothing to do: it is removed with the update.";
  const objects = names.split(", ").map((name) => name.toLowerCase().replace(" ", "/"));
  return `Run \`kubectl --namespace ${place} delete ${objects.join(" ")}\`.`;
}

const movedAddress = defineChange({
  code: "moved-address",
  rank: "outage",
  summary: "clients must connect to another address or port",
  why: "Clients that use the old address cannot connect any more.",
  help: "Change the clients at the same time.",
  source: "measured: test/live/README.md",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; expose client 19531 >",
  },
  find: ({ before, after, isElsewhere }) =>
    isElsewhere
      ? []
      : before.addresses
          .filter((address) => !after.addresses.includes(address))
          .map((address) => ({
            object: address,
            message: "no longer published",
            causes: [["publications", ""]],
          })),
});

const changedLogin = defineChange({
  code: "changed-login",
  rank: "outage",
  summary: "clients need a login that they did not need before, or no longer need one",
  why: "With authorization on, clients must log in; with it off, anyone has full access.",
  help: "Update the clients first. Then change the `root` password: it dates from the first start (default `Milvus`).",
  source: "measured: test/live/README.md; milvus.io/docs/authenticate.md",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; authorization on >",
  },
  find: (comparison) => switched(comparison, "logins", /authorizationenabled/i, ["authorization"]),
});

const changedEncryption = defineChange({
  code: "changed-encryption",
  rank: "outage",
  summary: "clients must connect with TLS, or without it",
  why: "Clients with the old TLS settings cannot connect.",
  help: "Change the clients at the same time.",
  source: "milvus.io/docs/tls.md",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; tls server { certificate secret "milvus-tls" } >',
  },
  find: (comparison) => switched(comparison, "TLS for clients", /tlsmode/i, ["tls"]),
});

function switched(
  { before, after, isElsewhere }: Comparison,
  object: string,
  setting: RegExp,
  cause: IrPath,
): readonly Found[] {
  const [old, now] = [before, after].map((view) => settingsOf(view, setting));
  if (isElsewhere || old === now) return [];
  const isOff = (value = "") => ["", "false", "0"].includes(value);
  const message = isOff(now) ? "no longer required" : isOff(old) ? "now required" : "changed";
  return [{ object, message, causes: [cause] }];
}

const otherMilvusLine = defineChange({
  code: "other-milvus-line",
  rank: "outage",
  summary: "Milvus is upgraded or downgraded to another minor version",
  why: "Some upgrades need intermediate steps, and most cannot be undone without a backup.",
  help: "Run `milvusc upgrade FILE --to X.Y.Z` for the steps.",
  source: "milvus-io/web-content, upgrade_milvus_cluster-*.md of 2.3 to 3.0",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.5.27; storage rocksmq >",
    after: "standalone < milvus 2.6.27; storage rocksmq >",
  },
  find({ before, after, isElsewhere }) {
    const [old, now] = [before.emitted.milvusVersion, after.emitted.milvusVersion];
    if (isElsewhere || old === "" || lineName(old) === lineName(now)) return [];
    const isOlder = compareVersions(now, old) < 0;
    return [
      {
        object: "milvus",
        message: `${old} becomes ${now}`,
        help: `Write \`milvus ${old}\` again, and run \`milvusc upgrade FILE --to ${now}\` for the steps.`,
        ...(isOlder
          ? {
              why: "An older Milvus may not read what the newer one has written.",
              help: "Restore a backup from before the upgrade.",
            }
          : {}),
        causes: [["milvusVersion"]],
      },
    ];
  },
});

const movedSegments = defineChange({
  code: "moved-segments",
  rank: "outage",
  summary: "the number of query nodes changes",
  why:
    "Milvus moves loaded segments between query nodes. Meanwhile, searches can fail or miss rows for " +
    "a minute.",
  source: "measured: test/live/README.md",
  example: {
    target: "compose",
    before: "distributed < milvus 2.6.27; querynode x2 >",
    after: "distributed < milvus 2.6.27; querynode x3 >",
  },
  find: (comparison) =>
    scaled(comparison).filter(({ object }) => object.toLowerCase().includes("querynode")),
});

/** Finds Milvus roles whose replica count changes. Member counts of stores are compared in data.ts. */
export function scaled({ components }: Comparison): readonly Found[] {
  return components
    .filter(({ name }) => roleNames.includes(name))
    .flatMap(({ name, before, after }) => {
      const [old, now] = [before[0], after[0]];
      if (old === undefined || now === undefined || old.count === now.count) return [];
      const causes = [["components", name, "count"]] as const;
      return [{ object: now.name, message: `from ${old.count} to ${now.count} replicas`, causes }];
    });
}

export const outages = [
  replacedTogether,
  removedComponent,
  movedAddress,
  changedLogin,
  changedEncryption,
  otherMilvusLine,
  movedSegments,
];
