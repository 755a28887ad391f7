export { conflictingValues } from "./conflicting-values.ts";
export { deletedClaims } from "./deleted-claims.ts";
export { malformedValue } from "./malformed-value.ts";
export { missingValue } from "./missing-value.ts";
