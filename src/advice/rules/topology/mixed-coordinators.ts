import type { RoleName } from "../../../catalog/lines.ts";
import { lineOf } from "../../../catalog/version.ts";
import { fixAt, remove } from "../../../compiler/passes/fixes.ts";
import { laterFirst, listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

const separate: readonly string[] = ["rootcoord", "datacoord", "querycoord"];

export const mixedCoordinators = defineRule({
  code: "mixed-coordinators",
  severity: "error",
  summary: "a cluster has both `mixcoord` and separate coordinators",
  why:
    "Duplicate coordinators compete for the same etcd key. The one that loses " +
    "will exit with a CompareAndSwap error and keep restarting.",
  help: "Remove either `mixcoord` or the separate coordinators.",
  source: "milvus-io/milvus#28063, #33421",
  messages: { both: message`mixcoord already includes ${"roles"}` },
  examples: {
    wrong: "distributed < milvus 2.5.27; mixcoord; rootcoord >",
    right: "distributed < milvus 2.5.27; mixcoord >",
  },
  check({ deployment, written, report }) {
    const line = lineOf(deployment.milvusVersion);
    const roles = line.roles.distributed;
    const coordinators = milvusComponents(deployment).filter(
      ({ role }) => separate.includes(role) && roles.includes(role as RoleName),
    );
    const isMixed = milvusComponents(deployment).some(({ role }) => role === "mixcoord");
    if (!isMixed || coordinators.length === 0 || !roles.includes("mixcoord")) return;
    const names = coordinators.map(({ name }) => name);
    const apart = names.filter((name) => written(["components", name]) !== undefined);
    const [at, earlier] = laterFirst(
      written,
      ["components", apart[0] ?? ""],
      ["components", "mixcoord"],
    );
    // With several separate coordinators, removing one would not help, so only offer to remove mixcoord.
    const removable = apart.length === 1 ? [...apart, "mixcoord"] : ["mixcoord"];
    report("both", {
      at,
      params: { roles: listed(names) },
      see: [
        {
          at: earlier,
          message: `${earlier[1] === "mixcoord" ? "combined" : "separate"} coordinator here`,
        },
      ],
      fixes: removable.flatMap((name) =>
        fixAt(written(["components", name]), remove(`\`${name}\``)),
      ),
    });
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["version"],
    isTolerated: true,
    examples: {
      wrong: values(
        "image: { all: { tag: v2.5.27 } }",
        "mixCoordinator: { enabled: true }",
        "rootCoordinator: { enabled: true }",
      ),
      right: values("image: { all: { tag: v2.5.27 } }", "mixCoordinator: { enabled: true }"),
    },
  },
});
