/** The file that `passwords` names repeats all of user.yaml, of which only the passwords are secret. */
import { expect, test } from "vitest";
import { findRootPassword } from "../../../src/operate/apply/passwords.ts";
import { program, World } from "./world.ts";

const userFile = (more = "") => `extraConfigFiles:
  user.yaml: |
    common:
      security:
        authorizationEnabled: true
${more}`;
const withPassword = (value) => userFile(`        defaultRootPassword: ${value}\n`);

test.each([
  [withPassword("made-up-Root-71"), "made-up-Root-71"],
  ["spec: { config: { common: { security: { defaultRootPassword: Other-71 } } } }", "Other-71"],
  [withPassword("<fill in>"), undefined],
  [userFile(), undefined],
])("the root password in %j", (text, value) => {
  expect(findRootPassword({ name: "passwords.yaml", text })?.value).toBe(value);
});

test("the plan shows a value that the file of passwords also has", async () => {
  const own = (value) => `${userFile()}standalone: { profiling: { enabled: ${value} } }\n`;
  const block =
    'values "own.yaml"; passwords "../passwords.yaml" "extraConfigFiles[user.yaml][common.security.defaultRootPassword]"';
  const world = new World(program("helm", "authorization on", { block }), {
    "own.yaml": own(false),
    "passwords.yaml": withPassword("made-up-Root-71"),
  });
  const first = await world.apply();
  expect(world.helm.history, first.said).toHaveLength(1);

  world.host.writeFile("own.yaml", own(true));
  const { output, said } = await world.apply(["--dry-run", "--format=json"]);
  expect(JSON.parse(output).fields.join("\n")).toMatch(/profiling.*\btrue\b/);
  expect(said).not.toContain("made-up-Root");
});
