/** With foreign containers that share our labels, no procedure on Compose stops, replaces or deletes one. */
import { afterAll, expect, test } from "vitest";
import { patience } from "../../../generator/runs.ts";
import { foreignContainers } from "../../scripts/neighbours.ts";
import {
  beforeMove,
  beforeUpgrade,
  plain,
  program,
  removeServers,
  runSteps,
  whileCopying,
} from "./server.ts";

afterAll(removeServers);

test.each([
  [
    "a move to more members, given up once",
    () => beforeMove(plain, program("storage etcd(3), minio(4)")),
    async (server) => {
      await server.runWith("sh move.sh", /mc mirror/, "killed");
      await server.succeed("sh move.sh back", "sh move.sh");
    },
  ],
  [
    "a move to another project, killed once",
    () => beforeMove(plain, program("", "", { name: "b" })),
    async (server) => {
      await server.runWith("sh move.sh", whileCopying, "killed");
      await server.succeed("sh move.sh");
    },
  ],
  [
    "an upgrade and its rollback",
    beforeUpgrade,
    (server) => runSteps(server, "copy", "upgrade", "rollback", "delete-copy"),
  ],
])("%s", patience, async (_, prepare, run) => {
  const server = await prepare();
  for (const [index, labels] of foreignContainers.entries())
    server.docker.addOther(`other-${index}`, labels);
  const listOthers = () =>
    structuredClone(server.docker.containers.filter(({ Name }) => Name.startsWith("/other-")));

  const before = listOthers();
  await run(server);
  expect(listOthers()).toEqual(before);
});
