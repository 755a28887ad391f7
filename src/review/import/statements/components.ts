/** Settings of roles and products: image, sizes and variables, where they differ from the defaults. */

import { textOfSpan } from "../../../base/text/source.ts";
import {
  environmentName,
  findKey,
  isReadBy,
  keyOfVariable,
  variableFor,
} from "../../../catalog/configuration.ts";
import { milvusImage } from "../../../catalog/images.ts";
import { correctionOf } from "../../../catalog/milvus/corrections.ts";
import { readsIndexTypes } from "../../../catalog/milvus/gpu.ts";
import { credentialVariables, productNames } from "../../../catalog/products.ts";
import { findPublicCopy } from "../../../catalog/stores/withdrawn-images.ts";
import { formatBytes, formatCpu, parseBytes } from "../../../ir/quantity.ts";
import { isMilvus } from "../../../ir/queries.ts";
import { withRegistry } from "../../../ir/registry.ts";
import type { Component } from "../../../ir/schema.ts";
import { commandVariable, leadsToStartScript } from "../../../ir/start-script.ts";
import type { Value } from "../../../view/value.ts";
import { known, resolvedOf } from "../../../view/value.ts";
import { settingOf, type Variable, type View, type Workload } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { commandParts, etcdVariable } from "../options.ts";
import {
  block,
  type Maybe,
  optional,
  present,
  quoted,
  type Statement,
  statement,
  word,
} from "../statement.ts";
import { logMounts } from "./log-files.ts";
import { embeddedEtcdFile, keptSwitches } from "./own-wiring.ts";
import { argumentFor, isConfidential } from "./passwords.ts";
import { fixedText } from "./values.ts";

/** `plain` is the component as it would be without settings. */
export function componentSettings(draft: Draft, workload: Workload, plain: Component): Statement[] {
  const own = present(draft.importer?.settings?.(draft, workload, plain) ?? []);
  // Without `image`, Milvus, MinIO and Pulsar would get that of milvusc. The others keep that of the chart.
  const needsImage =
    isMilvus(plain) || (knowsDefaults(draft.view) && !["etcd", "kafka"].includes(plain.product));
  const etcdFile = plain.name === "standalone" ? embeddedEtcdFile(draft, workload) : undefined;
  return present([
    optional(image(draft, workload, plain), !needsImage),
    optional(range(draft, workload, "cpu")),
    optional(range(draft, workload, "memory")),
    isMilvus(plain) && !own.some(({ keyword }) => keyword === "gpu") && gpu(draft, workload),
    disk(draft, workload),
    optional(
      block("variables", [
        ...(plain.name === "standalone" && !draft.isAdoption ? ownFolders(draft, plain) : []),
        ...(isMilvus(plain) ? keptSwitches(draft) : []),
        etcdFile?.variable,
        ...ownVariables(draft, plain, workload),
      ]),
    ),
    etcdFile?.mount,
    ...own,
  ]);
}

/** The sizes of Prometheus, Grafana and Alertmanager, if their limits are not the defaults. */
export function monitorSettings(draft: Draft, plain: readonly Component[]): Statement[] {
  const blocks = ["prometheus", "grafana", "alertmanager"].map((name) => {
    const workload = draft.view.workloads.find(({ product }) => product === name);
    const usual = plain.find((one) => one.name === name)?.requirements.memory.limit;
    if (workload === undefined || usual === undefined) return undefined;
    const isOwn = Number(resolvedOf(workload.limits.memory)) !== usual;
    return block(name, [range(draft, workload, "cpu"), isOwn && range(draft, workload, "memory")]);
  });
  return present(blocks);
}

/** A store's image is always written: a later default may not read its data. */
function image(draft: Draft, workload: Workload, plain: Component): Maybe {
  const { image: value, component, name } = workload;
  const text = fixedText(draft, value, `the image of ${name}`, component);
  // An installer that chooses the image of Milvus takes that of the version.
  if (workload.isInstalled && text !== undefined && !/[:@]/.test(text)) return undefined;
  if (text === undefined || isDefaultImage(draft, workload, plain, text)) return undefined;
  if (draft.isAdoption && value?.at === undefined && !knowsDefaults(draft.view)) return undefined;
  // A finding about an installer's own image has no line to point at.
  if (draft.isCheck && value?.at === undefined) return undefined;

  // An adoption restarts nothing, but the switch of a Compose project replaces the container anyway.
  const copy = draft.isCheck || draft.isAdoption ? undefined : findPublicCopy(text);
  return statement(`image ${quoted(copy ?? text)}`, value?.at);
}

function isDefaultImage(
  draft: Draft,
  workload: Workload,
  { role }: Component,
  text: string,
): boolean {
  const { version, view } = draft;
  const hasGpu = (candidate: Workload): boolean =>
    candidate.product === "milvus" && Number(resolvedOf(gpusOf(draft, candidate))) > 0;

  // Without `image`, this role would get the GPU image and its variables.
  if (!hasGpu(workload) && view.workloads.some(hasGpu) && readsIndexTypes(version, role))
    return false;

  const usual = milvusImage(version, hasGpu(workload));
  return withRegistry(text) === withRegistry(usual) || text === `${mirrorOf(draft)}/${usual}`;
}

function range(draft: Draft, workload: Workload, name: "cpu" | "memory"): Maybe {
  const values = [workload.requests[name], workload.limits[name]];
  if (draft.isAdoption && values.every((value) => value?.at === undefined)) return undefined;
  const [request, limit = ""] = values.map((value) => {
    const what = `the ${name} of ${workload.name}`;
    const amount = Number(fixedText(draft, value, what, workload.component));
    if (!(amount > 0)) return "";
    const usual =
      name === "cpu" ? formatCpu(Math.ceil(amount * 1000)) : formatBytes(Math.round(amount));
    return spelling(draft, value) ?? usual;
  });
  const text = request === limit ? limit : `${request}..${limit}`;
  // The emitter keeps the difference between `cpu: 2` and `cpu: "2"`.
  const isText =
    draft.isAdoption &&
    values.some((one) => one?.at && /^["'][\d.]+["']$/.test(textOfSpan(one.at)));
  return (
    text !== "" &&
    statement(`${name} ${isText ? quoted(text) : text}`, values[1]?.at ?? values[0]?.at)
  );
}

/** The chart passes a quantity on as it is written, so `0.5` must not become `500m`. */
function spelling({ isAdoption }: Draft, value: Value | undefined): string | undefined {
  const text = isAdoption && value?.at ? textOfSpan(value.at) : "";
  return /^["']?(\d+(?:\.\d+)?(?:m|[KMGT]i)?)["']?$/.exec(text)?.[1];
}

/** Whether the installer's defaults are known. If not, a program states only what the files state. */
export function knowsDefaults({ chart, nearestChart }: View): boolean {
  return chart !== undefined && nearestChart === undefined;
}

/** The registry from which Milvus has its usual image. Unlike `image`, `registry` leaves the tag to `milvus`. */
export function mirrorOf({ view, version, isAdoption }: Draft): string | undefined {
  const image = resolvedOf(view.workloads.find(({ product }) => product === "milvus")?.image) ?? "";
  const end = `/${milvusImage(version, false)}`;
  const mirror = isAdoption && image.endsWith(end) ? image.slice(0, -end.length) : "";
  return /^[^/]*[.:]/.test(mirror) && mirror !== "docker.io" && knowsDefaults(view)
    ? mirror
    : undefined;
}

/** For the rules, a share of a GPU is a GPU. An import must not turn it into a whole one. */
function gpusOf({ isCheck }: Draft, { limits, requests }: Workload): Value | undefined {
  return limits.gpu ?? requests.gpu ?? (isCheck ? limits.gpuShares : undefined);
}

function gpu(draft: Draft, workload: Workload): Maybe {
  const { name, component } = workload;
  const value = gpusOf(draft, workload);
  const count = Number(fixedText(draft, value, `the GPUs of ${name}`, component));
  return count > 0 && statement(`gpu ${count}`, value?.at);
}

function disk(draft: Draft, { name, mounts, at }: Workload): Maybe {
  const { view, isAdoption } = draft;
  const disks = view.stores.flatMap((store) => store.disks).filter((one) => one.workload === name);
  const keepsClaim = isAdoption && mounts.some(({ kind }) => kind === "claim");
  if (!keepsClaim && disks.some(({ kind }) => kind === "none")) return statement("disk off", at);
  // The claims of a chart's Pulsar and ZooKeeper have settings of their own.
  const claim = mounts
    .filter(({ kind, path }) => kind === "claim" && !/\/(?:zoo|book)keeper/.test(path))
    .find((mount) => !logMounts(view).includes(mount));
  const bytes = parseBytes(resolvedOf(claim?.size) ?? "");
  if (isAdoption && claim?.size?.at === undefined && !knowsDefaults(view)) return undefined;
  return (
    bytes !== undefined &&
    statement(`disk ${spelling(draft, claim?.size) ?? formatBytes(bytes)}`, claim?.size?.at)
  );
}

/** `config` does not take these keys, but existing data may be in other folders of Milvus' disk than ours. */
const folderKeys: Readonly<Record<string, string>> = {
  "embedded-etcd": "etcd.data.dir",
  local: "localStorage.path",
  rocksmq: "rocksmq.path",
  natsmq: "natsmq.server.storeDir",
  woodpecker: "woodpecker.storage.type",
};

function ownFolders({ view, version, isCheck }: Draft, plain: Component): Maybe[] {
  return view.stores.map(({ product }) => {
    const key = folderKeys[product] ?? "";
    const value = settingOf(view, key);
    const usual = variableFor(key, plain.variables);
    if (isCheck || value?.kind !== "known") return undefined;
    const isUsual = value.text === (usual?.value ?? findKey(version, key)?.key.default);
    return (
      !isUsual && statement(`${usual?.name ?? environmentName(key)} ${word(value.text)}`, value.at)
    );
  });
}

/** etcd also takes each option as a variable. Options for files and TLS would need mounts, which a program lacks. */
function etcdOptions({ product, command, variables, at }: Workload): [string, Variable][] {
  return (product === "etcd" ? commandParts(command).options : [])
    .filter(({ name, value }) => !/tls|cert|file|dir/.test(name) && !value.text.includes("$"))
    .map(({ name, value }): [string, Variable] => [
      etcdVariable(name),
      { value: value.text === "" ? known("true", value.at) : value, at: value.at ?? at },
    ])
    .filter(([name]) => !variables.has(name));
}

/** Variables that say where a process listens, stores data or finds the others. The program decides that anew. */
const wiring = [
  /^ETCD_(?:NAME|DATA_DIR|INITIAL_\w+|\w+_URLS|HEARTBEAT_INTERVAL|ELECTION_TIMEOUT)$/,
  /^(?:MINIO|RUSTFS)_(?:VOLUMES|ADDRESS|CONSOLE_ADDRESS)$/,
  /^(?:MILVUS_URL|MILVUS_ADDRESS|SERVER_PORT|METRICS_PORT|\w+_COORD_ADDRESS)$/,
  /advertisedAddress$/,
  /^HEAL_(?:SCRIPT|SERVICE)$/,
];
const logins: readonly string[] = productNames.flatMap(credentialVariables).flat();

function ownVariables(draft: Draft, plain: Component, workload: Workload): Maybe[] {
  const variables = [...workload.variables, ...etcdOptions(workload)];
  return variables.map(([name, setting]) => variable(draft, plain, name, setting));
}

function variable(
  draft: Draft,
  plain: Component,
  name: string,
  { value, at, isShared }: Variable,
): Maybe {
  const { version } = draft;
  const usual = plain.variables.find((one) => one.name.replace("PULSAR_PREFIX_", "") === name);
  const given = (usual ?? plain.variables.find((one) => one.name === name))?.value;
  if (typeof given === "object" || given === value.text) return undefined;
  if (name === "" || wiring.some((pattern) => pattern.test(name))) return undefined;
  if (isMilvus(plain)) {
    if (name === commandVariable || leadsToStartScript(value.text)) return undefined;
    const found = findKey(version, keyOfVariable(name, version)) ?? findKey(version, name);
    const isDecided = given !== undefined && correctionOf({ name, value: given }) === undefined;
    if (isDecided || (found && isReadBy(version, found.key))) return undefined;
  } else if (logins.includes(name.replace(/_FILE$/, ""))) return undefined;
  // A file of variables is often shared with the application, whose passwords may have any name.
  if (isShared && (isMilvus(plain) || !name.startsWith(`${plain.product.toUpperCase()}_`)))
    return undefined;
  const argument = argumentFor(draft, name, value, isConfidential(name, value), given);
  return argument !== undefined && statement(`${word(usual?.name ?? name)} ${argument}`, at);
}
