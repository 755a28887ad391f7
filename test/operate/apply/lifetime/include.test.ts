/** The project of an application that includes the output, in the cases that the property does not draw. */

import { expect, test } from "vitest";
import { headingOf } from "../../../support/printed.ts";
import { Project } from "./project.ts";
import { versions } from "./site.ts";

async function install(folder: string): Promise<Project> {
  const site = new Project();
  site.edit({ version: versions[0], place: 0, setting: 0 });
  site.rename(folder);
  site.include(undefined);
  expect(await site.milvusc("apply")).toMatchObject({ outcome: "done" });
  await site.readAndWrite("row");
  await site.plain("down", 0);
  return site;
}

test("a cluster that runs under its folder's name keeps that project", async () => {
  const site = await install("shop-1");
  expect(headingOf((await site.milvusc("apply --dry-run")).said)).toMatchSnapshot();

  site.rename("shop-2");
  for (const name of [undefined, "shop"]) {
    site.include(name);
    expect((await site.milvusc("apply")).said).toMatch(/refused: .*`name: shop-1`/s);
  }

  site.include("shop-1");
  await site.milvusc("apply");
  expect(await site.readAndWrite("next")).toMatchObject([{ rows: ["row"] }]);
});

test("COMPOSE_PROJECT_NAME in the shell starts no empty project", async () => {
  const site = await install("shop");
  site.world.host.variable = (name) => ({ COMPOSE_PROJECT_NAME: "other" })[name];
  expect((await site.milvusc("apply")).said).toMatch(/refused: .*COMPOSE_PROJECT_NAME \w+ shop\b/s);
});

test("a second checkout gets its own project without an edit, and a renamed folder does not", async () => {
  const site = await install("shop");
  site.rename("clone");
  expect((await site.milvusc("apply --dry-run")).said).toMatch(
    /refused: .*COMPOSE_PROJECT_NAME=shop [^\n]*\.env/s,
  );

  site.world.host.writeFile(".env", "COMPOSE_PROJECT_NAME=clone\n");
  expect(await site.milvusc("apply --dry-run")).toMatchObject({ outcome: "done" });

  site.world.host.removeFile(".env");
  site.world.host.writeFile("/home/shop/compose.yaml", "");
  expect(await site.milvusc("apply")).toMatchObject({ outcome: "done" });
  expect(await site.readAndWrite("own")).toMatchObject([{ rows: [] }]);
});
