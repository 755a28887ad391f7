/** The registry of the codes with which `apply` and `destroy` refuse. `explain` and the manual's tables print it. */
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { dataRefusals } from "./data.ts";
import { outageRefusals } from "./outages.ts";
import { ownerRefusals } from "./owners.ts";
import { prerequisiteRefusals } from "./prerequisites.ts";
import { procedureRefusals } from "./procedures.ts";

const groups = {
  data: dataRefusals,
  "upgrades and migrations": procedureRefusals,
  "other owners and jobs": ownerRefusals,
  "avoidable outages": outageRefusals,
  prerequisites: prerequisiteRefusals,
} as const;

type Group = keyof typeof groups;

/** The code of a kind of change or of a diagnostic, which has its description there. */
type ForwardedCode = string & { readonly isForwarded: true };

export type RefusalCode = { [Name in Group]: keyof (typeof groups)[Name] }[Group] | ForwardedCode;

interface Description {
  /** When the run is refused, as a clause. */
  readonly summary: string;
  /** What would happen otherwise. */
  readonly why: string;
  /** All remedies, for `explain`. A refusal prints only the one that fits. */
  readonly help: string;
}

export interface Refusal {
  readonly code: RefusalCode;
  /** One cause. No plan is printed above it. */
  readonly reason: string;
  /** One next step: sentences, and indented commands. */
  readonly remedy: readonly string[];
}

export interface RefusalKind extends Description {
  readonly code: string;
  readonly group: string;
}

export const refusalKinds: readonly RefusalKind[] = Object.entries(groups).flatMap(
  ([group, table]) =>
    Object.entries<Description>(table).map(([code, description]) => ({
      code,
      group,
      ...description,
    })),
);

/** The codes that `--allow` accepts. */
export const allowableCodes: readonly string[] = [
  ...Object.keys(outageRefusals),
  "foreign-user",
  "too-little-room",
  "undone-revision",
  "unenforced-policies",
  "wrong-root-password",
];

/** Returns the code with which a change or an error of the build is refused. */
export function refusalCodeOf(cause: Change | Diagnostic): RefusalCode {
  return cause.code as ForwardedCode;
}
