/** Rules about the way from Milvus to its stores. */
import { isOwnHost } from "../../model/hosts.ts";
import { hostOf } from "../../read/cluster/stores.ts";
import { currentText } from "../../read/value.ts";
import type { Store } from "../../read/view.ts";
import { listed } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import { namesOf as hostNames, sharesLoopback } from "../clients.ts";
import { describe, logged, loggedByUnready, namesOf, type Sighting, stateOf } from "../evidence.ts";
import { apply, compose, isKubernetes, tool } from "../remedies.ts";
import { defineSystemRule, findingOf, lineOf, message } from "../rule.ts";
import { proxyVariable } from "../running.ts";
import {
  identityOf,
  isStore,
  type Member,
  milvusOf,
  nameOf,
  type System,
  storeOf,
} from "../system.ts";

export const clashingService = defineSystemRule({
  code: "clashing-service",
  severity: "error",
  summary: "Kubernetes turns a Service into a variable that Milvus takes for a setting",
  symptoms: ["`Endpoint url cannot have fully qualified paths`", "`too many colons in address`"],
  why: "For a Service named minio, each pod gets MINIO_PORT=tcp://…, which Milvus reads as `minio.port`.",
  help:
    "Set `enableServiceLinks: false` in Milvus' pods, set the variable to the port yourself, or " +
    "rename the Service.",
  source: "zilliztech/milvus-operator#504",
  messages: {
    clash: message`the Service ${"name"} overwrites the setting ${"name"}.port of Milvus`,
  },
  check(system, report) {
    const found = logged(system, "wrong-store-address");
    for (const name of ["minio", "pulsar"].filter((one) =>
      system.objects?.services?.includes(one),
    )) {
      const variable = `${name.toUpperCase()}_PORT`;
      const own = found.filter(
        ({ member, entry }) =>
          !(variable in member.variables) && /tcp:|qualified paths|many colons/.test(entry.text),
      );
      const [first] = own;
      if (first === undefined) continue;
      const { owner = "" } = first.member.pod ?? {};
      const object = `${owner.toLowerCase()}/${shellWord(first.member.service)}`;
      report("clash", {
        at: lineOf(first.member),
        seen: [
          `${nameOf(first.member)} gets ${variable}=tcp://… from the Service ${name}`,
          ...describe(own, system),
        ],
        commands: [
          `${tool(system)} patch ${object} -p '{"spec":{"template":{"spec":{"enableServiceLinks":false}}}}'`,
        ],
        params: { name },
      });
      return;
    }
  },
});

export const wrongStoreAddress = defineSystemRule({
  code: "wrong-store-address",
  severity: "error",
  mayBeEffect: true,
  summary: "Milvus dials its store with the wrong port, protocol, certificate or bucket name",
  symptoms: [],
  why: "Something answers at the address, but not as Milvus expects.",
  help:
    "Check `minio.address` (a host, without a scheme or path), `minio.port` (the API's, not the console's), " +
    "`minio.useSSL`, `minio.ssl.tlsCACert` and `minio.bucketName`.",
  source: "milvus.io/docs/configure_minio.md",
  messages: { wrong: message`the settings of ${"who"} do not fit its store` },
  check(system, report) {
    const found = logged(system, "wrong-store-address");
    if (found.length === 0) return;
    const key = /bucket is/.test(found[0]?.entry.text ?? "")
      ? "miniobucketname"
      : /HTTPS|x509/.test(found[0]?.entry.text ?? "")
        ? "miniousessl"
        : "minioaddress";
    const finding = findingOf(found, system);
    report("wrong", {
      ...finding,
      at: system.file?.settings.get(key)?.at ?? finding.at,
      commands: apply(system),
    });
  },
});

export const inheritedProxy = defineSystemRule({
  code: "inherited-proxy",
  severity: "error",
  summary: "Milvus sends calls to its stores and to itself through an HTTP proxy",
  symptoms: ["`proxyconnect tcp` or `context deadline exceeded`, while the stores are healthy"],
  why:
    "The Docker client puts the proxies of ~/.docker/config.json into each container, and Podman " +
    "those of the shell.",
  help:
    'Add `HTTP_PROXY: ""`, `HTTPS_PROXY: ""`, `http_proxy: ""` and `https_proxy: ""` to the ' +
    "variables of each service, or list the stores and the containers' networks in `noProxy`. Then " +
    "recreate the containers.",
  source: "milvus-io/milvus#39950; docs.docker.com/engine/cli/proxy",
  messages: { proxied: message`${"who"} dials its stores through a proxy${"origin"}` },
  check(system, report) {
    const hosts = system.members.filter(isStore).map(({ service }) => service);
    const proxiesOf = ({ variables }: Member): readonly string[] => {
      const exceptions = (variables.NO_PROXY || variables.no_proxy || "").split(/[\s,]+/);
      const isExempt =
        exceptions.includes("*") ||
        (hosts.every((one) => exceptions.includes(one)) &&
          exceptions.some((one) => one.includes("/")));
      return isExempt
        ? []
        : Object.keys(variables).filter((name) => /^https?_proxy$/i.test(name) && variables[name]);
    };
    // A proxy that reaches the containers does no harm. So Milvus must be seen to fail.
    const failures = loggedByUnready(system, "unreachable-store");
    const isFailing = (one: Member): boolean =>
      one.condition === "failing" || failures.some(({ member }) => member === one);
    const all = milvusOf(system).filter((one) => proxiesOf(one).length > 0 && isFailing(one));
    const [first] = all;
    if (
      first === undefined ||
      system.members.some((one) => isStore(one) && one.condition !== "ready")
    )
      return;
    const written = [...(first.workload?.variables ?? [])].find(([name]) =>
      proxyVariable.test(name),
    )?.[1];
    report("proxied", {
      at: written?.at ?? lineOf(first, "environment"),
      seen: [
        `${nameOf(first)} has ${listed(proxiesOf(first))}, and NO_PROXY does not cover the cluster`,
        stateOf(first, system),
        ...describe(failures, system),
      ],
      commands: compose(system, "up -d --force-recreate"),
      params: {
        who: namesOf(all),
        origin: written || !first.workload ? "" : " that is not in the file",
      },
    });
  },
});

/** Why a Milvus on Docker or Podman cannot reach any address of a store. Undefined if it may. */
function obstacle(system: System, milvus: Member, store: Store): string | undefined {
  const others = [...(system.containers ?? []), ...(system.outsiders ?? [])];
  if (store.unread.length > 0 || store.placement === "inside" || sharesLoopback(milvus))
    return undefined;
  if (store.placement === "deployed") {
    const servers = system.members.filter(
      ({ service, state }) => store.workloads.includes(service) && state === "running",
    );
    const isApart =
      servers.length > 0 && servers.every((one) => hostNames(one, milvus).length === 0);
    const networks = (one: Member): string =>
      listed(one.networks.map(({ name }) => name)) || "no network";
    return isApart
      ? `${nameOf(servers[0] as Member)} is on ${networks(servers[0] as Member)}, and ${nameOf(milvus)} ` +
          `on ${networks(milvus)}`
      : undefined;
  }
  const hosts = store.addresses.map((one) => hostOf(currentText(one)));
  if (hosts.length > 0 && hosts.every(isOwnHost))
    return `Milvus dials ${currentText(store.addresses[0])}, which is its own container`;
  const isUnknown = (host: string): boolean =>
    !host.includes(".") && !others.some((one) => hostNames(one, milvus).includes(host));
  return hosts.length > 0 && hosts.every(isUnknown)
    ? `no container on the networks of ${nameOf(milvus)} is named ${listed(hosts)}`
    : undefined;
}

const kindNames = {
  metadata: "etcd",
  objects: "its object store",
  queue: "its message queue",
} as const;
const addressKeys = {
  metadata: ["etcdendpoints"],
  objects: ["minioaddress"],
  queue: ["pulsaraddress", "kafkabrokerlist"],
} as const;

function kindIn({ entry: { text } }: Sighting): Store["kind"] | undefined {
  if (/etcd|:2379\b/.test(text)) return "metadata";
  if (/pulsar|kafka|:(?:6650|9092)\b/i.test(text)) return "queue";
  return /bucket|minio|object store|:9000\b/i.test(text) ? "objects" : undefined;
}

export const unreachableStore = defineSystemRule({
  code: "unreachable-store",
  severity: "error",
  mayBeEffect: true,
  summary: "Milvus cannot reach a store",
  symptoms: [
    "Milvus stays unhealthy, or ends after some minutes",
    "`no such host`",
    "`context deadline exceeded`",
  ],
  why: "Milvus waits for its stores, and answers no request.",
  help: "Give Milvus the name of the store's service and its port in the container, and put both on one network.",
  source: "docs.docker.com/compose/how-tos/networking",
  messages: { unreachable: message`${"who"} cannot reach ${"store"}` },
  check(system, report) {
    const found = logged(system, "unreachable-store");
    const milvus = milvusOf(system).filter(({ state }) => state !== "created");
    for (const kind of ["metadata", "objects", "queue"] as const) {
      const servers = system.members.filter(({ role }) => role === kind);
      const store = storeOf(system.running, kind);
      const own = found.filter((one) => kindIn(one) === kind);
      const first = own[0]?.member ?? milvus.find((one) => store && obstacle(system, one, store));
      if (first === undefined) continue;
      const why = store && obstacle(system, first, store);
      // A name may also come from `extra_hosts` or a search domain, so it counts only while Milvus does not work.
      const isProven =
        why !== undefined &&
        (store?.placement === "deployed"
          ? first.state === "running"
          : first.condition !== "ready" && (own.length > 0 || first.condition !== "starting"));
      // A store that starts does not answer yet, and Milvus needs some seconds to try again.
      const isSettled = servers.every(
        ({ condition, startedAt = 0, readyAt = startedAt }) =>
          condition !== "starting" &&
          condition !== "waiting" &&
          own.some(({ entry }) => entry.last > readyAt + 20),
      );
      const isLasting = own.some(({ member, entry }) =>
        member.condition === "ready"
          ? entry.count > 2 && entry.last > (member.startedAt ?? 0) + 120
          : member.condition !== "starting" || entry.last > (member.startedAt ?? 0) + 20,
      );
      if (!isProven && !(isSettled && isLasting)) continue;
      const setting = addressKeys[kind].map((key) => system.file?.settings.get(key)).find(Boolean);
      const unused = system.neighbours.find((one) => identityOf(one).role === kind);
      const apart = isProven && store?.placement === "deployed" ? servers[0] : undefined;
      report("unreachable", {
        at: (apart && lineOf(apart, "networks")) ?? setting?.value.at ?? lineOf(first),
        seen: [
          ...(why ? [why] : []),
          ...(unused
            ? [`the project has the service ${unused.service}, which Milvus does not dial`]
            : []),
          stateOf(first, system),
          ...describe(own, system),
        ],
        help: isKubernetes(system)
          ? "Check the address, that its Service has endpoints, and that no NetworkPolicy blocks the way."
          : undefined,
        commands: isKubernetes(system)
          ? [`${tool(system)} get services,endpointslices,networkpolicies`]
          : apart
            ? compose(
                system,
                `up -d --force-recreate ${shellWord(apart.service)} ${shellWord(first.service)}`,
              )
            : apply(system),
        params: { who: nameOf(first), store: kindNames[kind] },
      });
      return;
    }
  },
});
