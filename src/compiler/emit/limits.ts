/** What a target cannot express of a cluster. An editor asks again after each keystroke, so the answer is kept. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { createCache } from "../../base/text/once.ts";
import type { Resolved } from "../model/origins.ts";
import type { Target } from "./target.ts";

const limits = createCache<readonly Diagnostic[]>();

export function limitsOf(target: Target, cluster: Resolved): readonly Diagnostic[] {
  return limits([target, cluster], () => target.supports(cluster));
}
