/** Enlarging a full tmpfs empties it. The saved observation full-disk.inodes covers a named volume of that type. */
import { expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { savedText } from "./support.ts";

test.each([true, false])(
  "a full disk must be exported first if it is a tmpfs: %s",
  async (isInMemory) => {
    const seen = JSON.parse(savedText("0.4/full-disk"));
    const minio = seen.containers.find(({ service }) => service === "minio");
    minio.mounts.find(({ path }) => path === "/minio_data").isInMemory = isInMemory;

    const { diagnostics } = await analyse(seen);
    const { help } = diagnostics.find(({ code }) => code === "full-disk");
    expect(help.includes("`milvusc explain backups`")).toBe(isInMemory);
  },
);
