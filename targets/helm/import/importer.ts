/** Imports Helm values: `target helm { … }`, and the commands that upgrade the release and take that back. */

import { chartName } from "../../../src/catalog/charts/index.ts";
import { buildCommand } from "../../../src/changes/shell.ts";
import { pulsarSections } from "../../../src/emit/charts/slots.ts";
import type { Draft, Note } from "../../../src/import/draft.ts";
import type { Handover, HandoverFiles, Importer } from "../../../src/import/importer.ts";
import {
  askForTheRest,
  claims,
  clientPort,
  identity,
  openNetwork,
  pairs,
  placements,
  saveCommand,
  secondService,
  secretChecks,
  service,
  settingAt,
} from "../../../src/import/kubernetes.ts";
import { type Maybe, quoted, statement } from "../../../src/import/statement.ts";
import { clientRole, fixedSetting } from "../../../src/import/values.ts";
import { flagAt, get, itemsAt, textAt } from "../../../src/read/node.ts";
import { resolvedOf } from "../../../src/read/value.ts";
import type { Given, View } from "../../../src/read/view.ts";
import { shellWord } from "../../../src/text/shell.ts";
import { woodpeckerSection } from "../names.ts";
import { entriesOf } from "./entries.ts";

export const importer: Importer = {
  passwordsIn: "secrets",
  missing,
  statements,
  entriesOf,
  handover,
};

/** The chart decides the default queue and the names of claims, so its version is never assumed. */
function missing({ place, chart, workloads, neighbours }: View, given: Given): Note[] {
  const flags = [
    resolvedOf(place.release) === undefined && "--release NAME",
    resolvedOf(place.namespace) === undefined && "--namespace NAME",
    (given.chart ?? chart?.at) === undefined && "--chart VERSION",
  ].filter(Boolean);
  const what = `values do not say where they are installed: pass ${flags.join(" ")}, as \`helm list -A\` shows`;
  if (flags.length > 0) return [{ what }];
  const [first, second] = [...workloads, ...neighbours].filter(({ name }) =>
    name.startsWith(pulsarSections[0]),
  );
  const both = `chart ${chart?.text} runs both ${first?.name} and ${second?.name} with these values`;
  return second
    ? [{ what: `${both}: check --chart, or turn ${second.name} off`, span: first?.at }]
    : [];
}

function statements(draft: Draft): Maybe[] {
  const { view } = draft;
  const { root, place } = view;
  const client = clientRole(view);
  askForTheRest(draft, get(root, "serviceAccount", "name"));
  const installation = [
    place.release?.kind === "known" && fixedSetting(draft, "release", place.release),
    place.namespace?.kind === "known" && fixedSetting(draft, "namespace", place.namespace),
    fixedSetting(draft, "chart", view.chart),
    settingAt("name-override", get(root, "nameOverride")),
    settingAt("fullname-override", get(root, "fullnameOverride")),
  ];
  return [
    clientPort(get(secondService(view)?.port ?? get(root, "service"), "port")),
    statement("target helm", undefined, [
      ...installation,
      ...claims(draft),
      ...access(draft),
      ...pairs(`annotate ${client}`, get(root, "service", "annotations")),
      ...pairs(`label ${client}`, get(root, "service", "labels")),
      ...ingress(view),
      ...identity(get(root, "serviceAccount", "annotations")),
      ...placements(view, root),
      ...itemsAt(root, "image", "all", "pullSecrets").map((one) => settingAt("pull-secret", one)),
      openNetwork(draft),
    ]),
  ];
}

function access(draft: Draft): Maybe[] {
  const node = get(draft.view.root, "service");
  const second = secondService(draft.view);
  const type = second?.type ?? get(node, "type");
  const written = service(draft, type, get(second?.port ?? node, "nodePort"));
  const ranges = itemsAt(node, "loadBalancerSourceRanges").filter(
    ({ value }) => value !== "0.0.0.0/0",
  );
  const isRestricted = type?.value === "LoadBalancer" && ranges.length > 0;
  return [
    written,
    isRestricted &&
      statement(
        "clients",
        undefined,
        ranges.map((one) => settingAt("address", one)),
      ),
  ];
}

function ingress(view: View): Maybe[] {
  const node = get(view.root, "ingress");
  const host = get(itemsAt(node, "rules")[0], "host") ?? itemsAt(node, "hosts")[0];
  if (!flagAt(node, "enabled") || host === undefined) return [];
  return [
    statement(`ingress ${quoted(textAt(host) ?? "")}`, host.at, [
      settingAt("class", get(node, "ingressClassName")),
      settingAt("tls secret", get(itemsAt(node, "tls")[0], "secretName")),
    ]),
    ...pairs(`annotate ingress ${clientRole(view)}`, get(node, "annotations")),
  ];
}

function handover(_before: View, after: View, { program, emitted }: HandoverFiles): Handover {
  const { place, target } = after;
  const [release, namespace, chart] = [place.release, place.namespace, after.chart].map((value) =>
    shellWord(resolvedOf(value) ?? ""),
  );
  const out = `${release}-${target}`;
  const [values, ...objects] = emitted.map((name) => `${out}/${name}`);
  const saved = `before-import.${release}.yaml`;
  // In an upgraded release, the chart keeps the old queue in place of Woodpecker (templates/_helpers.tpl).
  const mayDiffer =
    after.mode === "standalone" && after.stores.at(-1)?.product === woodpeckerSection;
  const queueCheck = `helm get manifest ${release} --namespace ${namespace} | grep 'message-queue:.*woodpecker'`;
  // Without `--install`, a wrong name fails instead of starting a second, empty release.
  const upgrade = `helm upgrade ${release} ${chartName} --version ${chart} --namespace ${namespace} --reset-values -f`;
  return {
    advice: [
      "The commands also compare with the installed values, which include those of --set.",
      ...(mayDiffer
        ? [
            "If they stop at `grep`, the release kept an older queue: import it with standalone.messageQueue set.",
          ]
        : []),
      "To keep a value that is not carried over, pass it in a second -f file: see docs/own-settings.md.",
    ],
    forward: [
      ...secretChecks(after),
      ...(mayDiffer ? [queueCheck] : []),
      saveCommand(`helm get values ${release} --namespace ${namespace} -o yaml`, saved),
      buildCommand([program], { target: [target], out: [out] }),
      `milvusc diff ${saved} ${values} --release ${release} --namespace ${namespace} --chart ${chart} --fail-on data`,
      ...objects.map((file) => `kubectl apply -f ${file}`),
      `${upgrade} ${values}`,
    ],
    back: [
      `${upgrade} ${saved}`,
      ...objects.map((file) => `kubectl delete --ignore-not-found -f ${file}`),
    ],
  };
}
