/** The dictionary's words for Services, routes and network policies. */
import { serviceType, sourceRanges } from "./conversions.ts";
import type { Term } from "./term.ts";

const ingress = 'target TARGET > ingress "HOST"';

export const publicByDefault =
  "A load balancer accepts all addresses, unless it has `source-ranges` or the annotation that makes it internal: " +
  "see `milvusc explain kubernetes`.";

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
      "`service`, `ingress` and `gateway` of a `target` block are only for Milvus. For another component, write " +
      "`expose COMPONENT PORT`, which gives it a Service, and add an Ingress of your own.",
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
    note: "Each cloud has an annotation for it: see `milvusc explain kubernetes`.",
  },
  {
    words: "| ports containerPort targetPort",
    in: "role service target storage attu",
    write: "expose client 19530",
    note: "For another port, name its component in place of `client`.",
  },
  { words: "ingressClassName | ingressClass className", write: `${ingress} > class $CLASS` },
  { words: "| secretName secret", in: "ingress", write: `${ingress} > tls secret $NAME` },
  {
    words: "| secret secretName issuer clusterIssuer cert-manager",
    in: "tls",
    note:
      "Name the Secret that has the certificate: `tls server { certificate secret NAME }` for Milvus itself, " +
      "or `tls secret NAME` in `ingress`.",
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
    note: 'Remove it. All paths of this host name go to Milvus as gRPC. For REST, add `rest "HOST"`.',
  },
  {
    words: "cert-manager | clusterIssuer issuer",
    write: 'target TARGET > annotate ingress CLIENT "cert-manager.io/cluster-issuer" $ISSUER',
    fields: { ISSUER: "clusterIssuer issuer name" },
    note: "cert-manager fills the Secret that `tls secret NAME` in `ingress` names.",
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
    note: "milvusc writes the policies: `egress` adds a destination, and `network-policies off` leaves them out.",
  },
];
