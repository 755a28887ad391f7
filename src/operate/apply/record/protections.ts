/** Warns of the protections that a run turns off, whether or not a guard has asked for an `allow`. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import {
  describeEffects,
  findDroppedProtections,
} from "../../../review/changes/kinds/protections.ts";
import type { History } from "./history.ts";

const notice = defineNotices({
  "dropped-protections": {
    effect: "none",
    text: message`This apply turns off ${"protections"}. ${"effects"}`,
  },
});

/** Returns the warning for the plan and for the last line of the run, or undefined if nothing is turned off. */
export function warnOfDroppedProtections(history: History | undefined): Notice | undefined {
  const dropped = history ? findDroppedProtections(history.last, history.wanted) : [];
  if (dropped.length === 0) return undefined;

  return notice("dropped-protections", {
    protections: listed(dropped),
    effects: describeEffects(dropped),
  });
}
