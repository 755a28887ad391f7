/** The dictionary's words for Services, routes and network policies. */
import { serviceType, sourceRanges } from "./conversions.ts";
import type { Term } from "./term.ts";

const ingress = 'target TARGET > ingress "HOST"';

export const publicByDefault =
  "The load balancer accepts connections from any address, unless you set `source-ranges` or add your cloud's " +
  "annotation for internal load balancers. See `milvusc explain external-access`.";

/** The rows for `labels` and `annotations` in the block of one kind of object. */
function metadataTerms(block: string, subject: string): readonly Term[] {
  return [
    { words: "| labels", in: block, write: `target TARGET > label ${subject} $KEY $VALUE` },
    {
      words: "| annotations annotate",
      in: block,
      write: `target TARGET > annotate ${subject} $KEY $VALUE`,
    },
  ];
}

export const accessTerms: readonly Term[] = [
  {
    words: "| service serviceType ingress gateway loadBalancer nodePort",
    in: "attu storage monitor grafana",
    note:
      "In a `target` block, `service`, `ingress` and `gateway` only apply to Milvus. For another component, " +
      "add `expose COMPONENT PORT` to give it a Service, and create your own Ingress.",
  },
  ...metadataTerms("ingress", "ingress CLIENT"),
  ...metadataTerms("service", "service CLIENT"),
  ...metadataTerms("gateway", "grpcroute CLIENT"),
  ...metadataTerms("namespace", "namespace all"),
  { words: "serviceAnnotations", write: "target TARGET > annotate service CLIENT $KEY $VALUE" },
  { words: "| serviceLabels", write: "target TARGET > label service CLIENT $KEY $VALUE" },
  { words: "| ingressAnnotations", write: "target TARGET > annotate ingress CLIENT $KEY $VALUE" },
  {
    words: "serviceType | loadBalancer lb",
    keepsBlock: true,
    write: "target TARGET > service load-balancer",
    convert: serviceType,
    note: publicByDefault,
  },
  {
    words: "| type",
    in: "service target role",
    write: "target TARGET > service load-balancer",
    convert: serviceType,
    note: publicByDefault,
  },
  { words: "| nodePort", write: "target TARGET > service node-port $PORT" },
  {
    words: "loadBalancerSourceRanges | sourceRanges allowedCidrs allowlist whitelist",
    write: 'target TARGET > service load-balancer > source-ranges "RANGE"',
    convert: sourceRanges,
  },
  {
    words: "| internal scheme",
    in: "service ingress",
    note: "Each cloud has its own annotation for this. See `milvusc explain external-access`.",
  },
  {
    words: "| ports containerPort targetPort",
    in: "role service target storage attu",
    write: "expose client 127.0.0.1:19530",
    note: "To publish a different endpoint, put its component's name instead of `client`.",
  },
  { words: "ingressClassName | ingressClass className", write: `${ingress} > class $CLASS` },
  { words: "| secretName secret", in: "ingress", write: `${ingress} > tls secret $NAME` },
  {
    words: "| secret secretName issuer clusterIssuer cert-manager",
    in: "tls",
    note:
      "Specify the Secret that contains the certificate: `tls server { certificate secret NAME }` for Milvus " +
      "itself, or `tls secret NAME` inside `ingress`.",
  },
  { words: "| tlsSecret", write: `${ingress} > tls secret $NAME` },
  {
    words: "| hosts hostname rules",
    in: "ingress",
    write: 'target TARGET > ingress "$HOST" { … }',
  },
  {
    words: "| grpc protocol backendProtocol paths pathType",
    in: "ingress gateway",
    note:
      "Remove this setting. Every path on this host name is sent to Milvus as gRPC. For REST, add " +
      '`rest "HOST"`.',
  },
  {
    words: "cert-manager | clusterIssuer issuer",
    write: 'target TARGET > annotate ingress CLIENT "cert-manager.io/cluster-issuer" $ISSUER',
    fields: { ISSUER: "clusterIssuer issuer name" },
    note: "cert-manager stores the certificate in the Secret that you specify with `tls secret NAME` inside `ingress`.",
  },
  {
    words: "GRPCRoute | HTTPRoute parentRefs",
    write: 'target TARGET > gateway "HOST" > parent GATEWAY',
  },
  {
    words: "| podSelector matchLabels podLabels labels label selector",
    in: "clients",
    write: "target TARGET > clients namespace NAMESPACE > pod-label $KEY $VALUE",
  },
  {
    words: "NetworkPolicy | allowFrom namespaceSelector ipBlock",
    write: 'target TARGET > clients namespace NAMESPACE { address "RANGE" }',
    note:
      "milvusc generates the NetworkPolicies. Use `egress` to allow another destination, or `network-policies " +
      "off` to generate none.",
  },
];
