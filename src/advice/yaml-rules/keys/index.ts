export { ignoredSection } from "./ignored-section.ts";
export { invalidField } from "./invalid-field.ts";
export { shadowedValues } from "./shadowed-values.ts";
export { undefinedReference } from "./undefined-reference.ts";
export { unknownChartKey } from "./unknown-chart-key.ts";
export { unknownField } from "./unknown-field.ts";
export { unusedStore } from "./unused-store.ts";
