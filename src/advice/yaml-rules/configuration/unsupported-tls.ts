import { productOf } from "../../../catalog/products.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, type Workload } from "../../../view/view.ts";
import { on, unsupportedTls } from "../../rules/configuration/unsupported-tls.ts";
import { defineYamlCheck } from "../rule.ts";
import { isSettled, serversOf } from "../view-queries.ts";

export const unsupportedTlsInYaml = defineYamlCheck(unsupportedTls, {
  via: "view",
  help: "Remove this setting, or give the data store a TLS certificate.",
  examples: {
    wrong: { standalone: 'MINIO_USE_SSL: "true"' },
    right: {},
  },
  check(context) {
    for (const store of context.stores) {
      const [server] = serversOf(context, store);
      if (server === undefined || mayBeSecured(server)) continue;
      for (const key of productOf(store.product)?.securityKeys ?? []) {
        const value = settingOf(context.view, key);
        if (!value?.at || !on.test(resolvedOf(value) ?? "") || !isSettled(context, key)) continue;
        context.report("plain", {
          at: value.at,
          component: server.component,
          params: { key, value: currentText(value), product: store.product },
        });
      }
    }
  },
});

/** A store that speaks TLS or SASL is given certificates or settings for it. */
function mayBeSecured({ node, variables }: Workload): boolean {
  const text = JSON.stringify([node?.value ?? "", [...variables.keys()]]);
  const withoutSwitches = text.replace(/"useSSL":\w+|"tls":\{"enabled":false\}/g, "");
  return /tls|cert|ssl|sasl|https:/i.test(withoutSwitches);
}
