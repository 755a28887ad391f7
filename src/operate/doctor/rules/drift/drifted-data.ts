import { changesOf } from "../../changes.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { lineFor } from "./queries.ts";

export const driftedData = defineSystemRule({
  code: "drifted-data",
  severity: "error",
  effect: "none",
  summary: "applying your files would disconnect the running cluster from its data",
  symptoms: ["the collections are gone after `docker compose up`"],
  why:
    "The running containers keep their data in a different place than your files specify. After the next " +
    "`docker compose up`, Milvus won't find that data.",
  help:
    "Don't run `docker compose up` yet. Either change your files and `.env` back to match the running " +
    "containers, or migrate the data first (see `milvusc explain moving-data`).",
  source: "milvusc explain changes",
  messages: {
    data: message`your files don't match the running containers, and applying them would put data at risk`,
  },
  check(system, report) {
    const all = changesOf(system).filter(({ rank }) => rank === "data");
    const [first] = all;
    if (first === undefined) return;
    const isPlace = /^(?:moved|renamed)-/.test(first.code);
    const seen = ["if you apply your files:", ...new Set(all.map((change) => change.message))];
    report("data", { at: lineFor(first, system), seen, why: isPlace ? undefined : first.why });
  },
});
