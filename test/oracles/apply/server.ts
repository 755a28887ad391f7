/** Requests to an API server through `kubectl proxy`, which are much quicker than calls of kubectl. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

/** A definition that accepts anything is added for each of these that the server lacks. */
const customKinds = [
  ["milvus.io/v1beta1", "Milvus", "milvuses"],
  ["gateway.networking.k8s.io/v1", "GRPCRoute", "grpcroutes"],
  ["gateway.networking.k8s.io/v1", "HTTPRoute", "httproutes"],
  ["gateway.networking.k8s.io/v1", "BackendTLSPolicy", "backendtlspolicies"],
  ["monitoring.coreos.com/v1", "PodMonitor", "podmonitors"],
  ["monitoring.coreos.com/v1", "ServiceMonitor", "servicemonitors"],
  ["monitoring.coreos.com/v1", "PrometheusRule", "prometheusrules"],
];

export class Server {
  /** Each kind that a namespace can hold, as the server lists them. */
  kinds = [];
  #proxy;
  address;

  async connect({ kubectl }) {
    this.#proxy = spawn("kubectl", ["proxy", "--port=0"]);
    const [line] = await once(this.#proxy.stdout, "data");
    this.address = `http://${/127\.0\.0\.1:\d+/.exec(line)[0]}`;

    const definition = process.env.MILVUSC_OPERATOR_CRD?.split(":").at(-1);
    if (definition) kubectl(["create", "-f", definition]);
    for (const kind of customKinds)
      await this.request(
        "POST",
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        define(kind),
      );
    kubectl(["wait", "--for=condition=Established", "crd", "--all"]);

    // The samples name these classes, and the server admits no pod whose class is missing.
    const metadata = { name: "own" };
    await this.request("POST", "/apis/node.k8s.io/v1/runtimeclasses", { metadata, handler: "own" });
    await this.request("POST", "/apis/scheduling.k8s.io/v1/priorityclasses", {
      metadata,
      value: 1,
    });

    const { stdout } = kubectl(["api-resources", "--namespaced", "--verbs=list", "--no-headers"]);
    this.kinds = [...stdout.matchAll(/^(\S+) .* (\S+) +true +(\S+)$/gm)]
      .map(([, plural, apiVersion, kind]) => ({ plural, apiVersion, kind }))
      .filter(({ kind }) => kind !== "Event");
  }

  /** An object that exists already, or is gone already, is no failure. */
  async request(method, path, body = undefined) {
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const response = await fetch(this.address + path, {
      method,
      headers: { "content-type": type },
      body: JSON.stringify(body),
    });
    const answer = await response.json();
    // The storage of a new definition needs a moment.
    if (response.status === 429)
      return await sleep(500).then(() => this.request(method, path, body));
    if (response.ok || [404, 409].includes(response.status)) return answer;
    throw new Error(`${method} ${path}: ${answer.message}`);
  }

  close() {
    this.#proxy?.kill();
  }
}

function define([apiVersion, kind, plural]) {
  const [group, name] = apiVersion.split("/");
  const schema = {
    openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
  };
  const versions = [{ name, served: true, storage: true, schema, subresources: { status: {} } }];
  return {
    metadata: {
      name: `${plural}.${group}`,
      annotations: { "api-approved.kubernetes.io": "unapproved, for a test" },
    },
    spec: { group, scope: "Namespaced", names: { kind, plural }, versions },
  };
}
