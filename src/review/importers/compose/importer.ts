/** Imports Compose files: settings that only services have, and which of their fields are left behind. */

import { stopSecondsOf } from "../../../../targets/compose/shared.ts";
import { formatDuration, parseDuration } from "../../../ir/quantity.ts";
import type { Component } from "../../../ir/schema.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { Importer } from "../../import/importer.ts";
import { block, type Maybe, quoted, statement, word } from "../../import/statement.ts";
import { ownNetwork, targetBlock } from "./block.ts";
import { entriesOf } from "./entries.ts";
import { handover } from "./handover.ts";
import { editInPlace } from "./in-place/edit.ts";
import { chooseFolder, needsOwnFolder, seenFromBelow } from "./in-place/layout.ts";
import { obstaclesToEdit } from "./in-place/obstacles.ts";
import { sharedPart, sharingOf } from "./in-place/shared.ts";
import { findIncluders } from "./in-place/ways.ts";
import { obstaclesIn, obstaclesOfFiles } from "./obstacles.ts";
import { workaround } from "./workaround.ts";

export const importer: Importer = {
  kind: "switch",
  obstacles: obstaclesOfFiles,
  workaround,
  statements: (draft, plain) => {
    draft.obstacles.push(...obstaclesIn(draft.view, plain));
    return [ownNetwork(draft), targetBlock(draft, plain)];
  },
  settings: ({ isCheck, view }, service, plain) =>
    isCheck
      ? []
      : [
          devices(service),
          logging(service),
          stopTimeout(service, plain),
          startOrder(service, view),
        ],
  entriesOf,
  forwarded,
  inPlace: {
    needsOwnFolder,
    chooseFolder,
    findIncluders,
    sharedPart,
    sharingOf,
    seenFromBelow,
    obstacles: obstaclesToEdit,
    edit: editInPlace,
  },
  handover,
};

/** Reads templates/haproxy.cfg.ejs back. */
function forwarded(
  { root }: View,
  { name }: Workload,
  port: number,
): { component: string; port: number } | undefined {
  const section = new RegExp(
    String.raw`bind :${port}\n.*?server-template \S+ \d+ (\S+?)(?:-replicas)?:(\d+)`,
    "s",
  );
  const [, component, target] = section.exec(textAt(root, "configs", name, "content") ?? "") ?? [];
  return component === undefined ? undefined : { component, port: Number(target) };
}

function devices({ node }: Workload): Maybe {
  const [device] = itemsAt(node, "deploy", "resources", "reservations", "devices");
  const ids = itemsAt(device, "device_ids").map(({ value }) => String(value));
  const isKnown = ids.length > 0 && !ids.join().includes("$");
  return isKnown && statement(`gpu devices ${ids.map(quoted).join(", ")}`, device?.at);
}

function logging({ node }: Workload): Maybe {
  const settings = Object.entries({ "max-size": "100m", "max-file": "3" }).map(([name, usual]) => {
    const text = textAt(node, "logging", "options", name) ?? usual;
    return text !== usual && statement(`${name} ${word(text)}`, get(node, "logging")?.keyAt);
  });
  return block("logging", settings);
}

function stopTimeout({ node }: Workload, plain: Component): Maybe {
  const written = get(node, "stop_grace_period");
  const seconds = Math.ceil(parseDuration(textAt(written) ?? "") ?? 0);
  const isOwn = seconds > 0 && seconds !== stopSecondsOf(plain);
  return isOwn && statement(`stop-timeout ${formatDuration(seconds)}`, written?.at);
}

/** `after` means "once ready". A plain `depends_on` waits for less, and as `after` it could hang. */
function startOrder({ product, component, waitsFor = [] }: Workload, { workloads }: View): Maybe {
  const waits = waitsFor.filter(({ until }) => until === "healthy" && product === "milvus");
  const roles = waits
    .flatMap(({ workload }) => workloads.find(({ name }) => name === workload) ?? [])
    .filter((role) => role.product === "milvus" && role.component !== component)
    .map((role) => role.component);
  return roles.length > 0 && statement(`after ${[...new Set(roles)].join(", ")}`, waits[0]?.at);
}
