export { ignoredConfigFile } from "./ignored-config-file.ts";
export { unknownChartKey } from "./unknown-chart-key.ts";
export { unusedStore } from "./unused-store.ts";
