/** `target compose { … }` for an imported file: project, data, networks and host names. */

import { isReservedLabel } from "../../../../targets/compose/names.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { isCheckFile } from "../../../view/cluster/data-check.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Network, View, Workload } from "../../../view/view.ts";
import type { Draft } from "../../import/draft.ts";
import { type Maybe, quoted, statement, word } from "../../import/statement.ts";
import { clientRole, fixedSetting, nameReference } from "../../import/statements/values.ts";
import { dataPath, dataStatement, volumeOptions } from "./data.ts";
import { nameArgument, nameStatements, servicesOf } from "./names.ts";
import { profileStatements } from "./profiles.ts";

export function targetBlock(draft: Draft, plain: Deployment): Maybe {
  const { view } = draft;
  const carried = plain.components.flatMap((component) => servicesOf(view, component));
  const restart = carried.find(({ product }) => product === "milvus")?.restart;
  const project = view.place.project && nameArgument(draft, view.place.project, word);
  return statement("target compose", undefined, [
    project !== undefined && statement(`project ${project}`, view.place.project?.at),
    ...(draft.sharing ? profileStatements(view, plain) : []),
    ...plain.components.map((component) => dataStatement(draft, component, plain)),
    ...plain.components.map((component) => dataPath(draft, component)),
    ...(draft.sharing ? volumeOptions(draft, plain) : []),
    !draft.isCheck && checkScript(carried),
    !draft.isCheck && selinux(carried),
    ...(draft.isCheck
      ? []
      : [...networks(draft, carried), ...nameStatements(draft, plain), ...labels(view, plain)]),
    !draft.isCheck &&
      restart?.at &&
      restart.text !== "unless-stopped" &&
      fixedSetting(draft, "restart", restart),
  ]);
}

/** A file that milvusc has written with a mounted script keeps that, because the other form restarts Milvus. */
function checkScript(services: readonly Workload[]): Maybe {
  const words = services.flatMap(({ node }) => itemsAt(node, "command"));
  return statement(
    `data-check-script ${words.some(({ value }) => isCheckFile(value)) ? "file" : "extends"}`,
  );
}

/** One setting labels all folders. It is `private` if a folder has `Z`, because a file with it also has `z`. */
function selinux(services: readonly Workload[]): Maybe {
  const labelled = services.flatMap(({ mounts }) => mounts.filter(({ label }) => label));
  const first = labelled.find(({ label }) => label === "Z") ?? labelled[0];
  return first && statement(`selinux ${first.label === "Z" ? "private" : "shared"}`, first.at);
}

/**
 * Returns a network in place of our `backend` and `frontend`, if the file needs these keys. Our `backend` is internal,
 * which would cut off an application on it. An application that Milvus was apart from must not reach the stores.
 */
export function ownNetwork({ view, isCheck }: Draft): Maybe {
  if (isCheck) return undefined;

  const members = [statement("members all")];
  const networks = view.workloads.flatMap((service) => service.networks);
  if (
    networks.some(
      ({ key, isInternal, isExternal }) => key === "backend" && !isInternal && !isExternal,
    )
  )
    return statement("network backend", undefined, members);

  const isTaken = view.neighbours
    .flatMap((service) => service.networks)
    .filter(({ key }) => key === "backend" || key === "frontend")
    .some(({ key }) => !networks.some((network) => network.key === key));
  return isTaken && statement("network milvus-backend", undefined, members);
}

function networks(draft: Draft, services: readonly Workload[]): Maybe[] {
  const { root, place, neighbours } = draft.view;
  const dialsOut = draft.view.stores.some(({ placement }) => placement === "external");
  const uses = services.flatMap((service) =>
    service.networks.map((network) => ({ service, network })),
  );
  return [...Map.groupBy(uses, ({ network }) => network.key)].map(([key, users]) => {
    const network = users[0]?.network as Network;
    const node = get(root, "networks", key);

    if (key === "host" && node === undefined) return undefined;
    const hasUsualName = network.name.text === `${place.project?.text}_${key}`;
    const isShared = neighbours.some((one) => one.networks.some((other) => other.key === key));
    // Every program has a private network for the stores, and `frontend` for what is published.
    if (hasUsualName && !isShared && (network.isInternal || key === "frontend")) return undefined;
    // The other roles register one address with their peers, so they join only to reach a store.
    const dialled = users.filter(
      ({ service }) =>
        dialsOut || service.product !== "milvus" || service.component === clientRole(draft.view),
    );
    const names = new Set(dialled.map(({ service }) => service.component));
    if (names.size === 0) return undefined;
    // A role other than the proxy can only join together with all others.
    const roles = services.flatMap((one) => (one.product === "milvus" ? one.component : []));
    if (roles.some((role) => names.has(role) && role !== clientRole(draft.view)))
      for (const role of roles) names.add(role);
    const members = statement(
      `members ${dialled.length === services.length ? "all" : [...names].join(", ")}`,
    );
    const isCreated = !network.isExternal && isPlainNetwork(node);
    // A written name stays the same in each checkout, also if it begins with this project.
    const followsProject = hasUsualName && !(draft.sharing && get(node, "name"));
    const symbol = isCreated ? nameReference(draft, network.name) : undefined;
    const name =
      isCreated && followsProject ? undefined : (symbol ?? nameArgument(draft, network.name));
    if (!isCreated) return name !== undefined && statement(`join ${name}`, node?.keyAt, [members]);
    return statement(`network ${word(key)}`, node?.keyAt, [
      name !== undefined && statement(`name ${name}`),
      textAt(node, "driver") === "bridge" && statement("driver bridge"),
      members,
    ]);
  });
}

/** Whether a program can define the network alike. Any other is joined, or Compose would recreate it. */
function isPlainNetwork(node: YamlNode | undefined): boolean {
  return entriesAt(node).every(
    ([name, { value }]) => name === "name" || !value || (name === "driver" && value === "bridge"),
  );
}

/** The labels that all services of a component share. One with an environment variable is left to the report. */
function labels(view: View, { components }: Deployment): Maybe[] {
  return components.flatMap((component) => {
    const services = servicesOf(view, component);
    return entriesAt(services[0]?.node, "labels").map(([key, node]) => {
      const text = textAt(node) ?? "";
      const isShared = services.every((one) => (textAt(one.node, "labels", key) ?? "") === text);
      const isLiteral = !/[$\p{Cc}]/u.test(text.replaceAll("$$", ""));
      if (!isShared || !isLiteral || isReservedLabel(key)) return undefined;
      const value = quoted(text.replaceAll("$$", "$"));
      return statement(`label ${component.name} ${quoted(key)} ${value}`, node.at);
    });
  });
}
