/** What `invalid-command` asks of each program: why it would exit at once. */

import { suggest } from "../../../base/diagnostics/suggest.ts";
import type { Span } from "../../../base/text/source.ts";
import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { commandOf } from "../../../catalog/milvus/roles.ts";
import {
  etcdFlags,
  etcdForms,
  etcdWithUnknownFlags,
  flagOfVariable,
  isEtcdFlag,
  milvusFlags,
  minioConsole,
  minioLogins,
  minioWithoutGateway,
} from "../../../catalog/options.ts";
import { roleNames } from "../../../catalog/products.ts";
import { isAtLeast, lineOf } from "../../../catalog/version.ts";
import { isRole } from "../../../compiler/passes/queries.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { etcdOption, flagOf, programOf } from "../../../view/cluster/commands.ts";
import { splitAddresses } from "../../../view/cluster/dialled.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { get } from "../../../view/node.ts";
import { currentText, resolvedOf, type Value } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { containerOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { didYouMean } from "../view-queries.ts";

export interface Fault {
  readonly because: string;
  readonly help: string;
  readonly at?: Span | undefined;
  /** It is not certain for every release. */
  readonly isLikely?: true;
}

/** The flags of a command, without their dashes and values. */
function flagsIn(words: readonly Value[]): readonly (readonly [flag: string, word: Value])[] {
  return words.flatMap((word) => {
    const [, flag] = /^--?([a-z][\w-]*)/.exec(word.text) ?? [];
    return flag === undefined ? [] : [[flag, word] as const];
  });
}

/** The image finds its program and libraries through these. */
const searchPaths = [
  ["PATH", "/milvus/bin"],
  ["LD_LIBRARY_PATH", "/milvus/lib"],
] as const;

export function milvusFault(
  { version }: LintContext,
  { command, variables }: Workload,
): Fault | undefined {
  const [first = "", verb, role = "", ...rest] = command.map(currentText);
  const help = "Use `milvus run standalone`, or another role instead of `standalone`.";
  if (first === "run" || roleNames.includes(first))
    return { because: `"${first}" isn't an executable`, help };
  if (!/(?:^|\/)milvus$/.test(first)) return undefined;
  if (!/^(?:(?:\/milvus\/|\.\/)?bin\/)?milvus$/.test(first))
    return { because: `the executable is /milvus/bin/milvus, not ${first}`, help };
  for (const [name, folder] of searchPaths.slice(first === "milvus" ? 0 : 1)) {
    const { value, at } = variables.get(name) ?? {};
    if (value?.kind === "known" && !value.text.includes(folder))
      return {
        because: `your ${name} replaces the image's value and doesn't include ${folder}`,
        help: `Add ${folder} to ${name}.`,
        at,
        isLikely: true,
      };
  }
  if (verb !== "run" || role === "")
    return { because: `it's missing "run" followed by a role`, help };
  if (![...roleNames, "mixture", "embedded"].includes(role))
    return { because: `Milvus has no role "${role}"`, help: didYouMean(role, roleNames) ?? help };
  if (role === "mixture" && rest.length === 0)
    return {
      because: '"mixture" needs flags that say which roles to run',
      help: "Add `-rootcoord -querycoord -datacoord -indexcoord`.",
    };
  // Go stops reading flags at the first other word.
  const [flag, word] =
    (rest[0]?.startsWith("-") && flagsIn(command).find(([one]) => !milvusFlags.includes(one))) ||
    [];
  if (flag)
    return {
      because: `Milvus has no flag "${flag}"`,
      help: "Remove the flag. Milvus reads its settings from environment variables and /milvus/configs/user.yaml.",
      at: word?.at,
    };
  // Before 2.6, the combined coordinator has another command.
  if (version === undefined || role !== "mixcoord" || isAtLeast(version, "2.6.0") || !isRole(role))
    return undefined;
  return {
    because: `Milvus ${version} has no role "${role}"`,
    help: `Use \`${commandOf(role, lineOf(version)).join(" ")}\`.`,
  };
}

export function etcdFault({ unread }: LintContext, server: Workload): Fault | undefined {
  const { words, script } = programOf(server.command);
  if (words[0]?.text.startsWith("-"))
    return {
      because: "it starts with a flag, but the image has no entrypoint",
      help: "Put `etcd` before the flags.",
    };
  if (etcdOption(server, "config-file") || script) return undefined;
  const [flag, word] = flagsIn(words).find(([one]) => !isEtcdFlag(one)) ?? [];
  if (flag) {
    const near = suggest(flag, etcdFlags());
    const help = near ? `Did you mean \`--${near.name}\`?` : "Remove the flag.";
    const fault = { because: `etcd has no flag "${flag}"`, help, at: word?.at };
    const release = releaseOf(currentText(server.image));
    if (!/^v?\d/.test(release) || !isReleaseAtLeast(release, etcdWithUnknownFlags)) return fault;
    const because = `${fault.because}, unless it's a newer flag that milvusc doesn't know yet`;
    return { ...fault, because, isLikely: true };
  }
  const hasAll = !unread.some(({ workload }) => workload === server.name);
  return etcdValueFault(server) ?? etcdClientFault(server, hasAll) ?? etcdPeerFault(server, hasAll);
}

/** The text of an option. Empty if it is not set, or if a shell or the pod completes it. */
function etcdText(server: Workload, flag: string): string {
  const text = resolvedOf(etcdOption(server, flag)) ?? "";
  return /[$<]/.test(text) ? "" : text;
}

function etcdValueFault(server: Workload): Fault | undefined {
  const variables = [...server.variables.keys()].map(flagOfVariable);
  for (const flag of [
    ...flagsIn(programOf(server.command).words).map(([one]) => one),
    ...variables,
  ]) {
    const [, form, wanted] = etcdForms.find(([pattern]) => pattern.test(flag)) ?? [];
    const text = form && isEtcdFlag(flag) ? etcdText(server, flag) : "";
    if (!text || form?.test(text)) continue;
    const quotes = /^["']/.test(text) ? " Here, the quotes are read as part of the value." : "";
    return {
      because: `etcd doesn't accept ${text} as the value of "${flag}"`,
      help: `Use ${wanted}.${quotes}`,
      at: etcdOption(server, flag)?.at,
    };
  }
  return undefined;
}

function etcdClientFault(server: Workload, hasAll: boolean): Fault | undefined {
  const urls = etcdOption(server, "listen-client-urls");
  const name = splitAddresses(etcdText(server, "listen-client-urls"))
    .map(hostOf)
    .find((host) => /^[a-z][\w.-]*$/.test(host) && host !== "localhost");
  if (name)
    return {
      because: `etcd can only listen on IP addresses, not on the host name "${name}"`,
      help: "Set `listen-client-urls` to http://0.0.0.0:2379.",
      at: urls?.at,
    };
  if (!hasAll || urls === undefined || etcdOption(server, "advertise-client-urls"))
    return undefined;
  return {
    because: "etcd requires `--advertise-client-urls` when `--listen-client-urls` is set",
    help: `Add \`--advertise-client-urls http://${server.hosts[0]}:2379\`.`,
    at: urls.at,
  };
}

/** A new member must find itself in `initial-cluster`. etcd renames the member of its default cluster by itself. */
function etcdPeerFault(server: Workload, hasAll: boolean): Fault | undefined {
  const cluster = etcdText(server, "initial-cluster");
  const name = etcdOption(server, "name") ? etcdText(server, "name") : "default";
  if (!hasAll || !cluster || !name || cluster === "default=http://localhost:2380") return undefined;
  const at = etcdOption(server, "initial-cluster")?.at;
  const [, own] =
    cluster
      .split(",")
      .map((one) => one.split("="))
      .find(([one]) => one === name) ?? [];
  if (own === undefined)
    return {
      because: `\`initial-cluster\` doesn't list this member's name, "${name}"`,
      help: "Use the same member name in `--name` and `--initial-cluster`.",
      at,
    };
  const option = etcdOption(server, "initial-advertise-peer-urls");
  const advertised = option
    ? etcdText(server, "initial-advertise-peer-urls")
    : "http://localhost:2380";
  // etcd resolves both, so two names can be the same member.
  const kindOf = (url: string): string => {
    const [address = ""] = splitAddresses(url);
    return `${isOwnHost(hostOf(address))} ${address.split(":").at(-1)}`;
  };
  if (!advertised || advertised.includes(",") || kindOf(advertised) === kindOf(own))
    return undefined;
  return {
    because: `\`initial-cluster\` lists this member at ${own}, but it advertises ${advertised} to its peers`,
    help: `Use \`--initial-advertise-peer-urls ${own}\`.`,
    at: option?.at ?? at,
  };
}

export function minioFault({ unread }: LintContext, server: Workload): Fault | undefined {
  const { command, variables, image, node } = server;
  const words = command.map(currentText);
  const release = releaseOf(currentText(image));
  const replacesEntry =
    (get(containerOf(server), "command") ?? get(node, "entrypoint")) !== undefined;
  if (words[0] === "server" && replacesEntry)
    return { because: `"server" isn't an executable`, help: "Put `minio` before `server`." };
  // The entry point puts `minio` before any other first word.
  if (/^(?:\/|(?:ba)?sh$)/.test(words[0] ?? "") && !replacesEntry)
    return {
      because: `the image's entrypoint turns it into "minio ${words[0]}"`,
      help: `Move ${words[0]} to \`${containerOf(server) ? "command" : "entrypoint"}\`.`,
    };
  if (words.slice(0, 2).includes("gateway") && isReleaseAtLeast(release, minioWithoutGateway))
    return {
      because: "this MinIO release has no gateway mode",
      help: "Connect Milvus directly to the object store behind the gateway.",
    };
  if (!words.includes("server")) return undefined;
  const hasAll =
    !unread.some(({ workload }) => workload === server.name) &&
    ![...variables.keys()].some((name) => /^MINIO_(?:CONFIG|\w+_FILE$)/.test(name));
  const hasFolder = words.some(
    (word) => /^[/.$]|^https?:|^\w+$/.test(word) && !/^(?:minio|silo|server)$/.test(word),
  );
  if (hasAll && !hasFolder && !variables.has("MINIO_VOLUMES"))
    return { because: "it doesn't specify a data folder", help: "Use `minio server /data`." };
  const checksLogin = hasAll && isReleaseAtLeast(release, minioConsole);
  return minioPortFault(server, release) ?? (checksLogin ? minioLoginFault(server) : undefined);
}

function minioPortFault(server: Workload, release: string): Fault | undefined {
  const flag = flagOf(server, "console-address");
  if (flag && /^RELEASE/.test(release) && !isReleaseAtLeast(release, minioConsole))
    return {
      because: "this MinIO release has no `--console-address` flag",
      help: "Remove the flag.",
      at: flag.at,
    };
  const [api, web] = [
    flagOf(server, "address") ?? variable(server, "MINIO_ADDRESS"),
    flag ?? variable(server, "MINIO_CONSOLE_ADDRESS"),
  ];
  const odd = [api, web].find((one) => /^(?![\w.:[\]-]*:\d+$)[^$<]+$/.test(resolvedOf(one) ?? ""));
  if (odd)
    return {
      because: `MinIO doesn't accept ${currentText(odd)} as an address`,
      help:
        "Use a colon followed by the port, such as :9001. In a YAML list, " +
        "quotes inside an item become part of the value.",
      at: odd.at,
    };
  if (web === undefined || currentText(web) !== (currentText(api) || ":9000")) return undefined;
  return {
    because: "MinIO's web UI and API are on the same port",
    help: "Give the web UI a different port, such as :9001.",
    at: web.at,
  };
}

function minioLoginFault({ variables }: Workload): Fault | undefined {
  const pair: readonly string[] =
    minioLogins.find((one) => one.some((name) => variables.has(name))) ?? [];
  const [set, other] = [
    pair.find((name) => variables.has(name)),
    pair.find((name) => !variables.has(name)),
  ];
  if (set === undefined || other === undefined) return undefined;
  return {
    because: `MinIO requires ${other} when ${set} is set`,
    help: `Set ${other}.`,
    at: variables.get(set)?.at,
  };
}

export function bitnamiFault({ unread }: LintContext, server: Workload): Fault | undefined {
  const { name, product, command, variables } = server;
  const isPlain =
    product === "etcd" && command.length === 0 && !unread.some(({ workload }) => workload === name);
  const isDecided = [...variables.keys()].some((one) =>
    /^(?:ALLOW_NONE_AUTHENTICATION|ETCD_ROOT_PASSWORD)/.test(one),
  );
  if (!isPlain || isDecided) return undefined;
  return {
    because: "Bitnami's etcd requires either a root password or ALLOW_NONE_AUTHENTICATION",
    help: 'Set ALLOW_NONE_AUTHENTICATION to "yes".',
  };
}
