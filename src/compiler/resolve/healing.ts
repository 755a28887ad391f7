/** `heal on`: each member of the object store runs heal.sh, and is ready once that script says so. */

import { checkWithCurlOrClient } from "../../catalog/components/minio.ts";
import { isLikeMinio } from "../../catalog/products.ts";
import currentScript from "../../catalog/stores/heal.sh?raw";
import frozenScript from "../../catalog/stores/heal-0.15.sh?raw";
import { findHealObstacle } from "../../catalog/stores/heal-obstacles.ts";
import { healEntrypoint, healFiles, healVariables } from "../../catalog/stores/healing.ts";
import { objectPort } from "../../catalog/stores/object-stores.ts";
import { host, text, variable } from "../../catalog/variables.ts";
import type { Component, Health } from "../../ir/schema.ts";
import { type Body, hasWord } from "../bind/bound.ts";
import type { DeployContext } from "./context.ts";

/** Returns the component with its script. A single member misses no write, so it stays as it is. */
export function withHealing(
  { record }: DeployContext,
  component: Component,
  settings: Body | undefined,
): Component {
  const { name, product, count, variables, health } = component;
  if (!isLikeMinio(product)) return component;

  const setting = settings?.get("heal");
  if (setting !== undefined || count > 1)
    record.writtenOr(
      ["components", name, "heals"],
      setting?.words,
      "the default for this store (see `milvusc explain drain`)",
    );
  const isOn = setting === undefined ? healsByDefault(component) : hasWord(setting, "on");
  if (!isOn || count === 1) return component;

  // Another script would restart the members, which loses rows of Woodpecker's log. So never edit the frozen one.
  const script = holdsWoodpeckerLog(health) ? frozenScript : currentScript;
  const added = [
    variable(healVariables.service, text(host(name))),
    variable(healVariables.script, script.replaceAll("\r\n", "\n")),
  ].filter((ours) => variables.every((written) => written.name !== ours.name));
  if (added.some((ours) => ours.name === healVariables.script))
    record.writtenOr(
      ["components", name, "variables", healVariables.script],
      setting?.words,
      "each replica heals the objects that it missed",
    );
  return {
    ...component,
    heals: true,
    entrypoint: [...healEntrypoint],
    variables: [...variables, ...added],
    health: withHealedReadiness(health),
  };
}

/** A store with Woodpecker's log has no default, because adding the script restarts it. `missing-store-choice` asks. */
function healsByDefault(store: Component): boolean {
  return !holdsWoodpeckerLog(store.health) && findHealObstacle(store, {}, []) === undefined;
}

/** The catalog gives all other stores with several members a readiness check of their own. */
function holdsWoodpeckerLog({ otherReady }: Health): boolean {
  return otherReady === undefined;
}

/** A probe's output becomes an event of its pod, so `kubectl describe` and `apply` can show why a member waits. */
function withHealedReadiness(health: Health): Health {
  const { ready, status } = healFiles;
  const line = `test -e ${ready} || { cat ${status}; exit 1; }; ${checkWithCurlOrClient.line}`;
  return {
    ...health,
    // A store with Woodpecker's log keeps the liveness probe that never restarts a slow member.
    alive: holdsWoodpeckerLog(health) ? { kind: "tcp", port: objectPort } : health.alive,
    otherReady: { kind: "shell", line },
  };
}
