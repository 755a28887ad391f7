import { uniqueBy } from "../../../base/text/lists.ts";
import { isNewerSeries } from "../../../catalog/version.ts";
import { get } from "../../../view/node.ts";
import { currentText, type Value } from "../../../view/value.ts";
import { settingOf, storeOf, type View } from "../../../view/view.ts";
import {
  ifMayBeNew,
  possiblyNew,
  unknownVariable,
} from "../../rules/configuration/unknown-variable.ts";
import {
  type IgnoredVariable,
  unreadByMilvus,
  unreadByOther,
} from "../../rules/configuration/unread-variables.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";
import { likelyVersion } from "../view-queries.ts";
import { renaming } from "./unread-variables.ts";

export const unknownVariableInYaml = defineYamlCheck(unknownVariable, {
  via: "view",
  isLocal: true,
  examples: {
    wrong: { standalone: "MINIO_BUCKET: vectors" },
    right: { standalone: "MINIO_BUCKET_NAME: vectors" },
  },
  check(context) {
    const { view, servers, unread, report } = context;
    // A built image or a script in another file can read anything.
    const plain = servers.filter(
      ({ name, node, command }) =>
        !get(node, "build") &&
        !unread.some(({ workload, cause }) => workload === name && cause?.kind === "field") &&
        !runsOtherFile(command),
    );
    const all = plain.flatMap((server) =>
      [...server.variables].map(([name, one]) => ({ name, server, ...one })),
    );
    for (const { name, at, isShared, server } of uniqueBy(
      all,
      (one) => `${one.server.product} ${one.name}`,
    )) {
      const { product, component, image, command } = server;
      if (isShared && (product !== "milvus" || isForOthers(view, name))) continue;
      const found =
        product === "milvus"
          ? unreadInFile(name, context)
          : unreadByOther(name, currentText(image));
      const isUsed =
        command.some(({ text }) => text.includes(name)) || at.source.text.includes(`$(${name})`);
      if (found === undefined || isUsed) continue;
      report(found.mayBeNew ? "newer" : "unread", {
        at,
        component,
        params: { variable: name, because: found.because },
        help: found.help,
        dataWarning: found.dataWarning,
      });
    }
  },
});

/** What a script in the command itself reads, it names. */
function runsOtherFile(command: readonly Value[]): boolean {
  const text = command.map(currentText).join(" ");
  const isServer = /milvus"? +run |etcd\b|server /.test(text);
  return (
    text !== "" &&
    (!isServer || /\.(?:sh|py)\b(?<!\/milvus\/tools\/[\w-]+\.sh)|envsubst|\bsource /.test(text))
  );
}

function unreadInFile(variable: string, context: LintContext): IgnoredVariable | undefined {
  const { view, version, hasSettings } = context;
  const usesKeys =
    hasSettings &&
    /^(?:s3|minio)$/.test(storeOf(view, "objects")?.product ?? "") &&
    currentText(settingOf(view, "minio.useIAM")) !== "true";
  if (usesKeys && /^AWS_(?:ACCESS_KEY_ID|SECRET_ACCESS_KEY)$/.test(variable))
    return {
      because: "Milvus only reads it when minio.useIAM is on",
      help: `Rename it to ${variable.replace("AWS", "MINIO")}.`,
    };
  const likely = likelyVersion(context);
  const found = unreadByMilvus(variable, likely);
  const because = `Milvus${version ? ` ${version}` : ""} doesn't read it`;
  if (found === undefined) return undefined;
  if (likely && isNewerSeries(likely)) return { because, ...possiblyNew };
  if (found.meant) return { because, ...renaming(found.meant) };
  return { because, ...(version && ifMayBeNew(variable, version)) };
}

/** An env_file also feeds Compose and the application. A ConfigMap is for the workloads that take it. */
function isForOthers({ target, workloads, neighbours }: View, name: string): boolean {
  const takes = [...workloads, ...neighbours].some(
    ({ product, variables }) => product !== "milvus" && variables.has(name),
  );
  return target === "compose" || takes || /^MILVUS_/.test(name);
}
