/** The fields with which own values change who connects to Milvus, and what it connects to. */

import { valueAt } from "../../src/ir/value-keys.ts";
import type { ProgramValues } from "../shared/own-values/leaves.ts";
import { ownValuesIn } from "../shared/own-values/merge.ts";
import type { OwnSwitches } from "../shared/reach/own-switches.ts";
import { fieldOf } from "./names.ts";

export function ownSwitches({ layout, settingsIn }: ProgramValues): OwnSwitches {
  const own = ownValuesIn(layout);
  const entry = ["spec", "components", fieldOf(layout.client.component) ?? ""];

  // The operator creates a PodMonitor unless this field is true, as milvusc's defaults make it.
  const monitor = ["spec", "components", "disableMetric"];
  const isDisabled = valueAt(own.values, monitor) ?? !layout.hasChartDefaults;

  return {
    settings: settingsIn(own),
    tei: ["spec", "dependencies", "tei", "enabled"],
    serviceType: [...entry, "serviceType"],
    routes: [[...entry, "ingress"]],
    monitor: isDisabled ? undefined : monitor,
  };
}
