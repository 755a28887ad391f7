import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { choosesDataPlace } from "../../../catalog/data-names.ts";
import { get } from "../../../view/node.ts";
import { settingOf } from "../../../view/view.ts";
import { shadowedConfigKey } from "../../rules/configuration/shadowed-config-key.ts";
import { resource } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";

export const shadowedConfigKeyInYaml = defineYamlCheck(shadowedConfigKey, {
  via: "view",
  examples: {
    wrong: resource(
      "components: { image: milvusdb/milvus:v2.6.27 }",
      "config: { minio: { address: s3.example.com } }",
    ),
    right: resource(
      "components: { image: milvusdb/milvus:v2.6.27 }",
      "dependencies: { storage: { external: true, endpoint: s3.example.com, secretRef: s3-login } }",
    ),
  },
  check({ view, roles, report }) {
    const config = view.target === "operator" ? get(view.root, "spec", "config") : undefined;
    for (const key of view.target === "operator" ? setByOperator : []) {
      const node = get(config, ...key.split("."));
      const value = settingOf(view, key);
      if (
        node?.keyAt &&
        value &&
        !value.text.includes(String(node.value)) &&
        !settingOf(view, "minio.address")?.text.endsWith(`:${node.value}`)
      )
        report("replaced", {
          at: node.keyAt,
          params: { key },
          severity: "warning",
          why: "The operator sets this key itself.",
          help: "Configure the data store and its credentials in `spec.dependencies` instead.",
          dataWarning: dataWarnings.takesEffect,
        });
    }
    for (const role of roles.slice(0, 1)) {
      for (const winner of view.roleSettings?.get(role.name)?.values() ?? []) {
        if (winner.from !== "variable" || winner.value.kind !== "known") continue;
        if (winner.at === undefined || winner.overrides?.at === undefined) continue;
        const { key, value, at } = winner.overrides;
        // An address may have its port in the variable, and in a key of its own in the file.
        if (winner.value.text.includes(value.text)) continue;
        report("hidden", {
          at,
          component: role.component,
          params: { key, variable: "an environment variable", component: role.name },
          see: [{ span: winner.at, message: "set here" }],
          severity: "warning",
          why: "The environment variable takes precedence, so the value in the file is ignored.",
          dataWarning: choosesDataPlace(winner.key) ? dataWarnings.takesEffect : undefined,
        });
      }
    }
  },
});

/** zilliztech/milvus-operator pkg/controllers/configmaps.go. */
const setByOperator = [
  "etcd.endpoints",
  "minio.address",
  "minio.port",
  "pulsar.address",
  "kafka.brokerList",
  "mq.type",
];
