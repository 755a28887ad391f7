/** Objects that the API server accepts, although they miss the object that they are meant for. */

import type { Span } from "../../../base/text/source.ts";
import { parseQuantity } from "../../../ir/quantity.ts";
import { ofKind, titleOf } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, spanOfNode, textAt, type YamlNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { listeningOf, targetOf } from "../listening.ts";
import { nameOf, objectsOf, otherNamespace, podOf, servicesOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { didYouMean } from "../view-queries.ts";
import { isVariable } from "./fields.ts";
import { nodesAt } from "./nodes-at.ts";

export interface Miss {
  readonly variant: "undefined" | "namespace" | "port";
  readonly at: Span;
  readonly params: Readonly<Record<"name" | "kind" | "wanted" | "object" | "namespace", string>>;
  readonly why: string;
  readonly help: string | undefined;
}

/** The Ingresses, Routes and autoscalers that miss a Service or a workload of the cluster. */
export function untargeted(view: View): readonly Miss[] {
  const objects = objectsOf(view);
  const workloads = view.workloads.flatMap(({ node }) => node ?? []);
  const services = view.workloads.flatMap((one) => servicesOf(view, one));
  return [
    ...ofKind(objects, "Ingress").flatMap((owner) =>
      ["rules.*.http.paths.*.backend", "defaultBackend"]
        .flatMap((path) => nodesAt(owner, `spec.${path}.service`))
        .flatMap(([, target]) =>
          missOf(
            view,
            owner,
            target,
            services,
            "The Ingress will return an error for every request.",
          ),
        ),
    ),
    ...ofKind(objects, "Route").flatMap((owner) =>
      nodesAt(owner, "spec.to").flatMap(([, target]) =>
        missOf(view, owner, target, services, "The Route will return an error for every request."),
      ),
    ),
    ...ofKind(objects, "HorizontalPodAutoscaler").flatMap((owner) =>
      nodesAt(owner, "spec.scaleTargetRef").flatMap(([, target]) =>
        missOf(view, owner, target, workloads, "The autoscaler will have no effect."),
      ),
    ),
  ];
}

/** A target that the files lack may be in another file, so its name must resemble one of `own`. */
function missOf(
  view: View,
  owner: YamlNode,
  target: YamlNode,
  own: readonly YamlNode[],
  why: string,
): readonly Miss[] {
  const [reference, kind = "Service"] = [get(target, "name"), textAt(target, "kind")];
  const wanted = textAt(reference);
  if (reference === undefined || wanted === undefined || isVariable(reference)) return [];
  const same = ofKind(objectsOf(view), kind).filter((one) => nameOf(one) === wanted);
  const found = same.find((one) => !otherNamespace(owner, one));
  const miss = (variant: Miss["variant"], help?: string, node = reference): readonly Miss[] => {
    const namespace = otherNamespace(owner, same[0]) ?? "";
    const names = { name: titleOf(owner), kind, object: `${kind} ${wanted}`, namespace };
    return [{ variant, at: node.at, params: { ...names, wanted: `${node.value}` }, why, help }];
  };
  if (found) {
    // The Route of OpenShift names the port of the pod, and not beside the Service.
    const routed = nodesAt(owner, "spec.port.targetPort");
    const fields = routed.length > 0 ? "port|name|targetPort" : "port|name";
    const ports = [
      ...new Set(nodesAt(found, `spec.ports.*.${fields}`).flatMap(([, one]) => textAt(one) ?? [])),
    ];
    const [[, port] = []] = own.includes(found)
      ? [...routed, ...nodesAt(target, "port.number|name")]
      : [];
    const number = textAt(port);
    const isWrong =
      number !== undefined && !ports.includes(number) && !/\$/.test(`${ports}${number}`);
    return isWrong ? miss("port", `Use one of its ports: ${ports.join(", ")}.`, port) : [];
  }
  if (same.length > 0)
    return same.some((one) => own.includes(one))
      ? miss("namespace", "Put both objects in the same namespace.")
      : [];
  const near =
    own.find((one) => nameOf(one) === wanted) ??
    own.find((one) => didYouMean(wanted, [nameOf(one)])) ??
    own.find((one) =>
      ["milvus", "attu"].some((word) => wanted.includes(word) && nameOf(one).includes(word)),
    );
  return near ? miss("undefined", `Did you mean ${titleOf(near)}?`) : [];
}

export interface Unnamed extends Pick<Miss, "at" | "why" | "help"> {
  readonly params: Pick<Miss["params"], "object" | "wanted">;
}

/** The entries of Services that lead to a name which no port of their pods has. */
export function unnamed(context: LintContext): readonly Unnamed[] {
  const { view, servers } = context;
  const all = [...view.workloads, ...view.neighbours];
  return servers.flatMap((server) =>
    servicesOf(view, server).flatMap((service) => {
      const { client = [] } = listeningOf(context, server) ?? {};
      // `wrong-port` reports a Service that clients cannot use.
      if (!itemsAt(service, "spec", "ports").some((one) => client.includes(targetOf(server, one))))
        return [];
      const names = all
        .filter((one) => servicesOf(view, one).includes(service))
        .flatMap((one) => nodesAt(podOf(one), "containers|initContainers.*.ports.*.name"))
        .map(([, { value }]) => value);
      return nodesAt(service, "spec.ports.*.targetPort")
        .filter(([, { value }]) => /^[a-z][\w-]*$/.test(`${value}`) && !names.includes(value))
        .map(([, { at, value }]) => ({
          at,
          params: { object: server.name, wanted: `${value}` },
          why: "Every connection to this port of the Service will be refused.",
          help: "Use the port number instead.",
        }));
    }),
  );
}

export interface Unbound {
  readonly at: Span;
  readonly params: Readonly<Record<"volume" | "claim" | "reason", string>>;
  readonly help: string;
}

/** The claims of the cluster that none of the PersistentVolumes which are meant for them fits. */
export function unbound(view: View): readonly Unbound[] {
  const objects = objectsOf(view);
  const names = view.workloads.flatMap((one) =>
    nodesAt(podOf(one), "volumes.*.persistentVolumeClaim.claimName").map(([, { value }]) => value),
  );
  const claims = [
    ...ofKind(objects, "PersistentVolumeClaim").filter((one) => names.includes(nameOf(one))),
    ...view.workloads.flatMap(({ node }) => itemsAt(node, "spec", "volumeClaimTemplates")),
  ];
  const provisioned = ofKind(objects, "StorageClass")
    .filter((one) => textAt(one, "provisioner") !== "kubernetes.io/no-provisioner")
    .map(nameOf);
  return claims.flatMap((claim) => {
    const [name, group] = ["volumeName", "storageClassName"].map((key) =>
      textAt(claim, "spec", key),
    );
    // Any other class may have a provisioner that the files do not show.
    const isStatic =
      group !== undefined &&
      !provisioned.includes(group) &&
      (/^$|^manual$|^local-storage$/.test(group) ||
        ofKind(objects, "StorageClass").map(nameOf).includes(group));
    const meant = ofKind(objects, "PersistentVolume").filter((one) =>
      name
        ? nameOf(one) === name
        : isStatic && (textAt(one, "spec", "storageClassName") ?? "") === group,
    );
    const misfits = meant.map((one) => misfitOf(get(one, "spec"), get(claim, "spec")));
    const [[volume], [misfit]] = [meant, misfits];
    if (!volume || !misfit || misfits.includes(undefined)) return [];
    const [node, reason] = misfit;
    const params = { volume: titleOf(volume), claim: `the PVC ${nameOf(claim)}`, reason };
    return {
      at: spanOfNode(node),
      params,
      help: "Make this field match in the volume and the PVC.",
    };
  });
}

/** kubernetes/kubernetes pkg/controller/volume/persistentvolume, checkVolumeSatisfyClaim. */
function misfitOf(
  volume: YamlNode | undefined,
  claim: YamlNode | undefined,
): readonly [YamlNode, string] | undefined {
  // A volume that names its claim is bound without a comparison.
  if (get(volume, "claimRef")) return undefined;
  const wanted = get(claim, "resources", "requests", "storage");
  if (
    Number(parseQuantity(textAt(wanted))) >
    Number(parseQuantity(textAt(volume, "capacity", "storage")))
  )
    return [wanted as YamlNode, "the volume is too small"];
  const modes = itemsAt(volume, "accessModes").map(({ value }) => value);
  const mode = itemsAt(claim, "accessModes").find(({ value }) => !modes.includes(value));
  if (mode) return [mode, `the volume doesn't have the access mode ${mode.value}`];
  // A claim without a class gets the default one, if the cluster has one.
  const group = get(claim, "storageClassName");
  const isOther =
    group && !isVariable(group) && group.value !== (textAt(volume, "storageClassName") ?? "");
  return isOther ? [group, "the volume has a different storage class"] : undefined;
}
