/** All targets, already loaded, for the public API and tests. */
import type { Target } from "../src/compiler/emit/target.ts";
import { targetEntries } from "./index.ts";

export const targets: readonly Target[] = await Promise.all(
  targetEntries.map(({ load }) => load()),
);
