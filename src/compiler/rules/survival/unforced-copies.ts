import { groupKeys, milvusDefaultGroup } from "../../catalog/milvus/groups.ts";
import { counterexamples, restsOnCopies } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { defineRule, message } from "../rule.ts";
import { forcingStatements, printStatements, writing } from "./remedies.ts";
import { editCluster, priceOfForcing } from "./role-patch.ts";
import { judgedTargets } from "./wording.ts";

const example = (keys: string): string =>
  "distributed < survive process; mixcoord x2; proxy x2; streamingnode x3; querynode x3; " +
  `storage kafka(3), etcd(3), minio(4); config { ${groupKeys.replicas} 2${keys} }; target k8s { } >`;

export const unforcedCopies = defineRule({
  code: "unforced-copies",
  severity: "warning",
  summary: "the cluster should have several loaded copies, and a client can ask for one",
  why:
    "LangChain, Haystack and Attu ask for one copy by default, and Milvus then drops the others. " +
    "A lost query node stops searches until its data is loaded again.",
  help: "Force the number of copies.",
  source: "milvus-io/milvus internal/querycoordv2/job/load_config.go, load_config_watcher.go",
  messages: {
    unforced: message`the goal needs several loaded copies, but a client can ask for one`,
    configured: message`each collection should have ${"copies"} loaded copies, but a client can ask for one`,
  },
  examples: {
    wrong: example(""),
    right: example(`; ${groupKeys.override} true; ${groupKeys.load} "${milvusDefaultGroup}"`),
  },
  check({ deployment, targets, environment, place, report }) {
    const loss = deployment.survival;
    if (loss === undefined && environment !== "production") return;

    // `assumed-survival` notes a release that cannot force them.
    const statements = forcingStatements(deployment);
    if (statements.length === 0) return;

    const advise = () => {
      const title = `write \`${printStatements(statements)}\``;
      const edits = editCluster(place([]), deployment.name, statements);
      const fixes =
        edits.length > 0 ? [{ title, safe: false, warning: priceOfForcing, edits }] : [];
      return { help: writing(statements).help, fixes };
    };

    if (loss === undefined) {
      const copies = deployment.configuration.settings.find(
        ({ key }) => key === groupKeys.replicas,
      )?.value;
      // Without a goal, the program may mean this number only as a default.
      if (typeof copies === "number" && copies > 1)
        report("configured", {
          at: ["configuration", groupKeys.replicas],
          severity: "note",
          params: { copies },
          ...advise(),
        });
      return;
    }

    const needsCopies = judgedTargets(targets)
      .map((target) => topologyOf(deployment, target))
      .some(
        (topology) => counterexamples(topology, loss).length === 0 && restsOnCopies(topology, loss),
      );
    if (needsCopies) report("unforced", { at: ["survival"], ...advise() });
  },
  yaml: { via: "never", reason: "It is about what a program asks for, above all with `survive`." },
});
