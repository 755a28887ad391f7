import { minioLogins } from "../../../catalog/options.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { leastLengths, shortCredentials } from "../../rules/security/short-credentials.ts";
import { defineYamlCheck } from "../rule.ts";

export const shortCredentialsInYaml = defineYamlCheck(shortCredentials, {
  via: "program",
  harm: "start",
  examples: {
    wrong: {
      minio: ["MINIO_ROOT_USER: milvus", "MINIO_ROOT_PASSWORD: short"],
      standalone: ["MINIO_ACCESS_KEY_ID: milvus", "MINIO_SECRET_ACCESS_KEY: short"],
    },
    right: {
      minio: ["MINIO_ROOT_USER: milvus", "MINIO_ROOT_PASSWORD: long-enough"],
      standalone: ["MINIO_ACCESS_KEY_ID: milvus", "MINIO_SECRET_ACCESS_KEY: long-enough"],
    },
  },
  // The program has only a reference to a Secret or to a variable of .env.
  check({ servers, report }) {
    for (const server of servers.filter(({ product }) => isLikeMinio(product)))
      for (const [index, what] of (["user", "password"] as const).entries()) {
        const value = variable(server, ...minioLogins.map((pair) => pair[index] ?? ""));
        const length = value?.kind === "symbolic" ? value.resolved?.length : undefined;
        if (!value?.at || !length || length >= leastLengths[what]) continue;
        report("short", {
          at: value.at,
          component: server.component,
          params: { what, component: server.name, length, least: leastLengths[what] },
          severity: "warning",
        });
      }
  },
});
