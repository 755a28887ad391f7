import { currentText } from "../../../view/value.ts";
import { sharedRootPath } from "../../rules/storage/shared-root-path.ts";
import { defineYamlCheck } from "../rule.ts";
import { hasSameNames, sharersOf, twoStandalones } from "./shared-place.ts";

export const sharedRootPathInYaml = defineYamlCheck(sharedRootPath, {
  via: "view",
  help: "Give each cluster its own `etcd.rootPath`.",
  examples: {
    wrong: twoStandalones([]),
    right: twoStandalones([], "ETCD_ROOT_PATH: second"),
  },
  check(context) {
    for (const one of sharersOf(context, "metadata").filter(hasSameNames))
      context.report("same", {
        ...one,
        params: { ...one.params, prefix: currentText(one.store.names.prefix) },
      });
  },
});
