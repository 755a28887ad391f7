/** Takes a Compose file apart into entries. A field that has no function here is compared value by value. */

import { checkPrefix } from "../../../ir/data-check.ts";
import { isCheckFile } from "../../../view/cluster/data-check.ts";
import { entriesAt, get, itemsAt, spanOfNode, textAt, type YamlNode } from "../../../view/node.ts";
import { splitAtColons } from "../../../view/project/variables.ts";
import { currentText, known, type Value } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { type Path, textOfNode, treeEntries, valuesBelow } from "../../import/entries.ts";
import { type Entry, entryOf, standardOf } from "../../import/ledger.ts";
import { commandParts, etcdVariable } from "../../import/options.ts";
import { isConfidential } from "../../import/statements/passwords.ts";

type Field = (node: YamlNode, service: Workload, view: View) => readonly Entry[];

/** For a field whose values the reader has put into the workload, from which they become entries. */
const inWorkload: Field = () => [];

const coveredBy =
  (key: string, covered: string): Field =>
  (node) =>
    treeEntries(node, [key], () => ({ covered }));

const fields: ReadonlyMap<string, Field> = new Map([
  ["environment", unreadVariables],
  ["env_file", inWorkload],
  ["command", wrappers],
  ["entrypoint", inWorkload],
  ["volumes", mounts("volumes")],
  ["configs", mounts("configs")],
  ["secrets", mounts("secrets")],
  ["ports", ports],
  ["networks", networkOptions],
  ["depends_on", dependencies],
  [
    "healthcheck",
    coveredBy("healthcheck", "healthcheck: the services will use milvusc's health checks"),
  ],
]);

export function entriesOf(view: View, service?: Workload): Entry[] {
  if (service === undefined) return entriesAt(view.root).flatMap((one) => topLevel(view, ...one));
  return [
    ...entriesAt(service.node).flatMap(
      ([key, node]) => fields.get(key)?.(node, service, view) ?? plain(node, [key], service),
    ),
    ...command(service),
    ...service.hosts.map((host) => entryOf(`host name ${host}`, "", service.at)),
    ...service.networks.map(({ name }) =>
      entryOf(
        `network ${currentText(name)}`,
        "",
        spanOfNode(get(service.node, "networks") ?? (service.node as YamlNode)),
      ),
    ),
  ];
}

/** Fields that have two spellings, or a default. */
const equivalents: readonly {
  readonly names: readonly string[];
  readonly standard?: string;
  readonly meaning?: (service: Workload) => string | undefined;
}[] = [
  { names: ["restart"], standard: "no" },
  { names: ["stop_grace_period"], standard: "10s" },
  { names: ["deploy.replicas", "scale"], standard: "1" },
  {
    names: ["deploy.resources.limits.memory", "mem_limit"],
    meaning: (one) => one.limits.memory?.text,
  },
  { names: ["deploy.resources.limits.cpus", "cpus"], meaning: (one) => one.limits.cpu?.text },
  {
    names: ["deploy.resources.reservations.memory", "mem_reservation"],
    meaning: (one) => one.requests.memory?.text,
  },
];

function plain(node: YamlNode, path: Path, service: Workload): Entry[] {
  return valuesBelow(node, path).flatMap(([own, one]) => {
    const name = own.join(".");
    if (one.items !== undefined)
      return one.items.map((item, index) => itemEntry(name, item, index));
    const same = equivalents.find(({ names }) => names.includes(name));
    const text = textOfNode(one);
    return entryOf(name, text, spanOfNode(one), {
      key: same?.names[0],
      standard: standardOf(same?.standard),
      meaning: text.includes("$") ? undefined : same?.meaning?.(service),
    });
  });
}

/** The order of a list such as `cap_add` does not matter, so each item is an entry. */
function itemEntry(list: string, item: YamlNode, index: number): Entry {
  const key = `${list} ${textOfNode(item)}`;
  const isHidden = isConfidential("", known(textOfNode(item)));
  return entryOf(isHidden ? `${list}.${index}` : key, "", item.at, { key });
}

/** What a server does without the option. */
const optionDefaults: ReadonlyMap<string, string> = new Map([["--address", ":9000"]]);

/** Options that say where a process keeps its data. The comparison of the stores has only `--data-dir`. */
const movingOption = /^(?!--data-dir$).*(?:dir$|config|metadata)/;

function command({ command: words, product, node }: Workload): Entry[] {
  const { operands, options } = commandParts(words);
  const at = words[0]?.at;
  const joinWords = (all: readonly Value[]): string => all.map(({ text }) => text).join(" ");
  const written = ["entrypoint", "command"].flatMap((key) => get(node, key) ?? []);
  const script = written.map(textOfNode).join(" ");
  // The workload has no script that its owner has stated, and none of the data check.
  const hasScript = /\b(?:ba|a|da)?sh\b/.test(script) && !written.flatMap(wrappers)[0];
  return [
    ...(hasScript
      ? [entryOf("the script in command", script, written.at(-1)?.at, { isHidden: true })]
      : []),
    ...(words.length === 0
      ? []
      : [entryOf("command", joinWords(operands), at, { isHidden: hasScript })]),
    ...options.map(({ name, value }) => ({
      name,
      key: product === "etcd" ? `variable ${etcdVariable(name)}` : name,
      value,
      standard: standardOf(optionDefaults.get(name)),
      mayMoveData: movingOption.test(name),
    })),
  ];
}

/** Our own scripts around a command, by the name that follows them. The reader leaves them out. */
const ownScripts = new Map([
  [
    "data-check",
    "Milvus will start through milvusc's startup data check, which adds its own variables and volume",
  ],
  [
    "sync",
    "at startup, Milvus will run `chattr +S` on its data, so that rows survive a power failure",
  ],
  ["heal", "each object store server will run a script that heals its disk"],
  [
    "settings-file",
    "a script will write user.yaml from a variable if Docker or Podman ignores `configs`",
  ],
]);

function nameScript(word: string): string {
  if (isCheckFile(word)) return "data-check";
  return syncScript.test(word) ? "sync" : word;
}

/** Exactly the script of resolve/sync.ts, which has no name after it. */
const syncScript = /^#.*\nmkdir -p (.*)\ntimeout \d+ chattr -R \+S \1\nexec milvus run standalone$/;

function wrappers(node: YamlNode): Entry[] {
  return itemsAt(node).flatMap(({ value, at }) => {
    const name = nameScript(String(value));
    const covered = ownScripts.get(name);
    return covered === undefined ? [] : entryOf(name, "on", at, { covered });
  });
}

/** The workload lacks the variables that the reader takes for milvusc's own. */
function unreadVariables(node: YamlNode, { variables }: Workload): Entry[] {
  return entriesAt(node)
    .filter(([name]) => !variables.has(name))
    .map(([name, one]) =>
      entryOf(name, textOfNode(one), one.keyAt, {
        key: `variable ${name}`,
        isHidden: textOfNode(one).includes("\n"),
        covered: name.startsWith(checkPrefix) ? ownScripts.get("data-check") : undefined,
      }),
    );
}

/** Milvus' configuration is compared key by key. */
const settingsFile = /^\/milvus\/configs\/(?:milvus|default|user)\.yaml$/;

/** A mount is known by its source, because the program may mount the same data at another path. */
function mounts(section: string): Field {
  return (node, service) =>
    itemsAt(node).flatMap((item) => {
      // The reader has dropped a mount that a later one at the same path replaces.
      const mount = service.mounts.find(({ at }) => at === item.at);
      if (mount === undefined) return [];
      const { source, path, isReadOnly } = mount;
      if (settingsFile.test(path)) {
        const covered = `${path}: the settings that differ from the Milvus defaults are now in the cluster file`;
        return entryOf(`${section} ${path}`, source.text, item.at, { covered });
      }
      const name = `${section} ${source.text || path}`;
      const key = `${section} ${currentText(source) || path}`;
      const written = splitAtColons(textAt(item) ?? "").at(-1) ?? "";
      const modes = [
        ...(/^[a-zA-Z,]+$/.test(written) && section === "volumes" ? written.split(",") : []),
        ...(get(item, "bind", "selinux") ? [textAt(item, "bind", "selinux")] : []),
      ].filter((mode) => mode !== "rw" && mode !== "ro");
      const text = [path, ...(isReadOnly && section === "volumes" ? ["ro"] : []), ...modes].join(
        ":",
      );
      const known = /^(?:type|source|target|read_only|bind\.selinux)$/;
      // The short form creates a missing folder too.
      const own = options(item, known, name, key).filter(
        (one) => !(one.name.endsWith(" bind.create_host_path") && one.value.text === "true"),
      );
      return [entryOf(name, text, item.at, { key }), ...own];
    });
}

/** The fields of the long form of a mount or port, other than those that `known` matches. */
function options(item: YamlNode, known: RegExp, name: string, key: string): Entry[] {
  return treeEntries(item.fields && item, [])
    .filter((one) => !known.test(one.name))
    .map((one) => ({ ...one, name: `${name} ${one.name}`, key: `${key} ${one.name}` }));
}

function ports(node: YamlNode, service: Workload): Entry[] {
  return itemsAt(node).flatMap((item, index) => {
    const spans = valuesBelow(item).map(([, { at }]) => at);
    const own = service.ports.filter(({ at }) => at === item.at || spans.includes(at));
    // The reader has no port for UDP, or for a variable without a value.
    if (own.length === 0)
      return item.fields
        ? treeEntries(item, ["ports", String(index)])
        : itemEntry("ports", item, index);
    return own.flatMap(({ address, published, target }) => {
      const outside = [address ?? [], published ?? []].flat();
      const key = `ports ${outside.map(currentText).join(":") || `to ${target}`}`;
      const text = [...outside.map((one) => one.text), target].join(":");
      const known = /^(?:target|published|host_ip|protocol)$/;
      const name = `ports ${currentText(published) || target}`;
      return [entryOf(name, text, item.at, { key }), ...options(item, known, name, key)];
    });
  });
}

function networkOptions(node: YamlNode, service: Workload): Entry[] {
  return entriesAt(node).flatMap(([key, one]) =>
    one.fields === undefined
      ? []
      : entriesAt(one).flatMap(([field, value]) =>
          // The workload has the aliases among its host names.
          field === "aliases" ? [] : plain(value, ["networks", key, field], service),
        ),
  );
}

function dependencies(node: YamlNode, _: Workload, { workloads }: View): Entry[] {
  const covered = "depends_on: the cluster's services will use milvusc's startup order";
  return entriesAt(node).map(([name, one]) =>
    entryOf(`depends_on ${name}`, JSON.stringify(one.value), spanOfNode(one), {
      covered: workloads.some((other) => other.name === name) ? covered : undefined,
    }),
  );
}

/** Only the volumes and networks of the cluster count. Everything else stays in the old file, with its services. */
function topLevel({ workloads, place }: View, key: string, node: YamlNode): Entry[] {
  if (["name", "services", "configs", "secrets"].includes(key)) return [];
  // Jobs are not the cluster's, and stay in the old file like other services.
  if (key === "jobs") return [];
  if (key !== "volumes" && key !== "networks")
    return [entryOf(key, textOfNode(node), node.keyAt, { idle: "fields that have no effect" })];
  const used = workloads.flatMap(({ node: service, networks }) =>
    key === "networks"
      ? networks.map((one) => one.key)
      : itemsAt(service, key).map(
          (one) => textAt(one, "source") ?? splitAtColons(textAt(one) ?? "")[0],
        ),
  );
  const standard = standardOf(key === "volumes" ? "local" : "bridge");
  // The program may give a volume another key.
  const realNameOf = (name: string, one: YamlNode): string =>
    textAt(one, "name") ?? (get(one, "external") ? name : `${place.project?.text}_${name}`);

  return entriesAt(node)
    .filter(([name]) => used.includes(name))
    .flatMap(([name, one]) =>
      // The names are compared where the services use them.
      treeEntries(one.fields && one, [key, name], ([, , ...path]) => ({
        ...(path[0] === "driver" && { standard }),
        ...(key === "volumes" && { key: [key, realNameOf(name, one), ...path].join(".") }),
      })).filter((entry) => entry.name !== `${key}.${name}.name`),
    );
}
