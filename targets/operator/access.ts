/** The fields with which own values change who connects to Milvus, and what it connects to. */

import type { ProgramValues } from "../../src/compiler/emit/own-values/leaves.ts";
import { ownValuesIn } from "../../src/compiler/emit/own-values/merge.ts";
import type { OwnSwitches } from "../../src/compiler/emit/reach/own-switches.ts";
import { valueAt } from "../../src/compiler/model/value-keys.ts";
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
