import { listed } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { redefinitionsOf } from "../../../view/includes.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import type { YamlNode } from "../../../view/node.ts";
import { entriesAt, flagAt, get, itemsAt, spanOfNode, textAt } from "../../../view/node.ts";
import type { Workload } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { yamlOf } from "../../rules/yaml-examples.ts";
import { isWhole, nameOf, objectsOf, otherNamespace, podOf, templateOf } from "../pods.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { didYouMean, isEmitted } from "../view-queries.ts";
import { isVariable } from "./fields.ts";
import { nodesAt } from "./nodes-at.ts";
import { isPatched } from "./omissions.ts";
import { unbound, unnamed, untargeted } from "./targets.ts";

const messages = {
  undefined: message`${"name"} refers to the ${"kind"} "${"wanted"}", which isn't defined`,
  key: message`${"object"} has no key "${"wanted"}"`,
  namespace: message`${"object"} is in namespace "${"namespace"}", so ${"name"} can't use it`,
  off: message`${"name"} depends on ${"wanted"}, which is in an inactive profile`,
  redefined: message`the ${"kind"} "${"wanted"}" is defined differently in the included file`,
  port: message`${"object"} has no port "${"wanted"}"`,
  unbound: message`${"volume"} can't be bound to ${"claim"}, because ${"reason"}`,
};

const late = "The file will be accepted, but the pod won't start.";

export const undefinedReference = defineFileRule({
  code: "undefined-reference",
  severity: "error",
  harm: "start",
  summary: "a service or object refers to something that isn't defined, or doesn't match",
  why: "The file will be rejected, so nothing will start.",
  help: "Define it, or correct the name.",
  source: "compose-spec/compose-go loader/validate.go; kubernetes.io/docs/concepts/storage/volumes",
  messages,
  examples: {
    wrong: { standalone: "volumes: [milvus-data:/var/lib/milvus]" },
    right: `${yamlOf({ standalone: "volumes: [milvus-data:/var/lib/milvus]" })}volumes:\n  milvus-data:\n`,
  },
  check(context) {
    const { view } = context;
    if (view.target === "compose") {
      checkServices(context);
      checkRedefinitions(context);
    }
    if (view.target !== "k8s" || isPatched(view)) return;
    for (const workload of view.workloads.filter(({ node }) => isWhole(node)))
      checkPod(context, workload);
    const severity = "warning";
    for (const { variant, ...place } of untargeted(view))
      context.report(variant, { ...place, severity, harm: "none" });
    for (const place of unnamed(context))
      context.report("port", { ...place, severity, harm: "none" });
    for (const place of unbound(view)) context.report("unbound", { ...place, severity, why: late });
  },
});

type Context = ViewContext<typeof messages>;

function checkServices({ view, isMain, unread, report }: Context): void {
  const { root, workloads, neighbours } = view;
  if (unread.some(({ cause }) => cause?.subject === "include")) return;
  const [seen, all] = [new Set<string>(), [...workloads, ...neighbours]];
  for (const { name, node } of all.filter(({ count }) => count > 0))
    for (const [section, wanted, at] of referencesOf(node)) {
      const names = [
        ...entriesAt(root, section).map(([key]) => key),
        ...(section === "networks" ? ["default"] : []),
      ];
      if (names.includes(wanted) || seen.has(`${section} ${wanted}`)) continue;
      seen.add(`${section} ${wanted}`);
      const near = wanted.includes("/")
        ? `If you meant a folder, use \`./${wanted}\`.`
        : didYouMean(wanted, names);
      report("undefined", {
        at,
        params: { name, kind: section.slice(0, -1), wanted },
        help: near ?? `Add \`${wanted}:\` to the top-level \`${section}\`.`,
        // Another file of `-f` may define it.
        severity: isMain ? "error" : "warning",
      });
    }
  const off = new Set(
    all.filter(({ count, countAt }) => count === 0 && !countAt).map(({ name }) => name),
  );
  for (const { name, node } of all.filter(({ count }) => count > 0))
    for (const [wanted, one] of entriesAt(node, "depends_on"))
      if (off.has(wanted) && flagAt(one, "required") !== false && !get(node, "profiles"))
        report("off", {
          at: one.keyAt ?? one.at,
          params: { name, wanted },
          why: "Unless you pass `--profile`, Compose will reject the file.",
          help: "Give both services the same profile, or add `required: false`.",
          severity: "warning",
        });
}

/** Compose 5 merges two such definitions. Compose 2 refuses them unless they are equal (loader/include.go). */
function checkRedefinitions({ view, report }: Context): void {
  const emitted = (view.included ?? [])
    .flatMap((source) => loadYaml(source).value?.documents ?? [])
    .filter(({ at }) => isEmitted(at));
  const main = view.files[0]?.documents[0];
  if (get(main, "include") === undefined) return;

  for (const { section, key, node } of emitted.flatMap((file) => redefinitionsOf(main, file)))
    report("redefined", {
      at: spanOfNode(node),
      params: { kind: section.slice(0, -1), wanted: key },
      why: "Compose 2 will reject the project. Newer versions merge the two definitions.",
      help: "To change what milvusc generates, move this entry into an override file. Otherwise, rename or remove it.",
      severity: "warning",
    });
}

function referencesOf(
  service: YamlNode | undefined,
): (readonly [section: string, name: string, at: Span])[] {
  const mounted = ["volumes", "configs", "secrets"].flatMap((section) =>
    itemsAt(service, section).flatMap((item) => {
      const [first, second] = textAt(item)?.split(":") ?? [textAt(item, "source"), "target"];
      const isNamed =
        section !== "volumes" ||
        (second !== undefined && (textAt(item, "type") ?? "volume") === "volume");
      // One letter is a drive of Windows.
      return isNamed && /^\w[\w./-]+$/.test(first ?? "")
        ? [[section, first as string, item.at] as const]
        : [];
    }),
  );
  const joined = entriesAt(service, "networks").map(
    ([key, one]) => ["networks", key, one.keyAt ?? one.at] as const,
  );
  // `unknown-host` reports the names in `depends_on`.
  const others = [
    ...nodesAt(service, "links|volumes_from.*"),
    ...nodesAt(service, "extends.service").filter(() => !get(service, "extends", "file")),
    ...nodesAt(service, "extends|network_mode"),
  ].flatMap(([key, one]) => {
    const pattern = key === "network_mode" ? /^service:(.+)/ : /^(?!container:)([^:]+)/;
    const [, name] = pattern.exec(textAt(one) ?? "") ?? [];
    return name ? [["services", name, one.at] as const] : [];
  });
  return [...joined, ...others, ...mounted].filter(([, name]) => !name.includes("$"));
}

function checkPod(context: Context, workload: Workload): void {
  const { name, node } = workload;
  const pod = podOf(workload);
  const containers = "initContainers|containers.*";
  const mounts = nodesAt(pod, `${containers}.volumeMounts.*`).map(([, one]) => one);
  const volumes = itemsAt(pod, "volumes");
  const claims = itemsAt(node, "spec", "volumeClaimTemplates").map(nameOf);
  const names = [...volumes.map((one) => textAt(one, "name") ?? ""), ...claims];
  for (const [, one] of nodesAt(pod, `${containers}.volumeMounts.*.name`)) {
    const wanted = textAt(one) ?? "";
    if (!names.includes(wanted) && !isVariable(one))
      context.report("undefined", {
        at: one.at,
        params: { name, kind: "volume", wanted },
        help: didYouMean(wanted, names),
      });
  }
  for (const volume of volumes) {
    const claim = get(volume, "persistentVolumeClaim", "claimName");
    // A claim template replaces the volume of its name.
    if (claims.includes(textAt(volume, "name") ?? "")) continue;
    checkUse(context, workload, "PersistentVolumeClaim", claim, []);
    const own = mounts.filter((one) => textAt(one, "name") === textAt(volume, "name"));
    for (const [kind, field, key] of [
      ["ConfigMap", "configMap", "name"],
      ["Secret", "secret", "secretName"],
    ] as const) {
      const source = get(volume, field);
      const items = itemsAt(source, "items").map((one) => get(one, "key"));
      const keys = items.length > 0 ? items : own.map((one) => get(one, "subPath"));
      if (own.length > 0 && !flagAt(source, "optional"))
        checkUse(context, workload, kind, get(source, key), keys);
    }
  }
  for (const [kind, prefix] of [
    ["ConfigMap", "configMap"],
    ["Secret", "secret"],
  ] as const)
    for (const [, source] of [
      ...nodesAt(pod, `${containers}.env.*.valueFrom.${prefix}KeyRef`),
      ...nodesAt(pod, `${containers}.envFrom.*.${prefix}Ref`),
    ])
      if (!flagAt(source, "optional"))
        checkUse(context, workload, kind, get(source, "name"), [get(source, "key")]);
}

/**
 * An object that the files lack may be in another file. It is reported only if one that nothing uses has a
 * similar name or the wanted key, or if it is a claim and the files have other claims.
 */
function checkUse(
  { view, report }: Context,
  { name, node }: Workload,
  kind: string,
  reference: YamlNode | undefined,
  keys: readonly (YamlNode | undefined)[],
): void {
  const wanted = textAt(reference);
  if (reference === undefined || wanted === undefined || isVariable(reference)) return;
  const all = ofKind(objectsOf(view), kind);
  const same = all.filter((one) => nameOf(one) === wanted);
  const object = same.find((one) => !otherNamespace(node, one));
  const title = `${kind} ${wanted}`;
  if (object === undefined) {
    const namespace = otherNamespace(node, same[0]);
    const used = JSON.stringify(
      [...view.workloads, ...view.neighbours].map((one) => get(templateOf(one), "spec")?.value),
    );
    const unused = all.map(nameOf).filter((one) => !used.includes(`"${one}"`));
    const holder = all.find(
      (one) => unused.includes(nameOf(one)) && keysOf(one).includes(textAt(keys[0]) ?? ""),
    );
    const near =
      didYouMean(wanted, unused) ??
      (holder && `Did you mean \`${nameOf(holder)}\`?`) ??
      (kind === "PersistentVolumeClaim"
        ? (unused[0] && `Did you mean \`${unused[0]}\`?`) ||
          (all[0] && "Add the PVC, unless it already exists in the cluster.")
        : undefined);
    const place = { at: reference.at, severity: "warning", why: late } as const;
    if (namespace)
      report("namespace", {
        ...place,
        params: { object: title, namespace, name },
        help: "Put both objects in the same namespace.",
      });
    else if (near) report("undefined", { ...place, params: { name, kind, wanted }, help: near });
    return;
  }
  const has = keysOf(object);
  for (const key of has.length > 0 ? keys : []) {
    const text = textAt(key);
    if (key && text && !has.includes(text) && !isVariable(key))
      report("key", {
        at: key.at,
        why: late,
        params: { object: title, wanted: text },
        help: didYouMean(text, has) ?? `Its keys include ${listed(has.slice(0, 5))}.`,
      });
  }
}

function keysOf(object: YamlNode): readonly string[] {
  return ["data", "stringData", "binaryData"].flatMap((field) =>
    entriesAt(object, field).map(([key]) => key),
  );
}
