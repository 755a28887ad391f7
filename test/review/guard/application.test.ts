/** A build beside an application, whose data counts as much as that of Milvus. */
import { describe, expect, test } from "vitest";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { built, diffOn, standalone } from "../changes/support.ts";
import { linesWith, warningsIn } from "../lines.ts";

const application = `services:
  app: { image: example/app }
  db: { image: postgres, volumes: ["pg:/var/lib/postgresql"] }
volumes: { pg: {} }
`;
const including = `include: [milvus/compose.yaml]\n${application}`;
const program = (more = "", settings = 'project "shop"') =>
  standalone(
    `${more}; target compose { ${settings}; network default { members standalone } }`.replace(
      /^; |(?<={ ); /g,
      "",
    ),
  );

/** The application is in shop/. */
function shop(files) {
  const host = createMemoryHost({
    files: Object.fromEntries(Object.entries(files).map(([name, text]) => [`shop/${name}`, text])),
  });
  const build = (text, out = "shop", ...more) => {
    host.writeFile("c.mvs", text);
    return milvuscOn(host, ["build", "c.mvs", "--target", "compose", "--out", out, ...more]);
  };
  return { host, build };
}

describe("the application has the main file", () => {
  test.each([
    ["compose.yaml", "replaced"],
    ["docker-compose.yml", "hidden"],
  ])("%s is not %s, even with --force", async (name) => {
    const { exit, errors, files } = await shop({ [name]: application }).build(
      standalone(),
      "shop",
      "--force",
    );
    expect(exit).toBe(1);
    expect(linesWith('"shop_pg"', errors)).toMatchSnapshot();
    expect(errors).toMatch(
      /project "shop".*--out shop\/milvus.*include: \[milvus\/compose.yaml\]/s,
    );
    expect(errors).not.toMatch(/--force|delete its generated files|allow data/);
    expect(Object.keys(files).sort()).toEqual(["c.mvs", `shop/${name}`]);
  });

  test("without volumes, the recipe takes the place of the advice to use --force", async () => {
    const { exit, errors } = await shop({
      "compose.yaml": "services: { app: { image: a } }",
    }).build(standalone());
    expect(exit).toBe(1);
    expect(errors).toContain("include: [milvus/compose.yaml]");
    expect(errors).not.toContain("--force");
  });
});

describe("the application is in the override file", () => {
  const files = { "compose.override.yaml": application };

  test("a first build keeps its project, or stops", async () => {
    const { build } = shop(files);
    const { exit, errors } = await build(standalone());
    expect(exit).toBe(1);
    expect(errors).toMatch(/"a_pg".*"shop_pg"/);
    expect(errors).toContain('project "shop"');
    expect(await build(program())).toMatchObject({
      exit: 0,
      errors: expect.not.stringContaining("warning"),
    });
  });

  test.each([
    ["names the project", { "compose.override.yaml": `name: a\n${application}` }],
    [
      "has a volume with a fixed name",
      { "compose.override.yaml": application.replace("pg: {}", "pg: { name: pg }") },
    ],
    ["has a project in .env", { ...files, ".env": "COMPOSE_PROJECT_NAME=store" }],
  ])("nothing is renamed if it %s", async (_, all) => {
    expect((await shop(all).build(standalone())).exit).toBe(0);
  });

  test("another project gets no commands that would leave its volume behind", async () => {
    const { host, build } = shop(files);
    await build(program());
    const { exit, errors } = await build(program("", 'project "store"'));
    expect(exit).toBe(1);
    expect(errors).toMatch(/"store_pg".*"shop_pg"/);
    expect(errors).not.toContain("--move");
    expect((await diffOn(host, "shop", "c.mvs")).data).toContain("moved-neighbour");
  });

  test("a move of Milvus' own data has commands", async () => {
    const { build } = shop(files);
    await build(program());
    expect((await build(program("storage etcd(3)"))).errors).toContain("--move");
  });

  test("a subfolder would take its relative folder away", async () => {
    const { host, build } = shop({
      "compose.override.yaml": application.replace('"pg:', '"./pg:'),
    });
    await build(program());
    host.writeFile("shop/a/compose.override.yaml", host.files()["shop/compose.override.yaml"]);
    const { errors } = await build(program() + standalone("expose client 127.0.0.1:19531", "b"));
    expect(errors).toMatch(/"\.\/a\/pg".*"\.\/pg"/);
  });

  test("it may supply the server of an external store", async () => {
    const store = `services:
  s3: { image: "chrislusf/seaweedfs:4.18", command: server -s3, volumes: [./s3:/data], networks: [backend] }`;
    const { build } = shop({ "compose.override.yaml": store });
    for (const more of ["", "; standalone { memory 8Gi }"]) {
      const { exit, errors } = await build(
        program(`external s3 "s3:8333" { bucket vectors; credentials secret s3 }${more}`),
      );
      expect([exit, warningsIn(errors)]).toEqual([0, []]);
    }
  });

  test.each(["chrislusf/seaweedfs:4.18", "dxflrs/garage:v2.2.0"])(
    "the server of an external store, %s, must share a network with Milvus",
    async (image) => {
      const store = `services: { s3: { image: "${image}" } }`;
      const text = standalone('external s3 "s3:8333" { bucket vectors; credentials secret s3 }');
      const { exit, errors } = await shop({ "compose.override.yaml": store }).build(text);
      expect(exit).toBe(0);
      expect(errors).toMatch(/`backend`.*`networks`.*"s3"/);
    },
  );

  test("a new store does not take over a service with its name", async () => {
    const { build } = shop({ "compose.override.yaml": application.replace("db:", "kafka:") });
    await build(program());
    const { errors } = await build(
      program('storage kafka; allow data-left-behind for kafka "new"'),
    );
    expect(linesWith(/^error.*"kafka"/, errors)).toMatchSnapshot();
  });
});

describe("the application includes the output", () => {
  test("the recipe builds without a warning, and diff sees a move from both files", async () => {
    const { host, build } = shop({ "compose.yaml": including });
    const data = (place) => program("", `project "shop"; data etcd "${place}"`);
    expect(await build(data("./one"), "shop/milvus")).toMatchObject({
      exit: 0,
      errors: expect.not.stringContaining("warning"),
    });
    expect((await build(data("./two"), "shop/milvus")).errors).toMatch(/--out shop\/milvus --move/);
    await build(data("./two"), "next/milvus");
    host.writeFile("next/compose.yaml", including);
    const { changes } = await diffOn(host, "shop/compose.yaml", "next/compose.yaml");
    expect(changes[0]).toMatchObject({
      code: "moved-volume",
      message: expect.stringContaining('"./milvus/one"'),
    });
  });

  test.each([
    ["", "shop", undefined],
    ["", "wiki", "note"],
    ["name: shop\n", "wiki", "warning"],
    ["name: wiki\n", "wiki", undefined],
  ])("with %j and the project %s, another name is a %s", async (name, project, severity) => {
    const { host, build } = shop({ "compose.yaml": name + including });
    const ofBuild = await build(
      program("", `out "shop/milvus"; project ${project}`),
      "shop/milvus",
    );
    for (const { output, errors } of [ofBuild, await milvuscOn(host, ["check", "c.mvs"])]) {
      expect(/(\w+)\[ignored-project\]/.exec(output + errors)?.[1]).toBe(severity);
      expect((output + errors).includes(`Add \`name: ${project}\``)).toBe(severity === "warning");
      expect(errors).not.toContain('`project "');
    }
  });

  test("a checkout of another name can move its data without an edit", async () => {
    const { build } = shop({ "compose.yaml": including });
    await build(program("", "project wiki"), "shop/milvus");
    expect(
      (await build(program("storage etcd(3)", "project wiki"), "shop/milvus")).errors,
    ).toContain("--move");
  });

  test("its project counts, whatever the program says", async () => {
    const { build } = shop({ "compose.yaml": including });
    expect(
      linesWith('`project "shop"`', (await build(standalone(), "shop/milvus")).errors),
    ).toMatchSnapshot();
    const { errors } = await build(standalone("storage etcd(3)"), "shop/milvus");
    expect(linesWith(/^\S*compose\.yaml /, errors)).toMatchSnapshot();
    expect(errors).not.toMatch(/milvusc apply [^`\n]*--move/);
    expect((await build(program(), "shop/milvus")).exit).toBe(0);
  });

  test.each([
    ["minio", application.replace("db:", "minio:")],
    ["shop_etcd", application.replaceAll("pg:", "etcd:")],
  ])("its %s is not taken over, also before the include is written", async (name, text) => {
    const { build } = shop({ "compose.yaml": text });
    const { exit, errors } = await build(program(), "shop/milvus");
    expect(exit).toBe(1);
    expect(linesWith(new RegExp(`^error.*"${name}"`), errors)).toMatchSnapshot();
    expect((await build(standalone(), "shop/milvus")).exit).toBe(0);
  });

  test("its network is not the one of the stores", async () => {
    const text = including.replace("example/app", "example/app, networks: [backend]");
    const { errors } = await shop({ "compose.yaml": text }).build(program(), "shop/milvus");
    expect(errors).toMatch(/\[joined-store\].*"backend".*"app".*"etcd"/);
  });
});

describe.each([
  ["an override file", "compose.override.yaml", "", "shop"],
  ["an include", "compose.yaml", "include: [milvus/compose.yaml]\n", "shop/milvus"],
])("a client in %s", (_, name, start, out) => {
  const dialling = (host, comment = "") => ({
    [name]: `${comment}${start}services: { app: { image: app, environment: { MILVUS_URI: "http://${host}:19530" } } }`,
  });
  const apart = standalone('target compose { project "shop" }');
  const balanced =
    'cluster a distributed < milvus 2.6.27; proxy x2; expose client 127.0.0.1:19530; target compose { project "shop" } >';

  test.each([
    ["127.0.0.1", program(), /127\.0\.0\.1.*MILVUS_URI .*http:\/\/standalone:19530/s],
    ["standalone", apart, /\[unreachable-milvus\].*`network default { members standalone }`/s],
    ["localhost", apart, /MILVUS_URI .*http:\/\/standalone:19530.*`network default/],
    [
      "localhost",
      balanced,
      /MILVUS_URI .*http:\/\/proxy:19530.*`network default { members proxy }`/,
    ],
  ])(
    "gets the right address in place of %s, also if no file changes",
    async (host, text, warning) => {
      const { build } = shop(dialling(host));
      for (const ran of [await build(text, out), await build(text, out)]) {
        expect(ran).toMatchObject({ exit: 0, errors: expect.stringMatching(warning) });
        expect(linesWith(/\[unreachable-milvus\]|= why:/, ran.errors)).toMatchSnapshot();
      }
    },
  );

  test.each([
    ["a right address", dialling("standalone")],
    ["an allow comment", dialling("localhost", '# milvusc: allow unreachable-milvus "a tunnel"\n')],
  ])("gets no warning with %s", async (_, files) => {
    expect((await shop(files).build(program(), out)).errors).not.toContain("warning");
  });
});

describe("a removed cluster", () => {
  const others =
    standalone("expose client 127.0.0.1:19532", "b") +
    standalone("expose client 127.0.0.1:19533", "c");

  async function removed(cluster, target = "compose", files = {}) {
    const { host, build } = await built(cluster + others, target, files);
    host.writeFile("c.mvs", others);
    const { differences } = await diffOn(host, "o", "c.mvs");
    const { errors } = await build();
    const { removal } = differences.find((one) => one.cluster === "a");
    expect(errors).toContain(`:\n\n${removal.stop.join("\n")}\n\n`);
    expect(errors.indexOf(removal.stop.join("\n"))).toBeLessThan(
      errors.lastIndexOf(removal.erase.join("\n")),
    );
    return { stop: removal.stop.join("\n"), erase: removal.erase.join("\n") };
  }

  test("on Compose, only its own volumes and folders are deleted", async () => {
    const { stop, erase } = await removed(
      standalone('target compose { data etcd "./my etcd"; data minio external "kept" }'),
    );
    expect(stop).toBe("docker compose --project-name a down");
    expect(erase).toBe(
      "docker volume rm --force a_standalone a_data-check\nsudo rm -rf 'o/a/my etcd'",
    );
  });

  test("an application in its project goes on running", async () => {
    const { stop, erase } = await removed(standalone(), "compose", {
      "o/a/compose.override.yaml": `name: a\n${application}`,
    });
    expect(stop).toMatch(/for name in [\w -]*standalone/);
    expect(stop + erase).not.toMatch(/ down|\bdb\b|pg/);
  });

  test.each([
    ["k8s", "delete_own statefulset/"],
    ["helm", "helm uninstall a --namespace a"],
    ["operator", "kubectl --namespace a delete milvus a"],
  ])("on %s, the claims are deleted separately", async (target, command) => {
    const { stop, erase } = await removed(standalone(), target);
    expect(stop).toContain(command);
    expect(stop).not.toMatch(/delete.* pvc|"pvcDeletion":true/);
    expect(erase).toMatch(/^delete_pvcs .*etcd/m);
  });
});

describe("the remedy comes before the way to give up data", () => {
  test("in a refusal", async () => {
    const { host, build } = await built(standalone());
    host.writeFile("c.mvs", standalone("storage etcd(3)"));
    const { errors } = await build();
    expect(errors).not.toContain("fix:");
    expect(errors).toMatch(/= help: .*--move.*\n {2}allow data-left-behind for etcd "REASON"\n$/s);
  });

  test("when the objects move to an external store", async () => {
    const { host, build } = await built(standalone());
    const external = 'external s3 "store.test:9000" { bucket "shop"; credentials secret "s" }';
    host.writeFile("c.mvs", standalone(external));
    const { errors } = await build();
    expect(errors.slice(errors.indexOf("= help:"))).toMatchSnapshot();
    expect(errors).not.toContain("ACCEPT");
    host.writeFile("c.mvs", standalone(`${external}; allow data-left-behind "copied"`));
    expect((await build()).errors.match(/.*\n+.*rm -f \/data\/is.*/g)).toMatchSnapshot();
  });
});
