import { settingOf } from "../../../view/view.ts";
import { plaintextCredentials } from "../../rules/security/plaintext-credentials.ts";
import { defineYamlCheck } from "../rule.ts";

export const plaintextCredentialsInYaml = defineYamlCheck(plaintextCredentials, {
  via: "program",
  needs: ["settings"],
  // An installer writes an empty login if it gets none, as when `--set` brings it.
  unless: (_, view) => settingOf(view, "minio.secretAccessKey")?.text === "",
  help: ({ secret }) => `Read the credentials from ${secret}, in both the data store and Milvus.`,
  examples: {
    wrong: {
      minio: ["MINIO_ROOT_USER: milvus", "MINIO_ROOT_PASSWORD: long-enough"],
      standalone: ["MINIO_ACCESS_KEY_ID: milvus", "MINIO_SECRET_ACCESS_KEY: long-enough"],
    },
    right: {
      minio: ["MINIO_ROOT_USER: $S3_USER", "MINIO_ROOT_PASSWORD: $S3_PASSWORD"],
      standalone: ["MINIO_ACCESS_KEY_ID: $S3_USER", "MINIO_SECRET_ACCESS_KEY: $S3_PASSWORD"],
    },
  },
});
