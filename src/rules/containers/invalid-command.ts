import { lacksProgram, originOf } from "../../catalog/image-traits.ts";
import { roleNames } from "../../catalog/products.ts";
import { commandOf } from "../../catalog/roles.ts";
import { isAtLeast, lineOf } from "../../catalog/version.ts";
import { suggest } from "../../diagnostics/suggest.ts";
import { etcdOption, programOf } from "../../read/cluster/commands.ts";
import { splitAddresses } from "../../read/cluster/dialled.ts";
import { hostOf } from "../../read/cluster/stores.ts";
import { get } from "../../read/node.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
import type { Workload } from "../../read/view.ts";
import type { Span } from "../../text/source.ts";
import { containerOf } from "../pods.ts";
import { isRole } from "../queries.ts";
import { defineFileRule, message } from "../rule.ts";
import { didYouMean } from "../view-queries.ts";
import type { Viewed } from "../yaml.ts";

export const invalidCommand = defineFileRule({
  code: "invalid-command",
  severity: "error",
  harm: "start",
  summary: "the command of Milvus or of a store cannot start it",
  why: "The container exits at once, and is restarted again and again.",
  help: "Correct the command.",
  source:
    "milvus-io/milvus cmd/milvus; etcd-io/etcd server/etcdmain/config.go; minio/minio dockerscripts",
  messages: {
    fails: message`the command of ${"name"} fails: ${"because"}`,
  },
  examples: {
    wrong: { standalone: "command: milvus standalone" },
    right: {},
  },
  check(context) {
    for (const server of context.servers) {
      const { name, component, command, image, node, isInstalled } = server;
      if (
        isInstalled ||
        get(node, "build") ||
        command.some((word) => resolvedOf(word) === undefined)
      )
        continue;
      const fault = faultOf(context, server, currentText(image));
      if (fault === undefined) continue;
      const { because, help, at = command[0]?.at ?? server.at } = fault;
      context.report("fails", { at, component, params: { name, because }, help });
    }
  },
});

interface Fault {
  readonly because: string;
  readonly help: string;
  readonly at?: Span | undefined;
}

function faultOf(context: Viewed, server: Workload, image: string): Fault | undefined {
  const words = server.command.map(currentText);
  const [first] = words;
  const origin = originOf(image);
  if (origin === "bitnami") return bitnamiFault(context, server);
  if (first === undefined || origin === undefined) return undefined;
  const program = first.slice(first.lastIndexOf("/") + 1);
  if (/^(?:milvus|etcd|minio|server) /.test(first))
    return {
      because: "it is one word with spaces",
      help: "Write each word as an item of the list.",
    };
  if (lacksProgram(image, program))
    return {
      because: `the image has no ${program}`,
      help: "Start the server itself, without a script.",
    };
  if (origin === "milvus") return milvusFault(context, words);
  if (origin === "etcd") return etcdFault(server, first);
  const replacesEntry =
    (get(containerOf(server), "command") ?? get(server.node, "entrypoint")) !== undefined;
  if (first === "server" && replacesEntry)
    return { because: '"server" is no program', help: "Put `minio` before it." };
  const hasFolder = words.some(
    (word) => /^[/.]|^https?:|^\w+$/.test(word) && !/^(?:minio|server)$/.test(word),
  );
  const isServer =
    words.includes("server") &&
    !hasFolder &&
    ![...server.variables.keys()].some((name) => /^MINIO_(?:VOLUMES|CONFIG)/.test(name));
  return isServer
    ? { because: "it names no folder for the data", help: "Write `minio server /data`." }
    : undefined;
}

function milvusFault(
  { version }: Viewed,
  [first = "", ...rest]: readonly string[],
): Fault | undefined {
  const help = "Write `milvus run standalone`, or another role in place of `standalone`.";
  if (first === "run" || roleNames.includes(first))
    return { because: `"${first}" is no program`, help };
  if (!/(?:^|\/)milvus$/.test(first)) return undefined;
  const [verb, role = ""] = rest;
  if (verb !== "run" || role === "") return { because: 'it lacks "run" and a role', help };
  if (![...roleNames, "mixture", "embedded", "cdc"].includes(role))
    return { because: `Milvus has no role "${role}"`, help: didYouMean(role, roleNames) ?? help };
  if (role === "mixture" && rest.length === 2)
    return {
      because: '"mixture" has no flags for its roles',
      help: "Add `-rootcoord -querycoord -datacoord -indexcoord`.",
    };
  // Before 2.6, the combined coordinator has another command.
  if (version === undefined || role !== "mixcoord" || isAtLeast(version, "2.6.0") || !isRole(role))
    return undefined;
  return {
    because: `Milvus ${version} has no role "${role}"`,
    help: `Write \`${commandOf(role, lineOf(version)).join(" ")}\`.`,
  };
}

/** The flags that hand-written files have. A flag is wrong only if it is like one of these. */
const etcdFlags = `name data-dir listen-client-urls advertise-client-urls listen-peer-urls initial-advertise-peer-urls
  initial-cluster initial-cluster-state initial-cluster-token auto-compaction-mode auto-compaction-retention
  quota-backend-bytes snapshot-count`;

function etcdFault(server: Workload, first: string): Fault | undefined {
  if (first.startsWith("-"))
    return {
      because: "it starts with a flag, and the image has no entry point",
      help: "Put `etcd` before the flags.",
    };
  if (etcdOption(server, "config-file") || programOf(server.command).script) return undefined;
  for (const word of programOf(server.command).words) {
    const [, flag] = /^--?([a-z][\w-]*)/.exec(word.text) ?? [];
    const near = flag ? suggest(flag, etcdFlags.split(/\s+/)) : undefined;
    if (near?.only && near.name !== flag)
      return {
        because: `etcd has no flag "${flag}"`,
        help: `Did you mean \`--${near.name}\`?`,
        at: word.at,
      };
  }
  const urls = etcdOption(server, "listen-client-urls");
  const name = splitAddresses(resolvedOf(urls) ?? "")
    .map(hostOf)
    .find((host) => /^[a-z][\w.-]*$/.test(host) && host !== "localhost");
  if (name)
    return {
      because: `etcd listens only on IP addresses, not on "${name}"`,
      help: "Listen on http://0.0.0.0:2379.",
      at: urls?.at,
    };
  if (urls === undefined || etcdOption(server, "advertise-client-urls")) return undefined;
  return {
    because: "etcd needs --advertise-client-urls beside --listen-client-urls",
    help: `Add \`--advertise-client-urls http://${server.hosts[0]}:2379\`.`,
    at: urls.at,
  };
}

function bitnamiFault(
  { unread }: Viewed,
  { name, product, command, variables }: Workload,
): Fault | undefined {
  const isPlain =
    product === "etcd" && command.length === 0 && !unread.some(({ workload }) => workload === name);
  if (
    !isPlain ||
    [...variables.keys()].some((one) =>
      /^(?:ALLOW_NONE_AUTHENTICATION|ETCD_ROOT_PASSWORD)/.test(one),
    )
  )
    return undefined;
  return {
    because: "Bitnami's etcd wants a password or ALLOW_NONE_AUTHENTICATION",
    help: 'Set ALLOW_NONE_AUTHENTICATION to "yes".',
  };
}
