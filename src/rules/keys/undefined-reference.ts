import { ofKind } from "../../read/kubernetes/objects.ts";
import type { YamlNode } from "../../read/node.ts";
import { entriesAt, flagAt, get, itemsAt, textAt } from "../../read/node.ts";
import type { Workload } from "../../read/view.ts";
import { listed } from "../../text/lists.ts";
import type { Span } from "../../text/source.ts";
import {
  containerOf,
  isWhole,
  nameOf,
  objectsOf,
  otherNamespace,
  podOf,
  templateOf,
} from "../pods.ts";
import { defineFileRule, message } from "../rule.ts";
import { didYouMean } from "../view-queries.ts";
import type { ViewContext } from "../yaml.ts";
import { nodesAt } from "./fields.ts";

const messages = {
  undefined: message`${"name"} uses the ${"kind"} "${"wanted"}", which is not defined`,
  key: message`${"object"} has no key "${"wanted"}"`,
  namespace: message`${"object"} is in the namespace "${"namespace"}", where ${"name"} cannot use it`,
};

export const undefinedReference = defineFileRule({
  code: "undefined-reference",
  severity: "error",
  harm: "start",
  summary: "a service or pod refers to a network, volume, key or port that the files do not define",
  why: "Compose refuses the file, and a pod stays pending or fails to start.",
  help: "Define it, or correct the name.",
  source: "compose-spec/compose-go loader/validate.go; kubernetes.io/docs/concepts/storage/volumes",
  messages,
  examples: {
    wrong: { standalone: "volumes: [milvus-data:/var/lib/milvus]" },
    right: {},
  },
  check(context) {
    const { view } = context;
    if (view.target === "compose") checkServices(context);
    else
      for (const workload of view.workloads.filter(({ node }) => isWhole(node)))
        checkPod(context, workload);
  },
});

type Context = ViewContext<typeof messages>;

function checkServices({ view, isMain, unread, report }: Context): void {
  const { root, workloads, neighbours } = view;
  if (unread.some(({ cause }) => cause?.subject === "include")) return;
  const seen = new Set<string>();
  for (const { name, node } of [...workloads, ...neighbours].filter(({ count }) => count > 0))
    for (const [section, wanted, at] of referencesOf(node)) {
      const names = [
        ...entriesAt(root, section).map(([key]) => key),
        ...(section === "networks" ? ["default"] : []),
      ];
      if (names.includes(wanted) || seen.has(`${section} ${wanted}`)) continue;
      seen.add(`${section} ${wanted}`);
      const near = didYouMean(wanted, names);
      report("undefined", {
        at,
        params: { name, kind: section.slice(0, -1), wanted },
        help: near ?? `Add \`${wanted}:\` to the top-level \`${section}\`.`,
        // Another file of `-f` may define it.
        severity: isMain ? "error" : "warning",
      });
    }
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
      return isNamed && /^\w[\w.-]+$/.test(first ?? "")
        ? [[section, first as string, item.at] as const]
        : [];
    }),
  );
  const joined = entriesAt(service, "networks").map(
    ([key, one]) => ["networks", key, one.keyAt ?? one.at] as const,
  );
  return [...joined.filter(([, key]) => !key.includes("$")), ...mounted];
}

function checkPod(context: Context, workload: Workload): void {
  const { name, node } = workload;
  const [pod, container] = [podOf(workload), containerOf(workload)];
  const volumes = itemsAt(pod, "volumes");
  const claims = itemsAt(node, "spec", "volumeClaimTemplates").map(nameOf);
  const names = [...volumes.map((one) => textAt(one, "name") ?? ""), ...claims];
  for (const mount of itemsAt(container, "volumeMounts")) {
    const wanted = textAt(mount, "name") ?? "";
    if (!names.includes(wanted))
      context.report("undefined", {
        at: get(mount, "name")?.at ?? mount.at,
        params: { name, kind: "volume", wanted },
        help: didYouMean(wanted, names),
      });
    const volume = volumes.find((one) => textAt(one, "name") === wanted);
    checkUse(
      context,
      workload,
      "PersistentVolumeClaim",
      get(volume, "persistentVolumeClaim", "claimName"),
      [],
    );
    for (const [kind, field, key] of [
      ["ConfigMap", "configMap", "name"],
      ["Secret", "secret", "secretName"],
    ] as const) {
      const source = get(volume, field);
      const items = itemsAt(source, "items");
      const keys = items.length > 0 ? items.map((one) => get(one, "key")) : [get(mount, "subPath")];
      if (!flagAt(source, "optional")) checkUse(context, workload, kind, get(source, key), keys);
    }
  }
  for (const [kind, prefix] of [
    ["ConfigMap", "configMap"],
    ["Secret", "secret"],
  ] as const)
    for (const [, source] of [
      ...nodesAt(container, `env.*.valueFrom.${prefix}KeyRef`),
      ...nodesAt(container, `envFrom.*.${prefix}Ref`),
    ])
      if (!flagAt(source, "optional"))
        checkUse(context, workload, kind, get(source, "name"), [get(source, "key")]);
}

/**
 * An object that the files lack may be in another file. It is reported only if one that nothing uses has a
 * similar name.
 */
function checkUse(
  { view, report }: Context,
  { name, node }: Workload,
  kind: string,
  reference: YamlNode | undefined,
  keys: readonly (YamlNode | undefined)[],
): void {
  const wanted = textAt(reference);
  if (reference === undefined || wanted === undefined) return;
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
    const near =
      didYouMean(wanted, unused) ??
      (kind === "PersistentVolumeClaim"
        ? unused[0] && `Did you mean \`${unused[0]}\`?`
        : undefined);
    const place = { at: reference.at, severity: "warning" } as const;
    if (namespace)
      report("namespace", {
        ...place,
        params: { object: title, namespace, name },
        help: "Put both into one namespace.",
      });
    else if (near) report("undefined", { ...place, params: { name, kind, wanted }, help: near });
    return;
  }
  const has = ["data", "stringData", "binaryData"].flatMap((field) =>
    entriesAt(object, field).map(([key]) => key),
  );
  for (const key of has.length > 0 ? keys : []) {
    const text = textAt(key);
    if (key && text && !has.includes(text))
      report("key", {
        at: key.at,
        params: { object: title, wanted: text },
        help: didYouMean(text, has) ?? `It has ${listed(has.slice(0, 5))}.`,
      });
  }
}
