import {
  exceptionVariables,
  headlessName,
  keepsDefaultExceptions,
  listProxied,
  type Peer,
} from "../../../ir/http-proxy.ts";
import { isLoopback } from "../../../ir/queries.ts";
import type { Component } from "../../../ir/schema.ts";
import { append, writeWithin } from "../fixes.ts";
import { isForCompose, listed, variableOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const proxiedPeers = defineRule({
  code: "proxied-peers",
  // Almost certainly a mistake, but it works if the proxy can reach the containers. So only production gets an error.
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "connections inside the cluster go through an outbound HTTP proxy",
  why: "If the HTTP proxy can't reach the containers, Milvus will never become ready.",
  help: "Add the IP ranges of the Milvus containers and the host names of the data stores to NO_PROXY.",
  source:
    "grpc/grpc-go Documentation/proxy.md, internal/transport/proxy.go @1.58.3, " +
    "internal/resolver/delegatingresolver @1.80.0; golang.org/x/net/http/httpproxy; " +
    "minio/minio-go transport.go; milvus-io/milvus internal/util/grpcclient/client.go",
  messages: {
    bare: message`"${"component"}" will connect to ${"peers"} through the HTTP proxy in ${"proxy"}, because NO_PROXY
      isn't set`,
    left: message`"${"component"}" will connect to ${"peers"} through the HTTP proxy in ${"proxy"}, because
      ${"exceptions"} is missing ${"names"}`,
  },
  examples: {
    wrong: 'standalone { variables { HTTPS_PROXY "http://proxy" } }',
    right: 'standalone { variables { HTTPS_PROXY "http://proxy"; NO_PROXY "172.16.0.0/12,etcd" } }',
  },
  check({ deployment, targets, names: namesInFile, nameOf, written, report }) {
    const isOnlyEmittedCompose = namesInFile === undefined && targets.join() === "compose";
    for (const component of deployment.components) {
      if (isOnlyEmittedCompose && keepsDefaultExceptions(component, deployment)) continue;

      const known = exceptionsOf(component);
      if (known === undefined) continue;
      const left = listProxied(component, deployment, isForCompose(targets))
        .map(({ proxy, peers }) => ({
          proxy,
          peers: peers.filter((one) => !bypassesProxy(one, known)),
        }))
        .filter(({ peers }) => peers.length > 0);
      const [first] = left;
      if (first === undefined) continue;
      const peers = left.flatMap((one) => one.peers);
      const params = {
        component: nameOf(component.name),
        peers: listed(peers.map(({ name }) => nameOf(name))),
        proxy: listed([...new Set(left.map(({ proxy }) => proxy))]),
      };
      const wanted = new Set(peers.flatMap(({ addresses }) => addresses));
      const names = [...wanted].filter((one) => !known.entries.includes(one)).join(",");
      const pathOf = (name: string) => ["components", component.name, "variables", name] as const;
      if (known.written === undefined) {
        const isEmpty = exceptionVariables.some((name) => written(pathOf(name)) !== undefined);
        const add = append("set `NO_PROXY`", `; NO_PROXY "${names}"`);
        report("bare", { at: pathOf(first.proxy), params, fixes: isEmpty ? [] : [add] });
      } else {
        const { name, text } = known.written;
        report("left", {
          at: pathOf(name),
          params: { ...params, exceptions: name, names: names.replaceAll(",", ", ") },
          fixes: [writeWithin("add the missing entries to the list", text, `${text},${names}`)],
        });
      }
    }
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    help:
      "Add the host names of the data stores to NO_PROXY. For a " +
      "distributed cluster, also add the containers' IP range.",
    examples: {
      wrong: { standalone: "HTTPS_PROXY: http://proxy.internal:3128" },
      right: {
        standalone: [
          "HTTPS_PROXY: http://proxy.internal:3128",
          "NO_PROXY: localhost,127.0.0.1,etcd,minio,standalone,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16",
        ],
      },
    },
  },
});

interface Exceptions {
  readonly written?: { readonly name: string; readonly text: string };
  readonly entries: readonly string[];
}

/** Parses NO_PROXY. Returns undefined if its value is not a literal. */
function exceptionsOf(component: Component): Exceptions | undefined {
  for (const name of exceptionVariables) {
    const value = variableOf(component, name);
    if (value === undefined || value === "") continue;
    if (typeof value !== "string") return undefined;
    const entries = value.split(",").map((entry) => entry.trim().toLowerCase());
    return { written: { name, text: value }, entries };
  }
  return { entries: [] };
}

/** Matches the leading dot and the port in a NO_PROXY entry such as `.etcd:2379`. */
const aroundName = /^\.|:\d+$/g;
const range = /^[\d.]+\/\d+$|^[\da-f:]+\/\d+$/;
const linkLocal = /^169\.254\.|^fe80:/;

function isLocalRange(entry: string): boolean {
  return isLoopback(entry.replace(/\/.*/, "")) || linkLocal.test(entry);
}

function bypassesProxy({ component, addresses }: Peer, { entries }: Exceptions): boolean {
  if (entries.includes("*")) return true;
  if (component === undefined)
    return entries.some((entry) => range.test(entry) && !isLocalRange(entry));
  const bare = entries.map((entry) => entry.replace(aroundName, ""));
  const members = addresses.filter((name) => name !== headlessName(component));
  if (members.every((name) => bare.includes(name))) return true;
  // Also accept entries such as `prod-etcd`, because some targets add a prefix or suffix to the name.
  return bare.some((entry) => {
    const isOwn = entry === component || members.includes(entry);
    return !isOwn && `-${entry.replaceAll(".", "-")}-`.includes(`-${component}-`);
  });
}
