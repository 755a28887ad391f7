/** `place`, `spread`, and the labels and annotations of pods. */
import { podSettings } from "../../../../grammar/pod-fields.ts";
import { taintEffects } from "../../../../targets/shared/kubernetes/settings.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { topologyKeys } from "../../../ir/target-settings.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import {
  block,
  type Maybe,
  optional,
  present,
  quoted,
  type Statement,
  statement,
} from "../statement.ts";
import { memberOf, pairs, settingAt, used } from "./statements.ts";

/** `shared` has the values for the roles, and for Attu, that have none of their own. */
export function placements(view: View, shared: YamlNode | undefined): Maybe[] {
  const settingsOf = (workload: Workload): Maybe[] => {
    const own = get(workload.node, "bookkeeper") ?? workload.node;
    const field = (name: string): YamlNode | undefined =>
      [workload.groupNode, own, takesShared(workload) ? shared : undefined]
        .map((one) => get(one, name))
        .find(isFilled);
    return [
      ...pairs("node-label", field("nodeSelector")),
      ...importTolerations(field("tolerations")),
      ...podSettings.map((setting) => settingAt(setting.keyword, get(own, setting.field))),
    ];
  };
  return byMember(view, settingsOf).map(([member, settings]) =>
    optional(block(`place ${member}`, settings)),
  );
}

export function takesShared({ product }: Workload): boolean {
  return product === "milvus" || product === "attu";
}

export function isFilled(node: YamlNode | undefined): boolean {
  return (node?.items?.length ?? node?.fields?.size ?? 0) > 0;
}

/** Converts all tolerations to `tolerate` statements, or none of them, to preserve their order. */
export function importTolerations(list: YamlNode | undefined): Statement[] {
  const settings = itemsAt(list).map((item) => {
    const words = ["key", "value"].flatMap((name) => textAt(item, name) || []);
    const operator = [undefined, "Exists", "Equal"][words.length];
    const [effect] = [...taintEffects].find(([, name]) => name === textAt(item, "effect")) ?? [];
    const fieldCount = words.length + (effect ? 2 : 1);
    const isPlain = entriesAt(item).length === fieldCount && textAt(item, "operator") === operator;

    const inner = [effect !== undefined && statement(`effect ${effect}`)];
    return isPlain && statement(`tolerate ${words.map(quoted).join(" ")}`, item.at, inner);
  });

  const keys = new Set(itemsAt(list).map((item) => textAt(item, "key")));
  return settings.every(Boolean) && keys.size === settings.length ? present(settings) : [];
}

/** `keys` are those of a role. The charts of the stores agree on theirs. */
export function podMetadata(
  view: View,
  keys: Readonly<Record<"label" | "annotate", string>>,
): Maybe[] {
  const storeKeys = { label: "podLabels", annotate: "podAnnotations" };
  return (["label", "annotate"] as const).flatMap((keyword) =>
    byMember(view, ({ node, product }) =>
      pairs("", get(node, (product === "milvus" ? keys : storeKeys)[keyword])),
    ).flatMap(([member, settings]) =>
      settings.map(({ words, at }) => optional(statement(`${keyword} pod ${member}${words}`, at))),
    ),
  );
}

/** The settings of each component. If all have the same, or all roles, `all` or `roles` stands for them. */
function byMember(
  view: View,
  settingsOf: (workload: Workload) => readonly Maybe[],
): (readonly [string, Statement[]])[] {
  const members = uniqueBy(used(view).filter(memberOf), memberOf);
  const named = (word: string, group: readonly Workload[]) => {
    const each = group.map((one) => [memberOf(one) ?? "", present(settingsOf(one))] as const);
    const texts = new Set(each.map(([, settings]) => settings.map(({ words }) => words).join()));
    return each.length > 1 && texts.size === 1 ? [[word, each[0]?.[1] ?? []] as const] : each;
  };
  const all = named("all", members);
  if (all.length === 1) return all;
  const roles = members.filter(({ product }) => product === "milvus");
  return [
    ...named("roles", roles),
    ...all.filter((_, index) => members[index]?.product !== "milvus"),
  ];
}

/**
 * It is not optional: the rules must know that the pods are apart. If the user's constraint selects them by other
 * labels than ours, it stays in the own file, and `omit` holds ours back.
 */
export function spread({ node, count }: Workload): Maybe {
  const [only, second] = itemsAt(node, "topologySpreadConstraints");
  const [over] =
    Object.entries(topologyKeys).find(([, key]) => key === textAt(only, "topologyKey")) ?? [];
  const isStrict =
    textAt(only, "maxSkew") === "1" && textAt(only, "whenUnsatisfiable") === "DoNotSchedule";
  const selects = isFilled(get(only, "labelSelector"));
  return (
    count > 1 &&
    over !== undefined &&
    isStrict &&
    selects &&
    !second &&
    statement(`spread ${over}`, only?.at)
  );
}
