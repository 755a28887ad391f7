import { findKey, isReadBy, normalizeKey } from "../../../catalog/configuration.ts";
import { productOf } from "../../../catalog/products.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { flagAt, get, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { manifests, object } from "../../rules/yaml-examples.ts";
import { writtenAddress } from "../dialled.ts";
import { nameOf, objectsOf, otherNamespace, podOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";

export const serviceLinkConflict = defineFileRule({
  code: "service-link-conflict",
  severity: "error",
  harm: "start",
  summary: "a Kubernetes Service has the same name as a section of the Milvus settings",
  why:
    "For each Service, Kubernetes sets a variable such as MINIO_PORT=tcp://… in every pod. Milvus reads that " +
    'one as `minio.port`, and exits with "Endpoint url cannot have fully qualified paths".',
  help: "Set `enableServiceLinks: false` in the pod's `spec`, or rename the Service.",
  source: "zilliztech/milvus-operator#504; milvus-io/milvus#38637, #40094",
  messages: {
    link: message`Service "${"service"}" makes Kubernetes set ${"variable"}, which overrides the Milvus setting
      "${"key"}"`,
  },
  examples: {
    wrong: manifests(
      '"minio:9000"',
      "minio",
      object("Service minio", "spec: { ports: [{ port: 9000 }] }"),
    ),
    right: manifests("", "", object("Service minio", "spec: { ports: [{ port: 9000 }] }")),
  },
  check(context) {
    const { view, roles, report } = context;
    const role = roles.find((one) => flagAt(podOf(one), "enableServiceLinks") !== false);
    if (role === undefined || view.target === "compose") return;
    const services = ofKind(objectsOf(view), "Service").filter(
      (one) => !otherNamespace(role.node, one),
    );
    const addresses = view.stores.flatMap((store) => writtenAddress(view, store) ?? []);
    // These hosts name a Service of the same namespace, also if the files do not have it.
    const namespace = currentText(view.place.namespace);
    const ownServices = addresses.flatMap(({ host }) => {
      const [name = "", ...domain] = host.replace(/\.svc(?:\..*)?$/, "").split(".");
      return domain.length === 0 || domain.join(".") === namespace ? name : [];
    });
    const names = new Set([...services.map(nameOf), ...ownServices]);
    for (const service of names) {
      const written = services.find((one) => nameOf(one) === service);
      const variable = `${service.toUpperCase().replaceAll("-", "_")}_PORT`;
      const found = findKey(catalogVersion(view.milvus), normalizeKey(variable));
      if (!found || found.isWithin || role.variables.has(variable)) continue;
      if (
        textAt(written, "spec", "clusterIP") === "None" ||
        textAt(written, "spec", "type") === "ExternalName"
      )
        continue;
      const key = found.key.name;
      if (context.version !== undefined && !isReadBy(context.version, found.key)) continue;
      if (key === "mysql.port" && currentText(settingOf(view, "metastore.type")) !== "mysql")
        continue;
      const address = addresses.find((one) => one.key === key.replace(/port$/, "address"));
      const isStore = productOf(key.split(".")[0] ?? "") !== undefined;
      // Milvus ignores the key if the address has a port. Woodpecker does not, and the operator splits the address.
      const isIgnored = address?.text.includes(":") && view.target !== "operator";
      if (
        isStore &&
        (!address ||
          (isIgnored && (key !== "minio.port" || storeOf(view, "queue")?.product !== "woodpecker")))
      )
        continue;
      const isCertain =
        written !== undefined &&
        !role.isInstalled &&
        !isIgnored &&
        (isStore || key === "proxy.port");
      const newer = view.target === "operator" ? ", or use Milvus Operator 1.3.8 or later" : "";
      report("link", {
        at: address?.at ?? get(written, "metadata", "name")?.at ?? role.at,
        params: { service, variable, key },
        severity: isCertain ? "error" : "warning",
        help: role.isInstalled
          ? `Set ${variable} to the right port in \`${context.spell("variables", role)}\`${newer}.`
          : undefined,
      });
    }
  },
});
