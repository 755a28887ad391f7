/** A Milvus that answers the test searches of `apply`. */
import { answerScript } from "../doctor/grpc.ts";
import { collection } from "../doctor/milvus.ts";

const tooLarge = "grpc: received message larger than max";

/** Gives the world a Milvus that answers over gRPC. With 9Gi, it refuses every search. */
export function serveSearches(world, stored = new Map([["default.books", collection()]])) {
  const calls = [];
  for (const tool of [world.docker, world.kubernetes]) {
    const run = tool.run.bind(tool);
    tool.run = (words, options) => {
      if (!options.input?.startsWith("call()")) return run(words, options);

      const installed = [
        world.docker.containers,
        world.kubernetes.all("deployment", "statefulset", "milvus"),
      ];
      const refuses = /"memory":"9Gi"|"Memory":9663676416/.test(JSON.stringify(installed));
      const answers = refuses ? { Search: { code: 65535, message: tooLarge } } : {};
      return answerScript(options.input, { stored, answers, calls }).output;
    };
  }
  return { stored, calls };
}
