/** The words for replicas, CPU, memory and disks. */

import { roleNames } from "../../../catalog/products.ts";
import { zeroReplicas } from "../../../compiler/bind/hints.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Answer } from "../advice.ts";
import { type Clause, isStore, shapes, type Topic } from "./topic.ts";

const resourceWords =
  "resources limits requests reservations reserve cpus cores vcpus memory mem ram mem_limit memoryLimit cpuLimit " +
  "mem_reservation memoryRequest cpuRequest";
const countWords =
  "replicas replicaCount scale count instances nodes min max minReplicas maxReplicas autoscale autoscaling hpa";
const diskWords =
  "disk diskSize volumes size capacity persistence persist persistent pvc data dataDir";

export const sizeTopics: readonly Topic[] = [
  { words: resourceWords, takes: resourceWords, answer: answerResources },
  { words: countWords, takes: `${countWords} →`, answer: answerCount },
  { words: `${diskWords} storage mount`, takes: `${diskWords} enabled →`, answer: answerDisk },
  {
    words: "path folder directory dir",
    answer: (clause) => (isStore(clause.component) ? answerDisk(clause) : undefined),
  },
  {
    words: "gpus",
    takes: "count",
    answer: ({ values, component, block, client }) => {
      if (isStore(component) || values.includes("devices")) return undefined;
      const [, count = 1] = /\bx?([1-9]\d?)\b/.exec(values.join(" ")) ?? [];
      const owner = component ? block : [client === "proxy" ? "querynode" : client];
      return { paths: [[...owner, `gpu ${count}`]], notes: [] };
    },
  },
  {
    words: "ha highAvailability standby",
    answer: ({ component }) => ({
      paths: component
        ? [writeCount(component, component === "minio" ? "4" : isStore(component) ? "3" : "2")]
        : [],
      notes: [
        "With `survive host`, `milvusc check` tells you what the cluster needs to survive a host failure. See " +
          "`milvusc explain high-availability`.",
      ],
    }),
  },
];

interface Amounts {
  request?: string;
  limit?: string;
  both?: string;
}

function answerResources({ word, values, block }: Clause): Answer | undefined {
  const amounts: Record<"cpu" | "memory", Amounts> = { cpu: {}, memory: {} };
  let side: keyof Amounts = "both";
  let isAboutCpu = true;

  for (const text of [word, ...values].flatMap((value) => value.split("/"))) {
    if (/limit/i.test(text)) side = "limit";
    if (/request|reserv/i.test(text)) side = "request";
    if (/cpu|core|mem|ram/i.test(text)) isAboutCpu = /cpu|core/i.test(text);
    if (!/^\.*\d/.test(text)) continue;

    // `500m` is half a core, but in Compose also 500 MiB.
    const isMemory = !isAboutCpu || /\d(?:[kgtKMGT]|m[ib])/.test(text);
    amounts[isMemory ? "memory" : "cpu"][text.includes("..") ? "both" : side] = isMemory
      ? inBinaryUnit(text)
      : text;
    isAboutCpu = true;
  }

  const paths = Object.entries(amounts).flatMap(
    ([name, { both, request = both, limit = both }]) => {
      if (request === undefined && limit === undefined) return [];
      return [[...block, `${name} ${request === limit ? limit : [request, limit].join("..")}`]];
    },
  );
  if (paths.length === 0) return undefined;
  return { paths, notes: side === "both" ? [] : [rangeNote] };
}

export const rangeNote =
  "The request and the limit go in one setting, written as `REQUEST..LIMIT`.";

/** Compose's `8G` is our `8Gi`. */
function inBinaryUnit(size: string): string {
  return size.replace(/(?<=\d)([kmgt])i?b?\b/gi, (_, unit: string) => `${unit.toUpperCase()}i`);
}

function answerCount({ word, values, block, client, ...clause }: Clause): Answer | undefined {
  const { component = "querynode" } = clause;
  const [least, most] = values.join(" ").match(/\d+/g) ?? [];
  const isRange = /^m|^auto|^hpa/.test(word);
  if (least === undefined || (isRange && most === undefined) || block[0]?.startsWith("group"))
    return undefined;

  if (Number(least) === 0) return { paths: [], notes: [zeroReplicas] };
  if (clause.component === undefined && client === "standalone")
    return { paths: [], notes: [oneStandalone] };
  if (!isStore(component) && !roleNames.includes(component))
    return { paths: [block], notes: ["This component always has one replica."] };
  return { paths: [writeCount(component, most ? `${least}..${most}` : least)], notes: [] };
}

const oneStandalone =
  "A standalone cluster runs one Milvus process. For more, change `standalone` to `distributed` after the " +
  "cluster's name, and give each role its count, as in `querynode x3`.";

function writeCount(component: string, count: string): readonly string[] {
  return [isStore(component) ? `storage ${component}(${count})` : `${component} x${count}`];
}

function answerDisk({ word, values, component, block, client }: Clause): Answer | undefined {
  const size = values.find((value) => shapes.size.test(value));
  const amount = size
    ? inBinaryUnit(size)
    : values.some((value) => shapes.off.test(value)) && "off";
  if (amount)
    return component
      ? { paths: [[...block, `disk ${amount}`]], notes: [] }
      : {
          paths: [["storage minio", `disk ${amount}`]],
          notes: ["Each data store and each role has its own `disk` setting."],
        };

  const [source, target] = values.flatMap((value) => (value.includes("/") ? value.split(":") : []));
  if (source === undefined) return undefined;
  if (/(?:milvus|user)\.ya?ml$/.test(source))
    return { paths: [[`config file ${quoted(source)}`]], notes: [] };

  const isMilvusData = target?.startsWith("/var/lib/milvus") === true;
  const standalone = isMilvusData && client === "standalone" ? client : undefined;
  const owner =
    component ?? standalone ?? /etcd|minio|pulsar|kafka/.exec(`${source} ${target}`)?.[0];
  if (target !== undefined && !isStore(owner) && !isMilvusData)
    return {
      paths: [[...block, `mount ${quoted(target)}`, `from ${quoted(source)}`]],
      notes: ["The mount is read-only."],
    };
  if (word === "mount" && !isStore(owner)) return undefined;

  if (owner === undefined && !source.includes("/"))
    return {
      paths: [],
      notes: [
        "Remove this setting. All data is kept in the data stores, each of which has its own volume.",
      ],
    };

  // A folder for Milvus alone would leave the rows in the volumes of its stores.
  const meansAllData = owner === undefined || (owner === "standalone" && !isMilvusData);
  return {
    paths: [["target compose", `data ${meansAllData ? "all" : owner} ${quoted(source)}`]],
    notes: ["If you don't set this, each data store uses its own Docker volume."],
  };
}
