/** What the compiler guarantees for its own deployments and the rules rely on, checked for one from a file. */

import { targetBlocks } from "../../../grammar/blocks.ts";
import { type Entries, own } from "../../../grammar/entry.ts";
import { nameInGroup } from "../../catalog/milvus/groups.ts";
import { productOf, roleNames } from "../../catalog/products.ts";
import { findLine, isNewerSeries } from "../../catalog/version.ts";
import { blockedByCycle } from "../../compiler/passes/order/stages.ts";
import { accessRole, componentsByName, isMilvus, templateParts } from "../../ir/queries.ts";
import type { Deployment, TargetSetting } from "../../ir/schema.ts";

export type JsonPath = readonly PropertyKey[];

export interface Problem {
  readonly path: JsonPath;
  readonly problem: string;
}

/** Records the problem unless `holds` is truthy. */
type Require = (holds: unknown, problem: string, ...path: JsonPath) => void;

export function inconsistencies(deployment: Deployment): Problem[] {
  const problems: Problem[] = [];
  const need: Require = (holds, problem, ...path) => {
    if (!holds) problems.push({ path, problem });
  };
  for (const check of [checkParts, checkReferences, checkStartOrder, checkTargets])
    check(deployment, need);
  return problems;
}

function checkParts(deployment: Deployment, need: Require): void {
  const { milvusVersion: version, components, dependencies, externals } = deployment;
  const isAllowed = deployment.allowances.some(({ code }) => code === "invalid-version");
  const isKnown =
    /^\d+\.\d+\.\d+$/.test(version) && findLine(version) && (isAllowed || !isNewerSeries(version));
  need(isKnown, `unsupported Milvus version "${version}"`, "milvusVersion");
  const roles = [
    accessRole(deployment),
    ...(deployment.mode === "distributed" ? ["querynode", "datanode"] : []),
  ];
  for (const role of roles)
    need(
      components.some((one) => isMilvus(one) && one.name === nameInGroup(role, one.resourceGroup)),
      `${role} is missing`,
      "components",
    );
  for (const [index, one] of components.entries()) {
    const at = ["components", index];
    need(
      componentsByName(deployment).get(one.name) === one,
      `"${one.name}" is used twice`,
      ...at,
      "name",
    );
    need(one.endpoints.length > 0 || one.schedule, "must not be empty", ...at, "endpoints");
    if (isMilvus(one))
      need(roleNames.includes(one.role), `unknown role "${one.role}"`, ...at, "role");
    else need(productOf(one.product), `unknown product "${one.product}"`, ...at, "product");
  }
  for (const kind of ["metadata", "objects", "queue"]) {
    const count = dependencies.filter((one) => one.kind === kind).length;
    need(count === 1, `expected one of kind "${kind}", found ${count}`, "dependencies");
  }
  for (const [index, { product, placement }] of dependencies.entries()) {
    const isThere = {
      inside: true,
      deployed: components.some((one) => one.product === product),
      external: externals.some(({ name }) => name === product),
    }[placement];
    need(
      productOf(product) && isThere,
      `no ${placement} product "${product}"`,
      "dependencies",
      index,
      "product",
    );
  }
}

function checkReferences(deployment: Deployment, need: Require): void {
  const { jobs, externals, secrets } = deployment;
  const byName = componentsByName(deployment);
  const component = (name: string, ...path: JsonPath): void =>
    need(byName.has(name), `no component "${name}"`, ...path);
  const started = (name: string, ...path: JsonPath): void => {
    if (!jobs.some((job) => job.name === name)) component(name, ...path);
  };
  const endpoint = (owner: string, name: string | undefined, ...path: JsonPath): void => {
    const isThere = byName.get(owner)?.endpoints.some((one) => one.name === name) ?? true;
    need(isThere, `${owner} has no endpoint "${name ?? ""}"`, ...path, "endpoint");
  };
  for (const list of ["components", "jobs"] as const)
    for (const [index, one] of deployment[list].entries())
      for (const part of [
        one,
        ...templateParts(one),
        ...("secretFiles" in one ? one.secretFiles : []),
      ]) {
        if ("component" in part) component(part.component, list, index);
        if (!("secret" in part)) continue;
        const keys = secrets.find(({ name }) => name === part.secret)?.keys;
        need(
          keys?.some(({ key }) => key === part.key),
          `no secret "${part.secret}" with the key "${part.key}"`,
          list,
          index,
        );
      }
  for (const [index, one] of deployment.connections.entries()) {
    started(one.from, "connections", index, "from");
    if (externals.some(({ name }) => name === one.to)) continue;
    component(one.to, "connections", index, "to");
    endpoint(one.to, one.endpoint, "connections", index);
  }
  for (const [index, one] of deployment.publications.entries()) {
    component(one.component, "publications", index, "component");
    endpoint(one.component, one.endpoint, "publications", index);
  }
  for (const [index, { members }] of deployment.networks.entries())
    for (const [at, name] of members.entries()) component(name, "networks", index, "members", at);
  for (const [index, one] of deployment.startDependencies.entries())
    for (const end of ["component", "for"] as const)
      started(one[end], "startDependencies", index, end);
}

function checkStartOrder(deployment: Deployment, need: Require): void {
  const blocked = blockedByCycle(deployment);
  need(
    blocked.length === 0,
    `${blocked.join(", ")} can't start because of a dependency cycle`,
    "startDependencies",
  );
}

function checkTargets({ targets }: Deployment, need: Require): void {
  const visit = (settings: readonly TargetSetting[], known: Entries, path: JsonPath): void => {
    for (const [index, one] of settings.entries()) {
      const entry = own(known, one.name);
      need(entry, `unknown setting "${one.name}"`, ...path, index, "name");
      if (entry) visit(one.settings, entry.settings ?? {}, [...path, index, "settings"]);
    }
  };
  for (const [name, settings] of Object.entries(targets)) {
    const block = own(targetBlocks as Entries, name);
    need(block, `unknown target "${name}"`, "targets", name);
    if (block) visit(settings, block.settings ?? {}, ["targets", name]);
  }
}
