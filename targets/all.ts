/** All targets, already loaded, for the public API and tests. */
import type { Target } from "../src/compiler/target.ts";
import { emitters } from "./index.ts";

export const targets: readonly Target[] = await Promise.all(
  Object.values(emitters).map(({ load }) => load()),
);
