/** What `apply` says of Podman beside Docker, of its socket, and of cron. */
import { expect, test } from "vitest";
import { answer, describeEngine } from "../refusals/example.ts";
import { program, World } from "../world.ts";

function onPodman(text: string, rootless = true, path = "/run/podman.sock"): World {
  const world = new World(text);
  const host = { hostname: "laptop", security: { rootless }, remoteSocket: { path } };
  describeEngine(world, { Name: "laptop", host });
  answer(world.docker, /^compose version/, () => "Docker Compose version v5.1.0");
  return Object.assign(world, { podman: world.docker });
}

test("a Docker that refuses is not passed over, and the failure names Podman", async () => {
  const world = Object.assign(new World(program("compose")), {
    podman: { run: () => "" },
    fault: (call) => (call.startsWith("docker") ? "refused" : undefined),
  });

  const { exit, said, changed } = await world.apply(["--dry-run"]);
  expect([exit === 0, changed]).toEqual([false, []]);
  expect(said).toContain("add `--engine podman`");
  expect((await world.apply(["--dry-run", "--engine", "docker"])).said).not.toContain("Podman");
});

test.each([
  [true, "/run/podman.sock", "systemctl --user enable --now podman.socket"],
  [false, "unix:///run/podman.sock", "sudo systemctl enable --now podman.socket"],
  [true, "/other/podman.sock", undefined],
])("Podman, rootless: %s, with the socket %s", async (rootless, path, command) => {
  const world = onPodman(program("compose"), rootless, path);
  const { said } = await world.apply(["--dry-run", "--engine", "podman"]);
  expect(/`([^`]*podman\.socket)`/.exec(said)?.[1]).toBe(command);
});

test("the cron line of a backup to an object store is printed only for another engine", async () => {
  const backup =
    'backup "0 2 * * *" { to s3 "s3.test:443" { bucket dumps; credentials secret d } }; target compose { scheduler crontab }';
  const printLine = async (world: World, words: readonly string[] = []) => {
    const { said } = await world.apply(["--dry-run", ...words]);
    return /^ *(0 2 \* \* \* .*)/m.exec(said)?.[1];
  };
  const create = (variables = {}) => {
    const world = onPodman(program("compose", backup));
    const all = { D_ACCESSKEY: "backup-user", D_SECRETKEY: "backup-password", ...variables };
    world.clone(program("compose", backup), {}, all);
    return world;
  };

  expect(await printLine(create())).toBeUndefined();
  expect(await printLine(create(), ["--engine", "podman"])).toBe(
    "0 2 * * * cd /work/deploy && podman compose run --rm -T backup",
  );
  expect(await printLine(create({ DOCKER_HOST: "unix:///run/user/7/docker.sock" }))).toMatch(
    /&& PATH=\S+ DOCKER_HOST='?unix:\/\/\/run\/user\/7\/docker.sock'? docker compose run/,
  );
});
