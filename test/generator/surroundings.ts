/** Statements that name components: `expose`, `network`, `spread` and the blocks of targets. */
import * as fc from "fast-check";
import { podSettings } from "../../grammar/pod-fields.ts";
import { exposableEndpoints, productOf, roleNames } from "../../src/catalog/products.ts";
import { type Choice, type Draw, die, type Head, maybe, pick, variableOf } from "./facts.ts";
import { type Entry, entry, listed, quoted, withBlock } from "./tree.ts";

/** A cluster, and its components that statements can name. */
export interface Company extends Head {
  /** All names that `members` and `expose` accept, each once. */
  readonly groups: readonly string[];
  /** Deployed dependencies, with the number of their members. */
  readonly deployed: ReadonlyMap<string, number>;
  /** Roles that support several replicas. */
  readonly several: ReadonlySet<string>;
  readonly hasConsole: boolean;
  /** Milvus accepts only TLS. */
  readonly hasTls: boolean;
}

/**
 * Endpoints that can be published, except that for clients. Several members cannot share one host port, except those of
 * an object store.
 */
function exposable({ groups, deployed, several }: Company): readonly string[] {
  return groups.flatMap((group) => {
    const count = deployed.get(group) ?? 1;
    const isStore = ["minio", "silo", "rustfs"].includes(group);
    if (several.has(group) || (count > 1 && !isStore)) return [];
    return exposableEndpoints(group)
      .filter((endpoint) => endpoint === "metrics" || !roleNames.includes(group))
      .map((endpoint) => `${group}.${endpoint}`);
  });
}

const address = fc.constantFrom("", "127.0.0.1:", "0.0.0.0:", "[::1]:", "192.168.1.5:");

/**
 * The address at which a port is published, empty if none is written. Outside of development, consoles and metrics are
 * only published on loopback. The Kubernetes targets accept no address except loopback.
 */
function placeOf(text: string, { environment, onKubernetes }: Head, isClient: boolean): string {
  const isOpen = text !== "127.0.0.1:" && text !== "[::1]:";
  if (!isClient && isOpen && environment !== "development") return "127.0.0.1:";
  return onKubernetes && text !== "" ? "127.0.0.1:" : text;
}

const clientExposure: Choice<Company> = fc
  .constantFrom("port", "off", "default")
  .chain((form) => fc.tuple(fc.constant(form), address))
  .map(([form, text]) => (company: Company) => {
    if (form === "default") return [entry("expose", "client", "19530")];
    if (form === "off") return [entry("expose", "client", "off")];
    return [entry("expose", "client", `${placeOf(text, company, true)}20000`)];
  });

/** Published ports that do not conflict: each has another port or another address. */
const exposures: Choice<Company> = fc
  .uniqueArray(fc.record({ what: die, address, isShort: fc.boolean() }), {
    maxLength: 4,
    selector: ({ what }) => what,
  })
  .map((desired) => (company: Company) => {
    const known = exposable(company);
    if (known.length === 0) return [];
    const chosen = new Map(desired.map((choice) => [pick(known, choice.what), choice]));
    return [...chosen].map(([what, choice], index) => {
      const [group, endpoint] = what.split(".") as [string, string];
      const isFirst = exposableEndpoints(group)[0] === endpoint;
      // Other hosts may reach an object store or Attu only if it has a login.
      const needsLogin = productOf(group)?.kind === "objects" || group === "attu";
      const place = needsLogin ? "127.0.0.1:" : placeOf(choice.address, company, false);
      const port = `${place}${20_001 + index}`;
      return entry("expose", choice.isShort && isFirst ? group : what, port);
    });
  });

export const expose = (clientOneIn: number): Choice<Company> =>
  fc
    .tuple(maybe(clientExposure, clientOneIn), exposures)
    .map(([client, others]) => (company: Company) => [...client(company), ...others(company)]);

export interface Published extends Company {
  /** Components with an external endpoint. */
  readonly published: readonly string[];
  /** Whether `expose client off` is written. */
  readonly isClosed: boolean;
}

/**
 * Random networks in which all connected components can reach each other: one network has all components, or all except
 * Attu, which is then in a network with the component for clients.
 */
export const networks: Choice<Published> = fc
  .record({
    form: fc.constantFrom("all", "front", "console"),
    isInternal: fc.boolean(),
    mtu: fc.option(fc.constantFrom("9000", "1400"), { nil: undefined }),
    members: fc.array(die, { minLength: 1, maxLength: 3 }),
  })
  .map(({ form, isInternal, mtu, members }) => (company) => {
    const access = company.mode === "standalone" ? "standalone" : "proxy";
    const settings = mtu === undefined ? [] : [entry("mtu", mtu)];
    const head = isInternal ? ["backend", "internal"] : ["backend"];
    const back = (all: Entry) => withBlock("network", head, [all, ...settings]);
    const front = (names: readonly string[]) =>
      withBlock("network", ["frontend"], [listed("members", names)]);
    if (form === "console" && company.hasConsole && !company.isClosed) {
      const names = new Set([access, "attu", ...company.published]);
      return [front([...names]), back(entry("members", "all", "except", "attu"))];
    }
    if (form === "all")
      return [withBlock("network", ["backend"], [entry("members", "all"), ...settings])];
    // Internal networks cannot publish ports, so published components are also on another network.
    const chosen = members.map((thrown) => pick(company.groups, thrown));
    return [front([...new Set([...company.published, ...chosen])]), back(entry("members", "all"))];
  });

/** Components with a published endpoint, including the default `client` unless it is off. */
export function publishedGroups(
  exposed: readonly Entry[],
  { mode }: Pick<Head, "mode">,
): readonly string[] {
  const access = mode === "standalone" ? "standalone" : "proxy";
  const words = exposed.map(({ items }) => items[0]?.values ?? []);
  const isClosed = words.some(([what, port]) => what === "client" && port === "off");
  const named = words.flatMap(([what = ""]) =>
    what === "client" ? [] : [what.split(".")[0] ?? ""],
  );
  return [...new Set([...(isClosed ? [] : [access]), ...named])];
}

const data: Choice<Company> = fc
  .record({ form: fc.constantFrom("folder", "all", "volume", "env"), group: die })
  .map(({ form, group }) => ({ name, deployed, mode }: Company) => {
    const places = [...deployed.keys(), ...(mode === "standalone" ? ["standalone"] : [])];
    if (form === "all" || places.length === 0)
      return [entry("data", "all", quoted(`./data-${name}`))];
    const place = pick(places, group);
    if (form === "folder") return [entry("data", place, quoted(`./data-${name}/${place}`))];
    if (form === "volume") return [entry("data", place, quoted(`${name}_${place}`))];
    return [entry("data", place, "env", `DATA_${variableOf(name)}`, quoted("./elsewhere"))];
  });

const join: Choice<Company> = fc
  .tuple(die, fc.boolean())
  .map(([member, isReference]) => (company) => {
    // Kubernetes does not support networks of other projects.
    if (company.onKubernetes) return [];
    const group = pick(company.groups, member);
    // The roles of a distributed cluster join together.
    const isOfAll = roleNames.includes(group) && group !== "proxy";
    const members = listed(
      "members",
      isOfAll ? company.groups.filter((one) => roleNames.includes(one)) : [group],
    );
    const network = isReference ? ["env", "APPS_NETWORK"] : [quoted("apps")];
    return [withBlock("join", network, [members])];
  });

const project: Choice<Company> = fc.boolean().map((isReference) => ({ name }) => [
  isReference
    ? entry("project", "env", "PROJECT", quoted(`of-${name}`))
    : entry("project", `of-${name}`),
]);

const restart: Choice<Company> = fc
  .constantFrom("always", "unless-stopped", "on-failure", "no")
  .map((word) => () => [entry("restart", word)]);

const selinux: Choice<Company> = fc
  .constantFrom("shared", "private", "off")
  .map((word) => () => [entry("selinux", word)]);

const label: Choice<Company> = fc
  .constantFrom("true", "", "Host(`a.example.com`) && Path(`/$1`)")
  .map((value) => () => [entry("label", "all", quoted("example.com/rule"), quoted(value))]);

const checkScript: Choice<Company> = fc
  .constantFrom("file", "inline")
  .map((word) => () => [entry("data-check-script", word)]);

const balancer: Choice<Company> = fc.constant(({ mode }) =>
  mode === "distributed"
    ? [withBlock("balancer", [], [entry("image", quoted("haproxy:3.0.26-alpine"))])]
    : [],
);

const composeSettings = [project, data, join, restart, selinux, balancer, checkScript, label].map(
  (choice) => maybe(choice, 2),
);

const service: Choice<Company> = fc
  .constantFrom(["cluster-ip"], ["load-balancer"], ["node-port", "30530"])
  .map((words) => () => [entry("service", ...words)]);
const storageClass: Choice<Company> = fc.constant(() => [entry("storage-class", "fast-ssd")]);
const ingress: Choice<Company> = fc.boolean().map((isFull) => ({ name }) => [
  withBlock(
    "ingress",
    [quoted(`${name}.example.com`)],
    isFull
      ? [
          entry("class", "nginx"),
          entry("tls", "secret", quoted(`${name}-ingress`)),
          entry("rest", quoted(`rest.${name}.example.com`)),
        ]
      : [],
  ),
]);
const gateway: Choice<Company> = fc.boolean().map(
  (isFull) =>
    ({ name, hasTls }) =>
      hasTls
        ? []
        : [
            withBlock(
              "gateway",
              [quoted(`${name}.example.org`)],
              [
                entry("parent", ...(isFull ? ["shared", "gateways"] : ["shared"])),
                ...(isFull ? [entry("rest", quoted(`rest.${name}.example.org`))] : []),
              ],
            ),
          ],
);
const place: Choice<Company> = die.map((thrown) => ({ groups }) => [
  withBlock(
    "place",
    [pick(groups, thrown)],
    [
      entry("node-label", '"example.com/disk"', '"ssd"'),
      entry("tolerate", '"dedicated"', '"milvus"'),
      withBlock("tolerate", ['"spot"'], [entry("effect", "no-schedule")]),
      ...podSettings.map(({ keyword }) => entry(keyword, `own-${keyword}`)),
    ],
  ),
]);
const metadata: Choice<Company> = fc
  .tuple(die, fc.constantFrom("pod", "serviceaccount"), fc.constantFrom("annotate", "label"))
  .map(([thrown, kind, word]) => ({ groups }) => [
    entry(word, kind, pick(groups, thrown), '"example.com/team"', '"search"'),
  ]);
const namespace: Choice<Company> = fc.constant(({ name }) => [
  entry("namespace", `milvus-${name}`),
]);
const kubernetesVersion: Choice<Company> = fc.constant(() => [entry("version", "1.30")]);

const pullSecrets: Choice<Company> = fc
  .subarray(["registry-login", "hub.login"], { minLength: 1 })
  .map((all) => () => all.map((name) => entry("pull-secret", quoted(name))));

const kubernetesSettings = [
  pullSecrets,
  namespace,
  storageClass,
  service,
  ingress,
  gateway,
  place,
  metadata,
  kubernetesVersion,
].map((choice) => maybe(choice, 2));

function block(
  name: Head["targets"][number],
  settings: readonly Choice<Company>[],
): Choice<Company> {
  return fc
    .tuple(...settings)
    .map((draws: readonly Draw<Company, readonly Entry[]>[]) => (company) => {
      if (!company.targets.includes(name)) return [];
      const drawn = draws.flatMap((draw) => draw(company));
      const out = drawn.length % 2 === 1 ? [entry("out", quoted(`${company.name}/${name}`))] : [];
      return [withBlock("target", [name], [...drawn, ...out])];
    });
}

export const targetBlocks: Choice<Company> = fc
  .tuple(
    block("compose", composeSettings),
    block("k8s", kubernetesSettings),
    block("helm", [fc.constant(({ name }) => [entry("release", `of-${name}`)])]),
    block("operator", [fc.constant(({ name }) => [entry("name", `of-${name}`)])]),
  )
  .map((draws) => (company: Company) => draws.flatMap((draw) => draw(company)));
