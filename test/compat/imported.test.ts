/** A Helm release that 0.8 imported, with own values and a file of passwords, builds to the same values. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../support/command-line.ts";
import { frozenFiles } from "./releases.ts";

const files = frozenFiles("325127f1", "imported-0.8");
const values = "shop-helm/values.yaml";

test("the unedited program builds, and changes no value", async () => {
  const ran = await milvusc(["build", "main.mvs"], { files });

  expect(ran.exit, ran.errors).toBe(0);
  expect(parse(ran.files[values])).toEqual(parse(files[values]));
  expect(ran.files["shop-passwords.yaml"]).toBe(files["shop-passwords.yaml"]);
});

test("the unedited program passes the check", async () => {
  const ran = await milvusc(["check", "main.mvs"], { files });

  expect(ran.exit, ran.errors).toBe(0);
});
