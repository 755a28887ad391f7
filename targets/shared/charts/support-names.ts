/** Reports the names for which the charts render objects that Kubernetes can't install. */

import type { IrPath } from "../../../src/ir/origins.ts";
import { type Installation, slotsOf } from "./installation.ts";
import { partName } from "./slots.ts";
import type { Reporter } from "./support-metadata.ts";

/** The names of objects and namespaces that Kubernetes' YAML parser reads as a number, a Boolean or null. */
const notText =
  /^(?:\d+(?:e-?\d+)?|0x[\da-f]+|0o[0-7]+|0b[01]+|y|n|yes|no|on|off|true|false|null)$/;

export function checkNames(layout: Installation, { unsupported, isWritten }: Reporter): void {
  const { name: release, namespace, target, options } = layout;
  const setting = target === "helm" ? "release" : "name";
  const placeOf = (...settings: readonly string[]): IrPath =>
    settings.map((one) => options.pathOf(one as "release")).find(isWritten) ?? [];

  // The operator writes its own objects itself, and adds a suffix to the name of each release.
  const hasCharts =
    target === "helm" || slotsOf(layout, "metadata", "objects", "brokers", "messages").length > 0;
  if (hasCharts && notText.test(namespace))
    unsupported(
      "notText",
      placeOf("namespace"),
      { name: namespace },
      "Choose another `namespace`.",
    );
  if (target === "helm" && notText.test(release))
    unsupported(
      "notText",
      placeOf(setting),
      { name: release },
      "Set another `release` in the `target` block.",
    );

  // Each chart leaves out its own suffix if the name of the release already contains it.
  const owners = slotsOf(layout, "metadata", "objects", "brokers").flatMap(({ slot }) =>
    [slot.section, ...(slot.kind === "brokers" ? ["zookeeper"] : [])].map((part) => ({
      part,
      name: partName(layout.subchart(slot.section).release, part),
    })),
  );
  const byName = Map.groupBy(
    [{ part: "Milvus", name: layout.fullName }, ...owners],
    ({ name }) => name,
  );
  for (const [name, [one, other]] of byName)
    if (one && other)
      unsupported(
        "sameName",
        placeOf("fullname-override", setting),
        { name, one: one.part, other: other.part },
        `Set \`${setting}\` in the \`target ${target}\` block to a name without "${other.part}".`,
      );
}
