/** `milvusc import`: writes the program for a hand-written deployment. */

import { type Command, rootOption, scriptOption } from "../command.ts";
import { givenOptions } from "../given.ts";

export const importCommand: Command = {
  name: "import",
  summary: "create a cluster file from an existing deployment, keeping its data",
  usage: [
    "FILE… [--out FILE] [--script FILE]",
    "FILE… --in-place [--out FILE]",
    "FILE… --out FILE --check",
  ],
  about: [
    "Reads a Compose file, Helm values or a Milvus Operator resource. Later files override earlier ones, and " +
      "`-` reads standard input. Passwords, and the values of variables and keys that milvusc doesn't know, are " +
      "only copied into the cluster file if they are already in Git.",
    "For Helm and the operator, the cluster file generates the same deployment that you have now, so nothing " +
      "restarts. With --out NAME.mvs, any values that have no matching statement are written to " +
      "NAME.values.yaml.",
    "For Compose, the cluster file keeps your existing data and names. With --in-place, the Milvus services " +
      "in your Compose file are replaced by an `include` of the generated file, and `docker compose up -d` " +
      "switches over. If that isn't safe for your deployment, use --script.",
    "import builds the new cluster file and compares the result with your files. If the comparison fails, " +
      "nothing is written.",
  ],
  operands: { least: 1, most: Infinity, choices: "files", what: "file" },
  options: [
    {
      name: "out",
      value: "FILE",
      choices: "files",
      summary: "write the cluster file to this new file (default: standard output)",
    },
    {
      name: "in-place",
      summary:
        "edit your Compose file to include the generated one, and keep a copy of the original",
    },
    scriptOption(
      "write the commands that switch over, or compare with the running cluster, to this file",
    ),
    {
      name: "verbose",
      summary: "for Compose, list every difference and every warning about the cluster file",
    },
    {
      name: "check",
      summary:
        "write nothing; exit with code 1 if the cluster file in --out wouldn't keep the Compose deployment's data",
    },
    ...givenOptions,
    {
      name: "script-sets",
      value: "SERVICE[:NAME=VALUE]",
      many: true,
      summary:
        "declare a key or variable that a Compose service's startup script sets; pass only SERVICE if it sets none",
    },
    {
      name: "external",
      value: "SERVICE",
      many: true,
      summary:
        "keep a Compose service in your existing file; if it is a data store, it becomes `external`",
    },
    rootOption,
  ],
  examples: {
    "import a Compose file": "milvusc import docker-compose.yml --out cluster.mvs",
    "import a Compose file, and include the generated file from it":
      "milvusc import docker-compose.yml --in-place",
    "declare what a startup script sets":
      "milvusc import compose.yaml --script-sets milvus:minio.bucketName=docs",
    "import a Helm release": "milvusc import values.yaml --release a --namespace b --chart 5.0.19",
  },
  run: async (call) => await (await import("../import/run.ts")).runImport(call),
};
