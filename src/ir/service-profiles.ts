/** The Compose profiles that a program gives its services. */

import { once } from "../base/text/once.ts";
import type { IrPath } from "./origins.ts";
import type { Deployment } from "./schema.ts";
import { settingsNamed, wordFor, wordsOf } from "./target-settings.ts";

/** A `profiles` setting of `target compose`. */
export interface ProfileSetting {
  readonly path: IrPath;
  readonly components: readonly string[];
  readonly names: readonly string[];
}

/** The widest setting comes first, so that a narrower one overrides it. */
export const profileSettingsOf = once((deployment: Deployment): readonly ProfileSetting[] =>
  settingsNamed(deployment, "compose", "profiles")
    .map((setting): ProfileSetting => {
      const components = wordsOf(setting, "component");
      const path = ["targets", "compose", `profiles:${wordFor(deployment, components)}`] as const;
      return { path, components, names: [...new Set(wordsOf(setting, "names"))] };
    })
    .sort((a, b) => b.components.length - a.components.length),
);

/** Returns the profiles of a component or of its job. Without any, it always starts. */
export function profilesOf(name: string, deployment: Deployment): readonly string[] {
  const component = deployment.jobs.find((job) => job.name === name)?.component ?? name;
  const setting = profileSettingsOf(deployment).findLast(({ components }) =>
    components.includes(component),
  );
  return setting?.names ?? [];
}

/** Whether some choice of profiles starts a service, but not its dependency. */
export function mayStartWithout(own: readonly string[], ofDependency: readonly string[]): boolean {
  if (ofDependency.length === 0) return false;
  return own.length === 0 || own.some((name) => !ofDependency.includes(name));
}
