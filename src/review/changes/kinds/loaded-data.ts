/** The changes that depend on the loaded data. ../searches.ts and ../room-effects.ts find them. */
import { defineChange } from "../kind.ts";

export const shortHandover = defineChange({
  code: "short-handover",
  rank: "outage",
  summary: "query or streaming nodes are replaced, and their grace period is far too short",
  why:
    "Each node will be killed when its grace period ends. Searches will then fail until another node has " +
    "loaded its data, even with a second in-memory replica.",
  source: "milvus-io/milvus internal/querynodev2/server.go; measured: milvusc explain verification",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; querynode x2 { memory 32Gi; stop-timeout 30s } >",
    after: "distributed < milvus 2.6.27; querynode x2 { memory 48Gi; stop-timeout 30s } >",
  },
  find: () => [],
});

const exampleWith = (memory: string): string =>
  `distributed < milvus 2.6.27; workload { vectors 5M; dim 768 }; ` +
  `querynode x2 { memory ${memory}; stop-timeout 30m } >`;

export const tooLittleRoom = defineChange({
  code: "too-little-room",
  rank: "outage",
  summary:
    "the loaded data no longer fits, because of less memory, fewer query nodes or more in-memory replicas",
  why: "Milvus will refuse to load the data, and searches will fail.",
  help: "Keep the current amount of memory, or release some collections first.",
  source: "milvus-io/milvus internal/querynodev2/segments/segment_loader.go",
  example: { target: "k8s", before: exampleWith("32Gi"), after: exampleWith("4Gi") },
  find: () => [],
});
