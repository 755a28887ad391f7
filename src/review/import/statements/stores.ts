/** `storage` and `external`: which stores Milvus uses, and how it reaches them. */

import type { Span } from "../../../base/text/source.ts";
import { isLikeMinio, productOf } from "../../../catalog/products.ts";
import { findUnsafeLogStore } from "../../../catalog/stores/woodpecker-log.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { healScriptOf } from "../../../view/cluster/healing.ts";
import { serverCredential } from "../../../view/cluster/object-servers.ts";
import { findUnsyncedServer } from "../../../view/cluster/sync.ts";
import { resolvedOf, type Value } from "../../../view/value.ts";
import { type Store, settingOf, type View, type Workload } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { type Maybe, optional, quoted, type Statement, statement } from "../statement.ts";
import { credentials } from "./passwords.ts";
import { fixedSetting, fixedText, isTrue } from "./values.ts";

export function serversOf({ workloads }: View, store: Store): readonly Workload[] {
  if (store.placement !== "deployed") return [];
  return workloads.filter(({ name, isTask }) => store.workloads.includes(name) && !isTask);
}

export function storeStatement(draft: Draft, store: Store): Statement {
  if (store.placement === "external") return external(draft, store);
  const [server] = serversOf(draft.view, store);
  const members = store.members > 1 ? `(${store.members})` : "";
  // If the two sides differ, the server's login is kept: its other clients use it too.
  const login = {
    user: (server && serverCredential(server, "user")) ?? store.login?.user,
    password: (server && serverCredential(server, "password")) ?? store.login?.password,
  };
  const hasLogin = productOf(store.product)?.wellKnownCredentials !== undefined;
  const at = server?.countAt ?? server?.at ?? store.at;
  return statement(`storage ${store.product}${members}`, at, [
    hasLogin && credentials(draft, store, login),
    ...durabilitySettings(draft, store, at),
    store.product === "pulsar" &&
      store.members > 1 &&
      draft.view.place.project !== undefined &&
      fixedSetting(draft, "cluster-name", store.identity),
  ]);
}

/**
 * Returns `sync` and `heal` for an object store, so that it keeps running as it does. An adoption has `defaults chart`,
 * under which both are off unless they are written.
 */
function durabilitySettings(
  { view, isAdoption }: Draft,
  store: Store,
  at: Span | undefined,
): Maybe[] {
  // SeaweedFS syncs in its health check, and an import replaces all health checks.
  if (store.kind !== "objects" || store.product === "seaweedfs") return [];

  const servers = view.workloads.filter(
    ({ name, isTask }) => store.workloads.includes(name) && !isTask,
  );
  const healScript = servers[0] && healScriptOf(servers[0]);
  const healOn = healScript && statement("heal on", healScript.at);
  if (isAdoption) return [healOn];

  const isUnsynced = findUnsyncedServer(store, servers, view) !== undefined;
  const mustBeWritten = findUnsafeLogStore(view.stores) === store;
  const canHeal = store.members > 1 && isLikeMinio(store.product);
  return [
    isUnsynced
      ? statement("sync off not-inherited", at)
      : mustBeWritten && statement("sync on", at),
    healOn || (canHeal && statement("heal off not-inherited", at)),
  ];
}

function external(draft: Draft, store: Store): Statement {
  const account = resolvedOf(store.names.account);
  const title = store.kind === "objects" ? "the object store" : store.product;
  const addresses = store.addresses.map((address) => {
    // A name that is reserved for invalid hosts keeps the other rules running.
    const text = fixedText(draft, address, `the address of ${store.product}`, store.product);
    if (text === undefined || isOwnHost(text.replace(/:\d+$/, "")))
      draft.obstacles.push({
        what: `milvusc can't tell where ${title} runs, because Milvus is set to connect to ${address.text}`,
        span: address.at ?? draft.view.workloads.find(({ product }) => product === "milvus")?.at,
        help: "Set the address that Milvus really uses. Inside a container, localhost means that container itself.",
      });
    // `missing-value` reports an address without a port, and the other rules can run with any.
    const lacksPort = draft.isCheck && text !== undefined && /^[\w.-]+$/.test(text);
    const host = lacksPort ? `${text}:443` : (text ?? `${store.product}.invalid:443`);
    if (account && !host.includes(".blob.")) return quoted(`${account}.blob.${host}`);
    return host.split(",").map(quoted).join(", ");
  });
  const words = `external ${store.product} ${addresses.join(", ")}`;
  const settings = { metadata, objects, queue }[store.kind](draft, store);
  return statement(words, store.addresses[0]?.at ?? store.at, settings);
}

function metadata(draft: Draft, store: Store): Maybe[] {
  const tls = settingOf(draft.view, "etcd.ssl.enabled");
  // `credentials` would fill in what the login lacks, and so hide the mistake from `invalid-etcd-login`.
  const isIncomplete = draft.isCheck && !(store.login?.user?.text && store.login.password?.text);
  return [
    isTrue(tls) &&
      !draft.isAdoption &&
      statement("tls on", tls?.at, certificates(draft, "etcd-tls", tls, true)),
    isTrue(settingOf(draft.view, "etcd.auth.enabled")) &&
      !isIncomplete &&
      // The operator takes a login from a Secret only together with `tls`, which an adoption does not write.
      optional(credentials(draft, store, store.login), isTrue(tls)),
  ];
}

function objects(draft: Draft, store: Store): Maybe[] {
  const { view } = draft;
  const tls = settingOf(view, "minio.useSSL");
  const isUsual = isTrue(tls) === resolvedOf(store.addresses[0])?.endsWith(":443");
  return [
    fixedSetting(draft, "bucket", store.names.bucket) || statement("bucket unknown"),
    fixedSetting(draft, "region", settingOf(view, "minio.region")),
    !isUsual && statement(`tls ${isTrue(tls) ? "on" : "off"}`, tls?.at),
    !isTrue(settingOf(view, "minio.useIAM")) && credentials(draft, store, store.login),
  ];
}

function queue(draft: Draft, store: Store): Maybe[] {
  const isKafka = store.product === "kafka";
  const protocol = settingOf(draft.view, isKafka ? "kafka.securityProtocol" : "pulsar.address");
  const hasLogin = isKafka && !!store.login?.password?.text;
  return [
    /SSL$|^pulsar\+ssl:/.test(resolvedOf(protocol) ?? "") && statement("tls on", protocol?.at),
    ...["tenant", "namespace"].map((name) => pulsarName(draft, store, name)),
    hasLogin && fixedSetting(draft, "sasl", settingOf(draft.view, "kafka.saslMechanisms")),
    hasLogin && credentials(draft, store, store.login),
  ];
}

/** A variable, and the default, are left to `config`. */
function pulsarName(draft: Draft, { names }: Store, keyword: string): Maybe {
  const key = `pulsar.${keyword}`;
  const value = names[key];
  const isOwn = value?.kind === "known" && value.text !== productOf("pulsar")?.dataKeys?.[key];
  return isOwn && fixedSetting(draft, keyword, value);
}

/** The settings of a `tls` block. Programs take certificates only from Secrets with the standard keys. */
export function certificates(
  draft: Draft,
  suffix: string,
  cause: Value | undefined,
  hasAuthority: boolean,
): Maybe[] {
  const secret = `${draft.name}-${suffix}`;
  const files = hasAuthority ? "tls.crt, tls.key and ca.crt" : "tls.crt and tls.key";
  draft.tasks.push({
    what: `put the certificate into the folder secrets/${secret}, as ${files}`,
    span: cause?.at,
  });
  return [
    statement(`certificate secret ${secret}`),
    hasAuthority && statement(`ca secret ${secret}`),
  ];
}
