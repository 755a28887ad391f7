/** `milvusc import`: writes the program for a hand-written deployment. */

import { type Command, rootOption, scriptOption } from "../command.ts";
import { givenOptions } from "../given.ts";

export const importCommand: Command = {
  name: "import",
  summary: "write the program for an existing deployment, with the same data",
  usage: [
    "FILE… [--out FILE] [--script FILE]",
    "FILE… --in-place [--out FILE]",
    "FILE… --out FILE --check",
  ],
  about: [
    "Reads a Compose file, Helm values or the operator's resource. Later files override earlier ones, " +
      "and `-` is standard input. The program gets no password that Git does not have already.",
    "For Helm and the operator, the program emits what you have, so nothing restarts. With --out NAME.mvs, " +
      "the values that no statement says go into NAME.values.yaml.",
    "For Compose, the program keeps the data and the names. With --in-place, your file includes the emitted one " +
      "in place of Milvus' services, and `docker compose up -d` switches. Where that is not safe, use --script.",
    "Import builds the program and compares the result with your files. If that fails, it writes nothing.",
  ],
  operands: { least: 1, most: Infinity, choices: "files", what: "file" },
  options: [
    {
      name: "out",
      value: "FILE",
      choices: "files",
      summary: "write the program to this new file (default: standard output)",
    },
    {
      name: "in-place",
      summary: "edit your Compose file so that it includes the emitted one, and keep a copy",
    },
    scriptOption("write the commands that switch or compare to this file"),
    {
      name: "verbose",
      summary: "for Compose, list every difference and each warning about the program",
    },
    {
      name: "check",
      summary:
        "write nothing; exit code 1 if the program in --out would not keep the data of the Compose files",
    },
    ...givenOptions,
    {
      name: "script-sets",
      value: "SERVICE[:NAME=VALUE]",
      many: true,
      summary:
        "a key or variable that the start script of a Compose service sets; SERVICE alone if it sets none",
    },
    {
      name: "external",
      value: "SERVICE",
      many: true,
      summary: "leave a Compose service in the old file; a store that it serves becomes `external`",
    },
    rootOption,
  ],
  examples: {
    "import a Compose file": "milvusc import docker-compose.yml --out cluster.mvs",
    "let your Compose file include the result": "milvusc import docker-compose.yml --in-place",
    "state what a start script sets":
      "milvusc import compose.yaml --script-sets milvus:minio.bucketName=docs",
    "import a Helm release": "milvusc import values.yaml --release a --namespace b --chart 5.0.19",
  },
  run: async (call) => await (await import("../import/run.ts")).runImport(call),
};
