import { ignoredPulsarKeys, ignoresPulsarTenant } from "../../../catalog/milvus/pulsar-tenant.ts";
import { resolvedOf } from "../../../view/value.ts";
import { storeOf } from "../../../view/view.ts";
import { ignoredPulsarTenant } from "../../rules/configuration/ignored-pulsar-tenant.ts";
import { defineYamlCheck } from "../rule.ts";

const exampleValues = (version: string): string =>
  `image: { all: { tag: v${version} } }\npulsarv3: { enabled: false }\n` +
  "externalPulsar: { enabled: true, host: pulsar.example.com, tenant: search }\n";

export const ignoredPulsarTenantInYaml = defineYamlCheck(ignoredPulsarTenant, {
  via: "view",
  examples: { wrong: exampleValues("2.6.8"), right: exampleValues("2.6.27") },
  check({ view, report }) {
    const version = resolvedOf(view.milvus);
    if (version === undefined || !ignoresPulsarTenant(version)) return;

    for (const [key, used] of Object.entries(ignoredPulsarKeys)) {
      const value = storeOf(view, "queue")?.names[key];
      if (value?.at !== undefined && (resolvedOf(value) ?? used) !== used)
        report("ignored", { at: value.at, params: { version, key, used } });
    }
  },
});
