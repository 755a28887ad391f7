/** All rules for cluster files: the compiler's passes, and one folder for each other category. */
import { type ListedRule, listRules, passRules } from "../../compiler/passes/index.ts";
import * as configuration from "./configuration/index.ts";
import * as dependencies from "./dependencies/index.ts";
import * as resources from "./resources/index.ts";
import * as security from "./security/index.ts";
import * as storage from "./storage/index.ts";
import * as survival from "./survival/index.ts";
import * as topology from "./topology/index.ts";
import * as versions from "./versions/index.ts";

export const rules: readonly ListedRule[] = [
  ...passRules,
  ...listRules({
    survival,
    dependencies,
    topology,
    security,
    versions,
    storage,
    resources,
    configuration,
  }),
];
