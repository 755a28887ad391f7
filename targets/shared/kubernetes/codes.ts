/** The diagnostics that the k8s, Helm and operator targets share. */
import { defineCodes, message } from "../../../src/base/diagnostics/define.ts";
import type { Limits } from "../support.ts";

/** All Kubernetes targets share this diagnostic code, so that each problem is reported only once. */
export const sharedCodes = defineCodes({
  "unsupported-by-kubernetes": {
    severity: "error",
    summary: "Kubernetes doesn't support a setting",
    background: "Kubernetes has no field for the setting, so it would have no effect.",
    source: "kubernetes/kubernetes api/openapi-spec",
    messages: {
      address: message`a Kubernetes Service can't publish ${"endpoint"} on the host address ${"address"}`,
      hostPort: message`a Kubernetes Service needs one fixed port, so ${"endpoint"} will use port ${"port"}`,
      sameName: message`two generated objects would both be the ${"object"}`,
      devices: message`Kubernetes can't select GPUs for ${"component"} by device ID`,
      notInternal: message`network "${"network"}" won't be internal on Kubernetes, because ${"reason"}`,
      servicePort: message`Service "${"service"}" would use port ${"port"} for both ${"one"} and ${"other"}`,
      logging: message`the size and number of log files have no effect on Kubernetes, where the nodes rotate
        container logs`,
      logClaim: message`a distributed cluster needs a ReadWriteMany PVC for its log files`,
      logFolder: message`on Kubernetes, log files are stored in a PVC, not in the folder "${"folder"}"`,
      mount: message`Kubernetes can't mount a path from your machine at "${"path"}"`,
      mountedFolder: message`this mount has no key, so Kubernetes will mount a folder at "${"path"}" instead of a file`,
      mounted: message`the Helm chart or the operator already mounts its own files at "${"path"}"`,
      mtu: message`Kubernetes ignores the MTU of network "${"network"}"`,
      plain: message`this Ingress has no TLS, which most Ingress controllers need for gRPC`,
      environment: message`Kubernetes manifests can't read ${"variable"} from your environment`,
      users: message`only \`milvusc apply\` creates users, and it doesn't run for GitOps or a parent chart`,
      class: message`Ingress class "${"class"}" can't forward gRPC to Milvus unless Milvus uses TLS`,
      encrypted: message`the Gateway would connect without TLS, but Milvus only accepts TLS connections`,
      authority: message`\`ca\` has no effect, because Milvus doesn't use TLS`,
      mutual: message`with \`tls mutual\`, Milvus will reject connections from the ${"what"}, which has no client
        certificate`,
      passthrough: message`with \`tls mutual\`, the Ingress controller must pass TLS through to Milvus`,
      sameHost: message`the gRPC and REST Ingresses have the same host name, so only one of them will receive requests`,
      noRest: message`requests to the \`rest\` host will fail, because "proxy.http.enabled" is false`,
      nobody: message`\`clients\` doesn't list any namespace or address`,
      everybody: message`\`${"setting"}\` has no effect with \`clients all\``,
      proxy: message`the network policies will block the HTTP proxy in ${"variable"}, because its address is hidden
        in a Secret`,
      closed: message`\`clients\` has no effect, because no port is exposed to other namespaces`,
      unexposed: message`\`to\` lists ${"port"}, but that port isn't exposed`,
      lockedOut: message`${"port"} is exposed, but no \`clients\` statement allows anyone to connect to it`,
      outside: message`\`clients\` will block connections that arrive through ${"what"}`,
      controller: message`\`clients\` must include the namespace where the ${"what"}'s pods run`,
      unpublished: message`the network policies will block the ${"type"} Service, because the client port isn't
        exposed outside the namespace`,
      noPolicies: message`\`${"setting"}\` has no effect with \`network-policies off\``,
      identity: message`"${"name"}" doesn't look like a valid identity for ${"cloud"}`,
      unusedIdentity: message`this identity is unused, because no object store authenticates with an identity from
        ${"cloud"}`,
      nodeRole: message`${"variable"} is left out, because pods with an \`identity\` don't use the role of their node`,
      noClaim: message`\`storage-class\` has no effect, because ${"component"} doesn't have its own disk`,
      noGpu: message`\`spare-gpu\` has no effect, because no query, data or index node has GPUs`,
      object: message`\`--target ${"target"}\` doesn't generate any ${"kind"}${"owner"}`,
      label: message`the label "${"key"}" is reserved for pod selectors`,
      monitor: message`milvusc doesn't deploy ${"component"} on Kubernetes, where \`monitor\` uses your existing
        monitoring stack`,
      alert: message`\`alert\` has no effect on Kubernetes, where your existing Alertmanager decides who receives
        alerts`,
      folder: message`on Kubernetes, backups can't be written to the folder "${"folder"}"`,
      sunday: message`Kubernetes doesn't accept 7 as a day of the week in a schedule`,
      alias: message`the alias "${"alias"}" isn't a valid Kubernetes Service name`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  expose client 10.0.0.5:19530;
  authorization on { root secret root };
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
