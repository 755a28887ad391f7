import { changesOf } from "../../changes.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { describeChange, lineFor } from "./queries.ts";

export const driftedData = defineSystemRule({
  code: "drifted-data",
  severity: "error",
  effect: "none",
  summary: "applying the files would leave the running cluster's data behind",
  symptoms: ["the collections are gone after `docker compose up`"],
  why:
    "The containers have their data somewhere else than the files say. After the next `up`, Milvus " +
    "would not find it.",
  help:
    "Do not run `up`. Make the files and `.env` match the containers, or move the data first: " +
    "see `milvusc explain moving-data`.",
  source: "milvusc explain changes",
  messages: {
    data: message`the containers differ from the files, and applying the files puts data at risk`,
  },
  check(system, report) {
    const all = changesOf(system).filter(({ rank }) => rank === "data");
    const [first] = all;
    if (first === undefined) return;
    const isPlace = /^(?:moved|renamed)-/.test(first.code);
    const seen = ["applying the files would change:", ...all.map(describeChange)];
    report("data", { at: lineFor(first, system), seen, why: isPlace ? undefined : first.why });
  },
});
