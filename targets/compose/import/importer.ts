/** Imports Compose files: settings that only services have, and which of their fields are left behind. */

import type { Note } from "../../../src/import/draft.ts";
import type { Importer } from "../../../src/import/importer.ts";
import { block, type Maybe, quoted, statement, word } from "../../../src/import/statement.ts";
import { isSame } from "../../../src/read/fields.ts";
import { entriesAt, get, itemsAt, placeOf, textAt } from "../../../src/read/node.ts";
import { resolvedOf } from "../../../src/read/value.ts";
import type { View, Workload } from "../../../src/read/view.ts";
import { openBackend, targetBlock } from "./block.ts";
import { handover } from "./handover.ts";
import { obstaclesIn } from "./obstacles.ts";

export const importer: Importer = {
  passwordsIn: "variables",
  missing: ({ place }) =>
    resolvedOf(place.project) === undefined
      ? [{ what: "the project is not known: pass --project NAME, as `docker compose ls` shows it" }]
      : [],
  statements: (draft, plain) => {
    draft.obstacles.push(...obstaclesIn(draft.view, plain));
    return [openBackend(draft), targetBlock(draft, plain)];
  },
  settings: ({ isCheck }, service) => (isCheck ? [] : [devices(service), logging(service)]),
  lost: (before, after) => before.workloads.flatMap((service) => lost(service, after)),
  forwarded,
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

/** Fields that the program says in its own way, or that other parts of the report cover. */
const translated = new Set(
  (
    "image command environment env_file volumes configs ports expose networks container_name hostname restart " +
    "depends_on healthcheck deploy logging mem_limit mem_reservation cpus scale security_opt"
  ).split(" "),
);

/** Options that say where a process listens or keeps its data. */
const wiring =
  /-urls$|^(?:name|data-dir|initial-.*|(?:console-)?address|c|no-functions-worker|no-stream-storage)$/;

function lost(service: Workload, after: View): Note[] {
  const { name, node, component } = service;
  const successors = after.workloads.filter((one) => one.component === component);
  const [next] = successors;
  if (next === undefined || service.product === undefined) return [];
  const paths = [
    ...entriesAt(node).flatMap(([key]) => (translated.has(key) || /^x-/.test(key) ? [] : [[key]])),
    ...["placement", "labels"].map((key) => ["deploy", key]),
    ["logging", "driver"],
    ...(devices(service) ? [] : [["deploy", "resources", "reservations", "devices"]]),
    ...entriesAt(node, "networks").map(([key]) => ["networks", key, "ipv4_address"]),
  ];
  const fields = paths.flatMap((path) => {
    const old = get(node, ...path);
    if (old === undefined || isSame(old.value, get(next.node, ...path)?.value)) return [];
    return { what: `${path.join(".")} of ${name}`, span: placeOf(old) };
  });
  const sources = successors.flatMap(({ mounts }) =>
    mounts.map(({ source }) => resolvedOf(source) ?? source.text),
  );
  const mounts = service.mounts
    .filter(({ source }) => !sources.includes(resolvedOf(source) ?? source.text))
    .filter(({ path }) => !/^\/milvus\/configs\/(?:milvus|user)\.yaml$/.test(path))
    .map(({ path, at }) => ({ what: `the mount ${path} of ${name}`, span: at }));
  const options = service.command.flatMap(({ text, at }) => {
    const option = /^--?([a-z][\w-]*)/.exec(text)?.[1];
    const isKept = successors.some(({ command }) => command.some((one) => one.text === text));
    if (option === undefined || wiring.test(option) || isKept) return [];
    return {
      what: `the option --${option} of ${name}`,
      span: at,
      mayMoveData: /dir$|config|metadata/.test(option),
    };
  });
  const modes = itemsAt(node, "volumes")
    .filter((one) => /[:,][zZU](?:,\w+)*$/.test(textAt(one) ?? "") || get(one, "bind", "selinux"))
    .map(({ at }) => ({
      what: "the mode of this mount: with SELinux, label the folder with `chcon -R -t container_file_t -l s0`",
      span: at,
    }));
  return [...fields, ...modes, ...mounts, ...options];
}
