/** Reads the edited project back before anything is written, and compares it with the old one. */

import { type Load, type SourceFile, spanOf } from "../../../../base/text/source.ts";
import { isSameTree, redefinitionsOf } from "../../../../compiler/read/includes.ts";
import {
  entriesAt,
  get,
  mapNode,
  spanOfNode,
  type YamlNode,
} from "../../../../compiler/read/node.ts";
import { currentText, resolvedOf } from "../../../../compiler/read/value.ts";
import type { Given, Store, View, Workload } from "../../../../compiler/read/view.ts";
import { loadYaml } from "../../../../compiler/read/yaml.ts";
import type { Obstacle } from "../../../import/draft.ts";
import type { EditedFile, EditRequest } from "../../../import/importer.ts";
import { replacedWorkloads } from "../../../import/ledger.ts";
import { missing } from "../../../import/plan.ts";
import { reader } from "../../../readers/compose/reader.ts";
import { viaScript } from "./obstacles.ts";

interface Proof {
  readonly obstacles: readonly Obstacle[];
  /** The variables that the project newly needs, and that no file sets. */
  readonly unset: readonly string[];
}

export function proveEdit(request: EditRequest, written: readonly EditedFile[]): Proof {
  const { before, after, files, variants } = request;
  const newFiles = new Map(written.map(({ path, text }) => [path, { name: path, text }]));
  const oldSources = before.files.map(({ source }) => source);
  const sources = oldSources.map((source, index) => ({
    ...source,
    text: newFiles.get(files.old[index] ?? "")?.text ?? source.text,
  }));
  // The edited file must name the project by itself, and the emitted services have no start script.
  const load: Load = (path, from) =>
    newFiles.get(path) ?? request.given.load?.(path, from) ?? missing;
  const given = { ...request.given, load, place: undefined, scripts: undefined };

  const edited = readProject(sources, given);
  if (edited?.mode === undefined)
    return { obstacles: [unreadableEdit(sources, oldSources)], unset: [] };

  const ofVariants = variants.flatMap((variant) => {
    const old = readProject([...oldSources.slice(0, 1), variant], request.given);
    const now = readProject([...sources.slice(0, 1), variant], given);
    const isSame = old && now && changedStores(old, now).length === 0;
    const what = `with ${variant.name}, the edited file would use other data`;
    return isSame ? [] : { what, span: undefined, help: viaScript };
  });
  const findings = [
    otherProject(before, edited),
    changedStores(before, edited),
    changedServices(request, edited),
    changedNetworks(before, edited),
    conflicts(before, after, edited),
    ofVariants,
  ];
  return {
    // Later findings often follow from the first.
    obstacles: findings.find((obstacles) => obstacles.length > 0) ?? [],
    unset: edited.required.filter((variable) => !before.required.includes(variable)),
  };
}

function readProject(sources: readonly SourceFile[], given: Given): View | undefined {
  const files = sources.flatMap((source) => loadYaml(source).value ?? []);
  return files.length < sources.length ? undefined : reader.read(files, given).value;
}

function unreadableEdit(
  sources: readonly SourceFile[],
  oldSources: readonly SourceFile[],
): Obstacle {
  const aliases = sources
    .flatMap((source) => loadYaml(source).diagnostics)
    .map(({ primary }) => primary.source.text.slice(primary.start, primary.end))
    .filter((text) => text.startsWith("*"));
  if (aliases[0] === undefined)
    return { what: "the edited file could not be read back", span: undefined, help: viaScript };

  const anchor = `&${aliases[0].slice(1)}`;
  const [span] = oldSources.flatMap((source) => {
    const word = [...source.text.matchAll(/&[^\s,[\]{}]+/g)].find(([text]) => text === anchor);
    return word ? spanOf(source, word.index, word.index + anchor.length) : [];
  });
  return {
    what: `a service of Milvus defines the anchor ${anchor}, which other lines use`,
    span,
    help: "Move the anchor to a top-level `x-` field, and import again.",
  };
}

function otherProject(before: View, edited: View): Obstacle[] {
  const [old, now] = [before, edited].map(({ place }) => currentText(place.project));
  const what = `the files name the project ${now}, and not ${old}`;
  const help = `Write ${old} there, and import again.`;
  return old === now ? [] : [{ what, span: get(before.root, "name")?.at, help }];
}

function changedStores(before: View, edited: View): Obstacle[] {
  const locationOf = ({ product, names, disks }: Store): string => {
    const paths = disks.map(({ source, below }) =>
      `${currentText(source)}/${below}`.replace(/\/$/, ""),
    );
    const prefixes = Object.values(names).map(currentText);
    return JSON.stringify([product, prefixes.sort(), [...new Set(paths)].sort()]);
  };
  const hasOtherLogin = (old: Store, now: Store): boolean =>
    (["user", "password"] as const).some((part) => {
      const [was, is] = [old, now].map(({ login }) => resolvedOf(login?.[part]));
      return Boolean(was && is) && was !== is;
    });

  return before.stores.flatMap((old, index) => {
    const now = edited.stores[index];
    if (now === undefined || locationOf(old) !== locationOf(now))
      return {
        what: `the data of ${old.product} would be elsewhere`,
        span: old.at,
        help: viaScript,
      };

    const help = "Give Milvus the login that the store has, also in .env, and import again.";
    const what = `Milvus would log in to ${old.product} with other credentials`;
    return hasOtherLogin(old, now) ? { what, span: old.login?.password?.at, help } : [];
  });
}

/** Each service that stays in the file must keep its fields, and the volumes and networks that they name. */
function changedServices({ before, after }: EditRequest, edited: View): Obstacle[] {
  const placesOf = ({ mounts, networks }: Workload): string =>
    JSON.stringify([
      mounts.map(({ source, backing }) => [currentText(source), backing]),
      networks.map(({ name }) => currentText(name)),
    ]);
  const replaced = replacedWorkloads(before, after);

  return [...before.workloads, ...before.neighbours]
    .filter((service) => !replaced.includes(service))
    .flatMap((old) => {
      const now = [...edited.workloads, ...edited.neighbours].find(({ name }) => name === old.name);
      if (now === undefined || !isSameTree(old.node, now.node)) {
        const help = "Write out what it takes from a service of Milvus, or give it another name.";
        return { what: `the edit would change the service ${old.name}`, span: old.at, help };
      }
      const what = `${old.name} has a volume or network whose key the emitted file needs`;
      const help = "Give it another key, and keep its real name with `name:`. Then import again.";
      return placesOf(old) === placesOf(now) ? [] : { what, span: old.at, help };
    });
}

/** Compose would recreate such a network, or could no longer create it after `down`. */
function changedNetworks(before: View, edited: View): Obstacle[] {
  const networksOf = ({ workloads, neighbours }: View) =>
    [...workloads, ...neighbours].flatMap(({ networks }) => networks);
  const optionsOf = ({ root }: View, key: string): YamlNode => {
    const fields = entriesAt(root, "networks", key);
    return mapNode(
      fields.filter(([name, { value }]) => value && name !== "name"),
      root.at,
    );
  };

  return networksOf(before)
    .filter(({ isExternal }) => !isExternal)
    .filter((old) =>
      networksOf(edited)
        .filter(({ name }) => currentText(name) === currentText(old.name))
        .some(({ key }) => !isSameTree(optionsOf(before, old.key), optionsOf(edited, key))),
    )
    .map(({ key }) => ({
      what: `the network ${key} has options that a program cannot declare`,
      span: get(before.root, "networks", key)?.keyAt,
      help: viaScript,
    }));
}

function conflicts(before: View, after: View, edited: View): Obstacle[] {
  return redefinitionsOf(edited.files[0]?.documents[0], after.root).map(({ section, key }) => ({
    what: `the emitted file declares ${section}.${key} too`,
    span: spanOfNode(get(before.root, section) ?? before.root),
    help: "Write this entry on a line of its own, or give it another key. Then import again.",
  }));
}
