import { hasFeature } from "../../../catalog/version.ts";
import { versionInUse } from "../../../compiler/passes/rule.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { unsupportedWoodpeckerService } from "../../rules/versions/unsupported-woodpecker-service.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

export const unsupportedWoodpeckerServiceInYaml = defineYamlCheck(unsupportedWoodpeckerService, {
  via: "program",
  harm: "start",
  needs: ["version", "settings"],
  isTolerated: true,
  help: "Run Woodpecker inside Milvus.",
  examples: {
    wrong: values(
      "streaming: { enabled: true, woodpecker: { embedded: false } }",
      "woodpecker: { enabled: true }",
      "pulsarv3: { enabled: false }",
      "minio: { mode: standalone }",
    ),
    right: values(
      "woodpecker: { enabled: true }",
      "pulsarv3: { enabled: false }",
      "minio: { mode: standalone }",
    ),
  },
  // An older Milvus has no key for the members' addresses, so the program cannot name them.
  check({ view, version, report }) {
    const [queue, type] = [storeOf(view, "queue"), settingOf(view, "woodpecker.storage.type")];
    if (queue?.product !== "woodpecker" || queue.placement === "deployed") return;
    if (type?.at === undefined || resolvedOf(type) !== "service") return;
    if (version === undefined || hasFeature(version, "woodpeckerService")) return;
    report("version", {
      at: type.at,
      params: versionInUse(version),
      severity: "warning",
      why: "Milvus won't be able to write to its message queue.",
    });
  },
});
