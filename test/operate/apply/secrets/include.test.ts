/** The one `.env` of an application that includes the output. */

import { expect, test } from "vitest";
import { parse } from "yaml";
import { run } from "../../../../src/cli/run.ts";
import { linesWith } from "../../../support/printed.ts";
import { Docker } from "../docker.ts";
import { program, World } from "../world.ts";

const application = `name: shop
include: [deploy/compose.yaml]
services:
  app: {image: app, environment: {TOKEN: "root:\${ROOT_PASSWORD}"}}
`;

/** Like Compose, it fails without the password. */
class Including extends Docker {
  folder = "/work";

  run(words, options) {
    if (words[0] !== "compose" || words.includes("version")) return super.run(words, options);

    const files = `${this.world.read(".", ".env")}\n${this.world.read("deploy", ".env")}`;
    const password = options.variables?.ROOT_PASSWORD ?? /ROOT_PASSWORD=(.+)/.exec(files)?.[1];
    if (password === undefined) throw "required variable ROOT_PASSWORD is missing a value";

    const input = this.world
      .read("deploy", "compose.yaml")
      .replace(/\$\{ROOT_PASSWORD.*?\}/g, password);
    return words.includes("--format=json")
      ? JSON.stringify(parse(input, { merge: true }))
      : super.run(words, { ...options, input });
  }
}

async function install(files) {
  const text = program("compose", "authorization on { root generated secret root }");
  const world = new World(text, { "compose.yaml": application, ...files });
  world.docker = new Including(world);
  await run(["build"], world.host);

  const { exit, said } = await world.apply();
  expect(exit, said).toBe(0);
  return { world, said };
}

test("after a build, the password goes into the owner's .env, and comes back there", async () => {
  const { world, said } = await install({ ".env": "A=1\n" });
  const text = world.read(".", ".env");
  expect(text).toMatch(/^A=1\nROOT_PASSWORD=m\w{32}\n$/);
  expect([world.read(".", ".gitignore"), world.read("deploy", ".env")]).toEqual([
    "/.env\n",
    undefined,
  ]);
  expect(said).toMatch(/sed .* \.env\n/);

  world.host.writeFile(".env", "A=1\nROOT_PASSWORD=\n");
  const labels = { "com.docker.compose.project": "shop", "com.docker.compose.service": "app" };
  world.docker.add("shop-app-1", labels, { Config: { Env: ["TOKEN=root:"] } });
  expect((await world.apply()).said).toContain("docker compose up -d --no-deps app\n");
  expect(world.read(".", ".env")).toBe(text);
});

test("a .env beside the emitted file keeps working, and the plan says who cannot read it", async () => {
  const { world, said } = await install({ "deploy/.env": "ROOT_PASSWORD=of-an-earlier-release\n" });
  expect(world.read(".", ".env")).toBeUndefined();
  expect(linesWith(said, /"app".*ROOT_PASSWORD/)).toMatchSnapshot();
  expect(said).toMatch(/sed .* deploy\/\.env\n/);
});
