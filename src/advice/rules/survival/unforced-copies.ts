import { using } from "../../../base/diagnostics/define.ts";
import { groupKeys } from "../../../catalog/milvus/groups.ts";
import { loadedCopies } from "../../../catalog/sizing/copies.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { counterexamples, restsOnCopies } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import {
  canForceCopies,
  copiesStatements,
  hasCopiesSetting,
  printStatements,
  withoutForcing,
  writing,
} from "./remedies.ts";
import { editCluster, priceOfForcing } from "./role-patch.ts";
import { judgedTargets } from "./wording.ts";

const example = (copies: string): string =>
  `distributed < survive process; mixcoord x2; proxy x2; streamingnode x3; querynode x3${copies}; ` +
  "storage kafka(3), etcd(3), minio(4); target k8s { } >";

export const unforcedCopies = defineRule({
  code: "unforced-copies",
  severity: "warning",
  summary: "collections should have several in-memory replicas, but a client can ask for just one",
  why:
    "LangChain, Haystack and Attu ask for one in-memory replica by default, and Milvus then drops the " +
    "others. If a query node fails, searches will stop until its data has been loaded again.",
  help: "Enforce the number of in-memory replicas, so that clients can't override it.",
  source: "milvus-io/milvus internal/querycoordv2/job/load_config.go, load_config_watcher.go",
  messages: {
    unforced: message`\`survive\` needs several in-memory replicas of each collection, but a client can ask for just
      one`,
    configured: message`each collection should have ${"copies"} in-memory replicas, but a client can ask for just one`,
  },
  examples: {
    wrong: example(`; config { ${groupKeys.replicas} 2 }`),
    right: example(" { copies 2 }"),
  },
  check({ deployment, targets, environment, written, place, report }) {
    const loss = deployment.survival;
    const hasSetting = hasCopiesSetting(written);
    if (loss === undefined && environment !== "production" && !hasSetting) return;

    const copies = loadedCopies(keyValuesOf(deployment));
    const note = {
      at: ["configuration", groupKeys.replicas],
      severity: "note",
      params: { copies },
    } as const;
    if (!canForceCopies(deployment)) {
      // With a goal, `assumed-survival` notes this release.
      if (loss === undefined && hasSetting && copies > 1)
        report("configured", { ...note, help: withoutForcing });
      return;
    }

    const statements = copiesStatements({ deployment }, copies);
    if (statements.length === 0) return;

    const advise = () => {
      const title = using(printStatements(statements));
      const edits = editCluster(place([]), deployment.name, statements);
      const fixes =
        edits.length > 0 ? [{ ...title, safe: false, warning: priceOfForcing, edits }] : [];
      const { help, advises } = writing(statements);
      return { help, advises, fixes };
    };

    if (loss === undefined) {
      // Without a goal, the program may mean this number only as a default.
      const isConfigured = deployment.configuration.settings.some(
        ({ key }) => key === groupKeys.replicas,
      );
      if (environment === "production" && isConfigured && copies > 1)
        report("configured", { ...note, ...advise() });
      return;
    }

    const needsCopies = judgedTargets(targets)
      .map((target) => topologyOf(deployment, target))
      .some(
        (topology) => counterexamples(topology, loss).length === 0 && restsOnCopies(topology, loss),
      );
    if (needsCopies) report("unforced", { at: ["survival"], ...advise() });
  },
  yaml: { via: "never", reason: "It checks what a cluster file asks for, mainly with `survive`." },
});
