/** The diagnostics that the k8s, Helm and operator targets share. */
import { defineCodes, message } from "../../../base/diagnostics/define.ts";
import type { Limits } from "../support.ts";

/** All Kubernetes targets share this diagnostic code, so that each problem is reported only once. */
export const sharedCodes = defineCodes({
  "unsupported-by-kubernetes": {
    severity: "error",
    summary: "a setting is not supported by Kubernetes",
    background: "Kubernetes has no field for it, so the setting would have no effect.",
    source: "kubernetes/kubernetes api/openapi-spec",
    messages: {
      address: message`a Service cannot publish ${"endpoint"} on the host address ${"address"}`,
      hostPort: message`a Service has one fixed port, so ${"endpoint"} gets ${"port"}`,
      devices: message`Kubernetes cannot select the GPUs of ${"component"} by device ID`,
      notInternal: message`on Kubernetes, network ${"network"} is not internal: ${"reason"}`,
      servicePort: message`the Service ${"service"} needs port ${"port"} for both ${"one"} and ${"other"}`,
      logging: message`Kubernetes ignores the size and number of log files, because nodes rotate logs`,
      logClaim: message`the pods of a distributed cluster need a ReadWriteMany PVC for their log files`,
      logFolder: message`Kubernetes keeps the log files in a PVC, not in the folder "${"folder"}"`,
      mount: message`Kubernetes cannot mount a path of your host at "${"path"}"`,
      mountedFolder: message`without a key, Kubernetes mounts a folder at "${"path"}"`,
      mounted: message`the chart or the operator mounts its own files at "${"path"}"`,
      mtu: message`Kubernetes ignores the MTU of network ${"network"}`,
      plain: message`most Ingress controllers need TLS for gRPC, but this Ingress has none`,
      environment: message`manifests cannot read the environment variable ${"variable"}`,
      class: message`the Ingress class "${"class"}" cannot forward gRPC to Milvus without TLS`,
      encrypted: message`the Gateway connects without TLS, but Milvus accepts only TLS`,
      authority: message`"ca" has no effect, because Milvus does not use TLS`,
      mutual: message`with "tls mutual", Milvus refuses the ${"what"}, which has no client certificate`,
      passthrough: message`with "tls mutual", the Ingress controller must pass TLS through to Milvus`,
      sameHost: message`the Ingresses for gRPC and REST have the same host name, so only one gets requests`,
      noRest: message`"rest" gets no answers, because "proxy.http.enabled" is false`,
      nobody: message`"clients" names no namespace and no address`,
      everybody: message`"${"setting"}" has no effect with "clients all"`,
      proxy: message`the network policies block the proxy in ${"variable"}, whose address is in a Secret`,
      closed: message`"clients" has no effect, because no port is exposed to other namespaces`,
      unexposed: message`"to" names ${"port"}, which is not exposed`,
      lockedOut: message`${"port"} is exposed, but no "clients" admits anybody to it`,
      outside: message`"clients" blocks the connections that come from ${"what"}`,
      controller: message`"clients" must include the namespace in which the pods of the ${"what"} run`,
      unpublished: message`network policies block the ${"type"} Service: the client port is not exposed to others`,
      noPolicies: message`"${"setting"}" has no effect with "network-policies off"`,
      identity: message`"${"name"}" does not look like an identity of ${"cloud"}`,
      unusedIdentity: message`no object store logs in with an identity of ${"cloud"}`,
      noClaim: message`"storage-class" has no effect, because ${"component"} has no disk of its own`,
      noGpu: message`"spare-gpu" has no effect, because no query, data or index node has GPUs`,
      object: message`the output for ${"target"} has no ${"kind"}${"owner"}`,
      label: message`the label "${"key"}" is reserved for pod selectors`,
      monitor: message`${"component"} is not deployed: on Kubernetes, "monitor" uses the existing monitoring`,
      alert: message`the Alertmanager of the Kubernetes cluster decides who gets alerts, not "alert"`,
      folder: message`Kubernetes cannot back up to the folder "${"folder"}"`,
      sunday: message`Kubernetes does not accept 7 as a weekday in a schedule`,
      alias: message`the alias "${"alias"}" is not a valid Service name`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  expose client 10.0.0.5:19530;
  target k8s { namespace milvus }
>
`,
      right: `cluster prod distributed <
  milvus 2.6.27;
  expose client 19530;
  authorization on { root secret root };
  target k8s { namespace milvus; service load-balancer }
>
`,
    },
  },
});

export type SharedLimits = Limits<typeof sharedCodes>;
