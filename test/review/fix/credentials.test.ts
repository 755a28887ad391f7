/** The fix of `credential-mismatch`, which gives Milvus the login of MinIO. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../../support/command-line.ts";
import { inVolumes, variable } from "../import/files.ts";

const stores = { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000" };
const rootLogin = (user: string, password: string) => ({
  environment: { MINIO_ROOT_USER: user, MINIO_ROOT_PASSWORD: password },
});

async function fixed(minio: object, own = {}, ...words: string[]) {
  const files = {
    "compose.yaml": inVolumes({ minio, milvus: { environment: { ...stores, ...own } } }),
    "minio.env": "MINIO_ROOT_PASSWORD=secret-4711\n",
  };
  const ran = await milvusc(["check", "compose.yaml", ...words], { files });
  const { environment } = parse(ran.files["compose.yaml"]).services.milvus;
  return {
    login: [environment.MINIO_ACCESS_KEY_ID, environment.MINIO_SECRET_ACCESS_KEY],
    text: ran.output + ran.errors,
  };
}
const unsafely = ["--fix-yaml", "--unsafe-fixes"];

test.each([
  ["a text keeps its escapes", rootLogin("shop", "se$$cret-4711"), {}, ["shop", "se$$cret-4711"]],
  [
    "only the password differs",
    rootLogin("minioadmin", "secret-4711"),
    {},
    [undefined, "secret-4711"],
  ],
  [
    "an old password",
    rootLogin("shop", "secret-4711"),
    { MINIO_ACCESS_KEY_ID: "shop", MINIO_SECRET_ACCESS_KEY: "older-4711" },
    ["shop", "secret-4711"],
  ],
  [
    "a variable that may be unset gets MinIO's default",
    rootLogin("$USER_NAME", variable("SECRET:?")),
    {},
    [variable("USER_NAME:-minioadmin"), variable("SECRET:?")],
  ],
])("%s", async (_, minio, own, login) => {
  const result = await fixed(minio, own, ...unsafely);
  expect(result.login).toEqual(login);
  expect(result.text).not.toContain("4711");
});

test.each([
  ["its own user", rootLogin("shop", "secret-4711"), { MINIO_ACCESS_KEY_ID: "milvus" }],
  ["from an `env_file`", { env_file: "minio.env" }, {}],
])("it is skipped: %s", async (reason, minio, own) => {
  const { login, text } = await fixed(minio, own, ...unsafely);
  expect(text).toContain(reason);
  expect(login[1]).toBeUndefined();
});

test.each(["--fix-yaml", "--format=json", "--format=sarif"])(
  "%s neither copies nor shows the password",
  async (word) => {
    const { login, text } = await fixed(rootLogin("shop", "secret-4711"), {}, word);
    expect(login).toEqual([undefined, undefined]);
    expect(text).not.toContain("4711");
  },
);
