/**
 * The commands that move the data of a Compose project. Until they replace compose.yaml, the old file and its data stay
 * valid, so an `up` may write new rows there. That is why each run copies everything anew.
 */
import type { Comparison, Side } from "../../../src/changes/pair.ts";
import type { Procedure } from "../../../src/changes/platform.ts";
import { inSteps } from "../../../src/changes/procedures/procedure.ts";
import {
  buildCommand,
  type Commands,
  folderIn,
  indented,
  type Rebuild,
  refuse,
  untilFailure,
} from "../../../src/changes/shell.ts";
import { changedNames } from "../../../src/changes/stores.ts";
import { isCheckFile } from "../../../src/read/cluster/data-check.ts";
import { itemsAt } from "../../../src/read/node.ts";
import type { Store } from "../../../src/read/view.ts";
import { pathWord, shellWord } from "../../../src/text/shell.ts";
import { checkFileName } from "../names.ts";
import {
  composeWith,
  dataCheckOf,
  findPlace,
  goneServices,
  helpers,
  type Mounted,
  mountsOf,
  placeOf,
  up,
} from "./docker.ts";
import { type Members, memberCopies } from "./members.ts";

interface Moves {
  /** Volumes and folders that are copied as they are, if Docker says that their place differs. */
  readonly files: readonly { readonly from: Mounted; readonly to: Mounted }[];
  readonly members: readonly {
    readonly product: string;
    readonly from: Members;
    readonly to: Members;
  }[];
}

const title =
  "These commands make the change and keep the data. Milvus is down while they run. If they stop, run them again. " +
  "They replace compose.yaml last, and keep the old data and compose.old.yaml:";

export function move(comparison: Comparison, rebuild: Rebuild): Procedure | undefined {
  const moves = movesOf(comparison);
  if (moves === undefined) return undefined;
  return detour(comparison, moves) ?? { title, commands: script(comparison, moves, rebuild) };
}

/** Undefined if any part of the data cannot be copied. */
function movesOf({ before, after, stores, kept }: Comparison): Moves | undefined {
  const [old, now] = [mountsOf(before), mountsOf(after)];
  const of = (mounts: readonly Mounted[], { workloads }: Store) =>
    mounts.filter(({ workload }) => workloads.includes(workload.name));
  const members = stores.flatMap(({ before: one, after: other }) => {
    const [[from, ...moreOld], [to, ...moreNew]] = [of(old, one), of(now, other)];
    const { product } = one;
    const isSame = product === other.product && changedNames(one, other).length === 0;
    if (!isSame || !Object.hasOwn(memberCopies, product) || !from || !to) return [];
    return { product, from: [from, ...moreOld] as const, to: [to, ...moreNew] as const };
  });
  const files = old.flatMap((from) => {
    const to = now.find(
      (one) => one.workload.name === from.workload.name && one.path === from.path,
    );
    return to === undefined || members.some((one) => one.from.includes(from)) ? [] : { from, to };
  });
  const isCopied = kept.every(({ before: one, after: other }) =>
    one.disks.every(
      ({ workload, path, below }) =>
        files.some(({ from }) => from.workload.name === workload) &&
        other.disks.some((disk) => disk.path === path && disk.below === below),
    ),
  );
  return isCopied && members.length === stores.length ? { files, members } : undefined;
}

/** The steps for a change that cannot be made at once. */
function detour(comparison: Comparison, { files, members }: Moves): Procedure | undefined {
  const grown = members.find(({ from, to }) => from.length > 1 && to.length > 1);
  if (grown !== undefined)
    return inSteps(`The old and the new members of ${grown.product} have the same names.`, [
      `Go to one member: \`storage ${grown.product}\`. Check your rows, then delete the volumes of the old members.`,
      `Go to \`storage ${grown.product}(${grown.to.length})\`.`,
    ]);
  const networksOf = ([{ workload }]: Members) => workload.networks.map(({ name }) => name.text);
  const mirrored = members.find(({ product }) => product === "minio");
  if (mirrored && !networksOf(mirrored.from).some((one) => networksOf(mirrored.to).includes(one)))
    return inSteps("The old and the new MinIO would have no network in common.", [
      "Change only the members of MinIO.",
      "Make the other changes.",
    ]);
  const destinations = [
    ...files.flatMap(({ from, to }) => (from.source === to.source ? [] : to)),
    ...members.flatMap(({ to }) => to),
  ];
  const isInside = (one: Mounted, other: Mounted) =>
    `${one.source}/`.startsWith(`${other.source}/`);
  const used = mountsOf(comparison.before);
  const taken = destinations.find((to) =>
    used.some((one) => isInside(to, one) || isInside(one, to)),
  );
  return (
    taken &&
    inSteps(`The new place of ${taken.workload.name} overlaps with one that is in use.`, [
      "Move the data to places that nothing uses. Check your rows, then empty the old places.",
      "Make the change that you want.",
    ])
  );
}

function script(comparison: Comparison, moves: Moves, rebuild: Rebuild): Commands {
  const { before, after } = comparison;
  const { files, options, out } = rebuild;
  const folder = pathWord(folderIn(rebuild, after.folder));
  const staged = (name: string) => `"$stage"/${shellWord(after.folder + name)}`;
  const home = oldFolder(before, after);
  const check = checkFileSteps(after, staged(checkFileName));
  return untilFailure([
    `stage=$(mktemp -d); trap 'rm -rf "$stage"' EXIT`,
    `${buildCommand(files, { ...options, out: [out] })} --stage "$stage"`,
    ...(home === "" ? [] : [`mkdir -p ${folder}`]),
    ...(folder === "." ? [] : [`cd ${folder}`]),
    "export COMPOSE_IGNORE_ORPHANS=1",
    home === "" ? 'old() { docker compose "$@"; }' : `old() (cd ${home} && docker compose "$@")`,
    `new() { ${composeWith("compose.next.yaml")} "$@"; }`,
    ...helpers(before),
    ...placeHelpers,
    `if ! cmp -s ${staged("compose.yaml")} compose.yaml; then`,
    ...indented([
      ...(home === "" ? [] : takeAlong(home)),
      ...check.provide,
      `cp ${staged("compose.yaml")} compose.next.yaml`,
      "new config --quiet",
      ...copyAll(comparison, moves, home),
      // One line, so that there are never two files that start the cluster.
      `mv compose.next.yaml compose.yaml${home && `; rm -f ${home}compose.yaml ${home}.env.example`}`,
    ]),
    "fi",
    ...check.replace,
    "rm -f compose.next.places",
    `[ ! -e ${staged(".env.example")} ] || cp ${staged(".env.example")} .`,
    // Keeps a script of that name that is the user's own.
    `[ ! -e ${staged("backup.sh")} ] || grep -sL milvusc:hash backup.sh | grep -q . || cp ${staged("backup.sh")} .`,
    up,
  ]);
}

/** The new file's containers need a script to mount, but the old file must keep its own until it is replaced. */
function checkFileSteps(
  { workloads }: Side,
  staged: string,
): { readonly provide: Commands; readonly replace: Commands } {
  const isMounted = workloads.some(({ node }) =>
    itemsAt(node, "command").some(({ value }) => isCheckFile(value)),
  );
  if (!isMounted) return { provide: [], replace: [] };
  const copy = `cp -p ${staged} .`;
  return {
    provide: [
      `[ -e ${checkFileName} ] || ${copy}`,
      `grep -q milvusc:hash ${checkFileName} || ${refuse(`${checkFileName} is your own file. Rename it.`)}`,
    ],
    replace: [copy],
  };
}

/** The way from the folder of the new file to that of the old one, with a final slash. Empty if it is the same. */
function oldFolder(before: Side, after: Side): string {
  if (before.folder === after.folder) return "";
  return pathWord(after.folder.replace(/[^/]+/g, "..") + before.folder);
}

function takeAlong(home: string): Commands {
  return [
    `[ ! -e compose.yaml ] || ${refuse("The new folder has another compose.yaml.")}`,
    `for file in $(command ls -A ${home} | grep -Ex '.env|secrets|(docker-)?compose.override.ya?ml'); do`,
    `  [ -e $file ] || cp -Rp ${home}$file .`,
    "done",
  ];
}

/**
 * `claim` empties a destination, but only if compose.next.places says that an earlier run found it empty. So it deletes
 * nothing but its own unfinished copy. For a destination with other files, it notes the command that would delete them.
 */
const placeHelpers: Commands = [
  `files() { tool 'find /new ! -type d -print -quit' -v "$1":/new:ro; }`,
  "claim() {",
  '  [ "$1" != "$2" ] || return 0',
  `  if grep -qsFx "$1 $2" compose.next.places; then tool 'find /new -mindepth 1 -delete' -v "$2":/new; fi`,
  '  found=$(files "$2")',
  `  [ -n "$found" ] || { printf '%s\\n' "$1 $2" >>compose.next.places; return; }`,
  `  case $2 in /*) delete="sudo rm -r" ;; *) delete="docker volume rm" ;; esac`,
  String.raw`  printf "  %s '%s'\n" "$delete" "$(printf %s "$2" | sed "s/'/'\\\\''/g")" >>"$stage"/full`,
  "}",
  "copy() {",
  '  [ "$1" != "$2" ] || return 0',
  '  [ -z "$(docker ps -q --filter volume="$1")" ] ||',
  `    ${refuse("Another project still uses the data. Check the name of the project.")}`,
  `  tool 'cp -a /old/. /new/; sync -f /new' -v "$1":/old:ro -v "$2":/new`,
  "}",
];

const refuseFull: Commands = [
  '[ ! -e "$stage"/full ] || {',
  '  echo "Nothing was changed, because a new place has files. If they are left from an earlier move,"',
  '  echo "they lack the newer rows. To DELETE them, run this, and then paste the commands again:"',
  '  cat "$stage"/full',
  '  echo "To start with these files instead, write allow data-left-behind and build again."; exit 1',
  "} >&2",
];

function copyAll({ before, after, isElsewhere }: Comparison, moves: Moves, home: string): Commands {
  const pairs = [
    ...moves.files,
    ...moves.members.flatMap(({ from: [from], to }) => to.map((one) => ({ from, to: one }))),
  ];
  const places = ({ from, to }: Moves["files"][number]) =>
    `${placeOf("old", from)} ${placeOf("new", to)}`;
  const sources = [...new Set(pairs.map(({ from }) => placeOf("old", from)))];
  const former = `${home}compose.old.yaml`;
  const gone = goneServices([before], after);
  const [oldCheck, newCheck] = [dataCheckOf(before), dataCheckOf(after)];
  return [
    "tidy",
    ...new Set(pairs.map(({ from }) => findPlace("old", from))),
    // Under a wrong project name, Docker has just created empty volumes.
    `found=$(for one in ${sources.join(" ")}; do files "$one"; done)`,
    "tidy",
    `[ -n "$found" ] || ${refuse("The old places are empty. Check .env and the name of the project.")}`,
    ...pairs.map((pair) => `${findPlace("new", pair.to)}; claim ${places(pair)}`),
    "tidy",
    ...refuseFull,
    ...(oldCheck ? [`old run --rm ${oldCheck}`] : []),
    "old stop",
    ...moves.members.flatMap(({ product, from, to }) => memberCopies[product]?.(from, to) ?? []),
    ...moves.files.map((pair) => `copy ${places(pair)}`),
    "tidy",
    `[ ! -e ${former} ] || cmp -s ${home}compose.yaml ${former} || mv ${former} ${home}"compose.old.$(date +%s).yaml"`,
    `cp ${home}compose.yaml ${former}`,
    // The marks are copied with the stores, so the next start compares these all the same.
    ...(newCheck ? [`new run --rm ${newCheck} 'rm -f /data/is'`] : []),
    ...(isElsewhere ? ["old down"] : gone === "" ? [] : [`old rm -f ${gone}`]),
  ];
}
