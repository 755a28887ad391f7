/** Compares the whole project before and after the edit, in one way to run it. */

import { composeProblems } from "../../../../advice/yaml-rules/keys/compose-problems.ts";
import { normalizeKey } from "../../../../catalog/configuration.ts";
import { withRegistry } from "../../../../ir/registry.ts";
import { mayStartWithout } from "../../../../ir/service-profiles.ts";
import { serverCredential } from "../../../../view/cluster/object-servers.ts";
import { compareStores, type StoreDifference } from "../../../../view/compare-stores.ts";
import { isSameTree } from "../../../../view/includes.ts";
import {
  entriesAt,
  flagAt,
  get,
  mapNode,
  spanOfNode,
  type YamlNode,
} from "../../../../view/node.ts";
import { currentText, resolvedOf, variableNamesOf } from "../../../../view/value.ts";
import { settingOf, type View, type Workload } from "../../../../view/view.ts";
import type { Obstacle } from "../../../import/draft.ts";
import { commandParts, etcdVariable } from "../../../import/options.ts";
import { publicLogin } from "../../../import/statements/passwords.ts";
import { isTrue } from "../../../import/statements/values.ts";
import { profileNamesOf } from "../profiles.ts";
import { viaScript } from "./obstacles.ts";

export interface ProjectEdit {
  readonly old: View;
  readonly now: View;
  /** The names of the services that move into the emitted file. */
  readonly replaced: readonly string[];
  /** The names of the jobs that the emitted file makes unnecessary. */
  readonly obsolete: readonly string[];
}

const servicesOf = ({ workloads, neighbours }: View): readonly Workload[] => [
  ...workloads,
  ...neighbours,
];

const findService = (view: View, wanted: string): Workload | undefined =>
  servicesOf(view).find(({ name }) => name === wanted);

function movedServices({
  old,
  now,
  replaced,
}: ProjectEdit): readonly (readonly [Workload, Workload])[] {
  return replaced.flatMap((name) => {
    const [was, is] = [old, now].map((view) => findService(view, name));
    return was && is ? [[was, is] as const] : [];
  });
}

export function changedStores({ old, now }: ProjectEdit): Obstacle[] {
  return old.stores.flatMap((store, index) => {
    const successor = now.stores[index];
    if (successor && compareStores(store, successor, old, now).every(keepsLocation)) return [];

    const [disk] = store.disks;
    const [variable] = currentText(disk?.source).startsWith(".")
      ? variableNamesOf(disk?.source)
      : [];
    const help = variable
      ? `Compose would resolve a relative path in ${variable} from the generated file's folder. ` +
        "Make it absolute, or leave it unset."
      : viaScript;
    return {
      what: `${store.product} would look for its data in a different location`,
      span: disk?.source.at ?? store.at,
      help,
    };
  });
}

/** An import must change nothing, so even another spelling of an address is an obstacle. */
function keepsLocation(difference: StoreDifference): boolean {
  return difference.kind === "members" || (difference.kind === "product" && difference.isFork);
}

export function changedLogins(comparison: ProjectEdit): Obstacle[] {
  const { old, now } = comparison;
  const parts = ["user", "password"] as const;

  const ofServers = movedServices(comparison).flatMap((pair) =>
    parts.flatMap((part) => {
      const [was, is] = pair.map((service) => serverCredential(service, part));
      if ((currentText(was) || publicLogin) === (currentText(is) || publicLogin)) return [];

      const [name] = [...pair[1].variables].find(([, { value }]) => value === is) ?? [part];
      const help = `Set it as ${name} under \`environment\`, and import again.`;
      return { what: `the ${part} of "${pair[0].name}" would change`, span: was?.at, help };
    }),
  );

  const ofClient = old.stores.flatMap((store, index) => {
    const isOther = parts.some((part) => {
      const [was, is] = [store, now.stores[index]].map((side) => resolvedOf(side?.login?.[part]));
      return Boolean(was && is) && was !== is;
    });
    const help =
      "Give Milvus the same credentials as the data store, including in .env, and import again.";
    const what = `Milvus would log in to ${store.product} with different credentials`;
    return isOther ? { what, span: store.login?.password?.at, help } : [];
  });

  const [was, is] = [securityOf(old), securityOf(now)];
  const ofMilvus = Object.keys(was)
    .filter((key) => was[key] !== is[key])
    .map((key) => ({
      what: `the Milvus setting ${key} would change`,
      span: settingOf(old, `common.security.${key}`)?.at,
      help: "Set it under `environment`, as a literal value or a single variable, and import again.",
    }));
  return [...ofServers, ...ofClient, ...ofMilvus];
}

function securityOf(view: View): Readonly<Record<string, unknown>> {
  const settingAt = (key: string) => settingOf(view, `common.security.${key}`);
  return {
    authorizationEnabled: isTrue(settingAt("authorizationEnabled")),
    defaultRootPassword: currentText(settingAt("defaultRootPassword")) || "Milvus",
    tlsMode: Number(currentText(settingAt("tlsMode"))),
  };
}

/** What others rely on, by the field that sets it. */
const interfaceFields: Readonly<Record<string, (service: Workload) => readonly string[]>> = {
  profiles: profileNamesOf,
  image: ({ image }) => [withRegistry(currentText(image))],
  container_name: ({ containerName }) => [currentText(containerName)],
  ports: ({ ports }) =>
    ports.map(
      ({ address, published }) =>
        `${currentText(address) || "0.0.0.0"}:${currentText(published) || 0}`,
    ),
  networks: ({ networks }) => networks.map(({ name }) => currentText(name)),
};

export interface InterfaceChange extends Obstacle {
  readonly field: string;
  /** How many values are gone or new. */
  readonly count: number;
}

export function changedInterfaces(comparison: ProjectEdit): InterfaceChange[] {
  return movedServices(comparison).flatMap(([old, now]) =>
    Object.entries(interfaceFields).flatMap(([field, listValues]) => {
      const [was, is] = [listValues(old), listValues(now)];
      const gone = was.filter((value) => !is.includes(value));
      // Each program adds private networks.
      const added = field === "networks" ? [] : is.filter((value) => !was.includes(value));
      const count = gone.length + added.length;

      const span = get(old.node, field)?.at ?? old.at;
      const help =
        "A cluster file can't keep this value variable. Replace it with the literal value " +
        "that all checkouts should use.";
      return count === 0
        ? []
        : { what: `\`${field}\` of ${old.name} would change`, span, help, field, count };
    }),
  );
}

/** Each service that stays in its file must keep its fields, and the volumes and networks that they name. */
export function changedServices({ old, now, replaced, obsolete }: ProjectEdit): Obstacle[] {
  const placesOf = ({ mounts, networks }: Workload): string =>
    JSON.stringify([
      mounts.map(({ source, backing, isExternal }) => [currentText(source), backing, isExternal]),
      networks.map(({ name }) => currentText(name)),
    ]);

  return servicesOf(old).flatMap((service) => {
    const { name, at: span } = service;
    const successor = findService(now, name);
    if (obsolete.includes(name) && successor === undefined) return [];
    // The reader leaves `extends` in a service whose base is gone.
    if (replaced.includes(name) && successor && !get(successor.node, "extends")) return [];

    if (successor === undefined || !isSameTree(service.node, successor.node)) {
      const help =
        "Copy what it inherits from a Milvus service into its own definition, or rename it.";
      return { what: `editing your file would also change service "${name}"`, span, help };
    }
    const what = `service "${name}" uses a volume or network key that the generated file also needs`;
    const help =
      "Give the volume or network a different key, and keep its real name with `name:`. Then import again.";
    return placesOf(service) === placesOf(successor) ? [] : { what, span, help };
  });
}

/** Compose would recreate such a network, or could no longer create it after `down`. */
export function changedNetworks({ old, now }: ProjectEdit): Obstacle[] {
  const networksOf = (view: View) => servicesOf(view).flatMap(({ networks }) => networks);
  const optionsOf = ({ root }: View, key: string): YamlNode => {
    const fields = entriesAt(root, "networks", key);
    return mapNode(
      fields.filter(([name, { value }]) => value && name !== "name"),
      root.at,
    );
  };

  return networksOf(old)
    .filter(({ isExternal }) => !isExternal)
    .filter((network) =>
      networksOf(now)
        .filter(({ name }) => currentText(name) === currentText(network.name))
        .some(({ key }) => !isSameTree(optionsOf(old, network.key), optionsOf(now, key))),
    )
    .map(({ key }) => ({
      what: `network "${key}" has options that a cluster file can't declare`,
      span: get(old.root, "networks", key)?.keyAt,
      help: viaScript,
    }));
}

/** Returns what Compose or etcd would newly refuse, because a further file does not suit the emitted services. */
export function newErrors({ old, now }: ProjectEdit): Obstacle[] {
  const earlier = errorsOf(old).map(({ what }) => what);
  return errorsOf(now).filter(({ what }) => !earlier.includes(what));
}

function errorsOf(view: View): Obstacle[] {
  const ofFields = composeProblems({ view, isMain: false }).map(({ key, node, problem, help }) => ({
    what: `Compose would fail, because "${key}" ${problem}`,
    span: spanOfNode(node),
    help,
  }));
  return [
    ...ofFields,
    ...view.workloads.flatMap((service) => [
      ...missingDependencies(service, view),
      ...repeatedOptions(service),
      ...repeatedKeys(service),
    ]),
  ];
}

function missingDependencies(service: Workload, view: View): Obstacle[] {
  return entriesAt(service.node, "depends_on").flatMap(([name, wait]) => {
    const dependency = findService(view, name);
    const mayBeOff =
      !dependency || mayStartWithout(profileNamesOf(service), profileNamesOf(dependency));
    if (!mayBeOff || flagAt(wait, "required") === false) return [];

    const help = `In that file, give "${service.name}" a \`depends_on\` entry for it with \`required: false\`.`;
    return {
      what: `"${service.name}" would depend on "${name}", which may be turned off by its profile`,
      span: get(dependency?.node, "profiles")?.at,
      help,
    };
  });
}

/** etcd exits if it gets an option also as a variable. */
function repeatedOptions({ name, product, command, variables }: Workload): Obstacle[] {
  return (product === "etcd" ? commandParts(command).options : [])
    .filter((option) => variables.has(etcdVariable(option.name)))
    .map((option) => ({
      what: `"${name}" would be given ${option.name} twice, and would exit`,
      span: variables.get(etcdVariable(option.name))?.at,
      help: "Remove it from the additional Compose file, and import again.",
    }));
}

/** Milvus takes several spellings of a variable. Compose merges only equal ones, and passes them in any order. */
function repeatedKeys({ name, product, variables }: Workload): Obstacle[] {
  const settings = [...variables].filter(([key]) => product === "milvus" && !/_proxy$/i.test(key));
  const spellings = Map.groupBy(settings, ([key]) => normalizeKey(key));
  return [...spellings.values()].flatMap(([first, second]) => {
    if (!first || !second || currentText(first[1].value) === currentText(second[1].value))
      return [];

    const what = `"${name}" would be given both ${first[0]} and ${second[0]}`;
    return {
      what,
      span: second[1].at,
      help: `Spell it ${first[0]} in all files, and import again.`,
    };
  });
}
