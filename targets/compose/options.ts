/** Reads the settings of `target compose { … }` from the IR. */
import type { Component, TargetSetting, TemplatePart } from "../../src/model/schema.ts";

/** A name or path, given literally or as an environment variable. */
export type Place = string | Extract<TemplatePart, { kind: "environment" }>;

/** The volume or folder for the data of some components. */
interface DataPlace {
  readonly members: readonly string[];
  readonly place: Place;
}

export interface Options {
  readonly project: Place | undefined;
  /** Folder for all volumes. */
  readonly folder: Place | undefined;
  /** `data` settings for individual components or groups, most specific last. The last match wins. */
  readonly places: readonly DataPlace[];
  readonly joins: readonly { readonly network: Place; readonly members: readonly string[] }[];
  readonly restart: string | undefined;
}

const everything = "all";

export function readOptions(
  settings: readonly TargetSetting[],
  components: readonly Component[],
): Options {
  const named = (name: string) => settings.filter((setting) => setting.name === name);
  const data = named("data").flatMap((setting) => {
    const place = readPlace(setting, "place");
    if (place === undefined) return [];
    const words = readWords(setting.arguments.component);
    const members = readMembers(words, components);
    // The IR expands `all` to the list of all components, so treat a full list as `all`. If there is only one
    // component, the list is ambiguous and counts as that component's name.
    const isAll =
      words.length === 0 ||
      words.includes(everything) ||
      (components.length > 1 && members.length === components.length);
    return [{ isAll, members, place }];
  });
  const [restart] = Object.values(named("restart").at(-1)?.arguments ?? {}).flatMap(readWords);
  return {
    project: readPlace(named("project").at(-1), "name"),
    folder: data.findLast(({ isAll }) => isAll)?.place,
    places: data
      .filter(({ isAll }) => !isAll)
      .map(({ members, place }) => ({ members, place }))
      .sort((a, b) => b.members.length - a.members.length),
    joins: named("join").flatMap((setting) => {
      const network = readPlace(setting, "network");
      const words = setting.settings
        .filter(({ name }) => name === "members")
        .flatMap((one) => readWords(one.arguments.members));
      return network === undefined ? [] : [{ network, members: readMembers(words, components) }];
    }),
    restart,
  };
}

/** The most specific `data` setting for this component, not counting `data all`. */
export function placeOf(component: Component, options: Options): DataPlace | undefined {
  return options.places.findLast(({ members }) => members.includes(component.name));
}

/** Expands component names, group names and `all` into component names. */
function readMembers(words: readonly string[], components: readonly Component[]): string[] {
  return components
    .filter(({ name, group }) =>
      words.some((word) => word === everything || word === name || word === group),
    )
    .map(({ name }) => name);
}

function readWords(argument: TargetSetting["arguments"][string] | undefined): readonly string[] {
  if (typeof argument === "string") return [argument];
  return Array.isArray(argument) ? argument : [];
}

/** Reads an argument that is either a literal or `env NAME ["default"]`. */
function readPlace(setting: TargetSetting | undefined, argument: string): Place | undefined {
  const value = setting?.arguments[argument];
  if (typeof value === "string") return value;
  const isPart = typeof value === "object" && !Array.isArray(value);
  return isPart && value.kind === "environment" ? value : undefined;
}
