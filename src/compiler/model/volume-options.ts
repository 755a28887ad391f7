/** The driver, its options and the labels that a program gives a Compose volume. */

import type { IrPath } from "./origins.ts";
import type { Deployment } from "./schema.ts";
import { type Place, settingsNamed, textOrVariableOf, wordsOf } from "./target-settings.ts";

type Pairs = readonly (readonly [name: string, value: Place])[];

/** A `volume-options` setting of `target compose`. */
export interface VolumeOptions {
  readonly path: IrPath;
  readonly key: string;
  readonly driver: string | undefined;
  readonly options: Pairs;
  readonly labels: Pairs;
}

export function volumeOptionsOf(deployment: Deployment): readonly VolumeOptions[] {
  const blocks = settingsNamed(deployment, "compose", "volume-options");
  return blocks
    .filter((block) => block.arguments.choice !== "off")
    .map((block) => {
      const inner = (wanted: string) => block.settings.filter(({ name }) => name === wanted);
      const pairsOf = (wanted: string): Pairs =>
        inner(wanted).map((setting) => [
          String(setting.arguments.key),
          textOrVariableOf(setting, "value") ?? "",
        ]);

      const key = String(block.arguments.key);
      const [driver] = wordsOf(inner("driver")[0], "name");
      const path = ["targets", "compose", `volume-options:${key}`] as const;
      return { path, key, driver, options: pairsOf("option"), labels: pairsOf("label") };
    });
}
