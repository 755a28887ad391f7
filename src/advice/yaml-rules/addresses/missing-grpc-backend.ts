import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { entriesAt, get, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, type View, type Workload } from "../../../view/view.ts";
import { manifests, object } from "../../rules/yaml-examples.ts";
import { servesClients } from "../listening.ts";
import { routesOf } from "../routes.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { isSettled } from "../view-queries.ts";

const protocol = "nginx.ingress.kubernetes.io/backend-protocol";
const tlsMode = "common.security.tlsMode";

const routed = (annotations: string): string =>
  manifests(
    "",
    "",
    object("Service milvus", "spec: { selector: { app: milvus }, ports: [{ port: 19530 }] }"),
    `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: { name: milvus, annotations: {${annotations}} }\n` +
      "spec:\n  ingressClassName: nginx\n  defaultBackend: { service: { name: milvus, port: { number: 19530 } } }\n",
  );

const messages = {
  plain: message`${"ingress"} routes to the gRPC port of "${"name"}", but isn't configured for gRPC`,
  unencrypted: message`${"ingress"} connects to "${"name"}" without TLS, but "${"name"}" requires TLS`,
  encrypted: message`${"ingress"} connects to "${"name"}" with TLS, but "${"name"}" has TLS turned off`,
};

type Context = ViewContext<typeof messages>;

export const missingGrpcBackend = defineFileRule({
  code: "missing-grpc-backend",
  severity: "warning",
  harm: "start",
  summary: "an nginx Ingress uses the wrong protocol to connect to Milvus",
  why: "The REST API will work, but the SDKs use gRPC and won't be able to connect.",
  help: `Add the annotation \`${protocol}: GRPC\`, and a certificate in \`tls\`.`,
  source: "kubernetes/ingress-nginx docs/examples/grpc; milvus.io/docs/ingress.md",
  messages,
  examples: { wrong: routed(""), right: routed(` ${protocol}: GRPC `) },
  check(context) {
    const role = context.roles.find(servesClients);
    if (role === undefined) return;
    const written = writtenIngresses(context, role);
    const installed = installedIngress(context.view, role);
    // One Ingress for gRPC and another for REST is the usual way.
    const [first] = installed.length === 0 && written.every(speaksPlainHttp) ? written : [];
    if (first)
      context.report("plain", {
        at: first.at,
        component: role.component,
        params: { ingress: first.title, name: role.name },
      });
    for (const ingress of [...written, ...installed]) checkTls(context, role, ingress);
  },
});

/** An Ingress that leads to the client port. */
interface Ingress {
  readonly title: string;
  readonly at: Span;
  readonly className: string | undefined;
  readonly annotations: YamlNode | undefined;
  /** The protocol if `annotations` name none. */
  readonly usualProtocol?: string | undefined;
}

function writtenIngresses(context: Context, role: Workload): readonly Ingress[] {
  const routes = routesOf(context).filter(
    (route) => route.role === role && route.port === clientPort,
  );
  return uniqueBy(routes, ({ object }) => object)
    .filter(({ object }) => textAt(object, "kind") === "Ingress")
    .map(({ title, at, object }) => ({
      title,
      at,
      className: textAt(object, "spec", "ingressClassName"),
      annotations: get(object, "metadata", "annotations"),
    }));
}

/** The Ingress that the chart or the operator makes. The chart's has the annotation by default. */
function installedIngress({ values, chart }: View, role: Workload): readonly Ingress[] {
  const section = chart
    ? values?.part("ingress")
    : values?.part("components", role.name, "ingress");
  if (section?.node === undefined || (chart && !section.isOn("enabled"))) return [];
  const isRemoved = section.take("annotations")?.fields?.get(protocol)?.value === null;
  return [
    {
      title: "the Ingress",
      at: section.at,
      className: section.value("ingressClassName")?.text,
      annotations: section.take("annotations"),
      usualProtocol: chart && !isRemoved ? "GRPC" : undefined,
    },
  ];
}

function speaksPlainHttp({ className, annotations }: Ingress): boolean {
  const lines = entriesAt(annotations).map(([key, node]) => `${key}: ${textAt(node)}`);
  const words = [className, ...lines].join("\n");
  return words.includes("nginx") && !/grpc|ssl-passthrough/i.test(words);
}

function checkTls(context: Context, role: Workload, ingress: Ingress): void {
  const { title, className, annotations, usualProtocol } = ingress;
  // Other controllers ignore the annotation.
  const controller = className ?? textAt(annotations, "kubernetes.io/ingress.class") ?? "nginx";
  if (!controller.includes("nginx")) return;
  // With passthrough, the client speaks to Milvus itself.
  if (textAt(annotations, "nginx.ingress.kubernetes.io/ssl-passthrough") === "true") return;
  if (!isSettled(context, tlsMode)) return;
  const mode = currentText(settingOf(context.view, tlsMode)) || "0";
  const spoken = (textAt(annotations, protocol) ?? usualProtocol)?.toUpperCase();
  const place = {
    at: get(annotations, protocol)?.at ?? ingress.at,
    component: role.component,
    params: { ingress: title, name: role.name },
    why: "The Ingress won't be able to connect to Milvus, so it will answer every request with an error.",
  };
  if (spoken === "GRPC" && /^[12]$/.test(mode))
    context.report("unencrypted", {
      ...place,
      help: `Set the annotation \`${protocol}: GRPCS\`.`,
    });
  if (spoken === "GRPCS" && mode === "0")
    context.report("encrypted", { ...place, help: `Set the annotation \`${protocol}: GRPC\`.` });
}
