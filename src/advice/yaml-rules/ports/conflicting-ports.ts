import { clientPort } from "../../../catalog/milvus/roles.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { conflictingPorts } from "../../../compiler/passes/ports/conflicting-ports.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf } from "../../../view/view.ts";
import { defineYamlCheck } from "../rule.ts";

export const conflictingPortsInYaml = defineYamlCheck(conflictingPorts, {
  via: "program",
  harm: "start",
  needs: ["version", "settings"],
  examples: {
    wrong: { standalone: "PROXY_HTTP_PORT: 9091" },
    right: { standalone: "PROXY_HTTP_PORT: 8080" },
  },
  check({ view, version, hasSettings, report }) {
    const text = (key: string): string => currentText(settingOf(view, key));
    const at = settingOf(view, "common.security.tlsMode")?.at;
    if (!at || !hasSettings || !/^[12]$/.test(text("common.security.tlsMode"))) return;
    const isShared = ["", text("proxy.port") || String(clientPort)].includes(
      text("proxy.http.port"),
    );
    if (!isShared || text("proxy.http.enabled") === "false") return;
    const exits = version !== undefined && isAtLeast(version, "2.5.0");
    report("tls", {
      at,
      severity: exits ? "error" : "warning",
      why: `Milvus 2.5 and later will exit with "tls mode must be 0". Earlier versions won't serve the REST API.`,
    });
  },
});
