/** The settings that keep the folders, volumes, networks and names of an existing deployment. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: variables of Compose
import { expect, test } from "vitest";
import { compiled } from "./support.ts";

const program = (settings: string, more = "", mode = "standalone") =>
  `cluster a ${mode} < milvus 2.6.27\n${more}\ntarget compose { ${settings} } >`;
const file = (...words: Parameters<typeof program>) => {
  const result = compiled(program(...words));
  expect(result.said).not.toContain("error");
  return result.file;
};

test.each([
  ['data etcd "volumes/etcd" below env DIR "."', "${DIR:-.}/volumes/etcd"],
  ['data etcd "/e$x" below env DIR', "${DIR:?set it in .env}/e$$x"],
  ['data etcd "./.e" below env DIR "data"', "${DIR:-data}/.e"],
  ['data all "volumes/" below env DIR "."', "${DIR:-.}/volumes/etcd"],
])("%s is a folder below the variable", (setting, source) => {
  expect(file(setting).services.etcd.volumes).toMatchObject([{ type: "bind", source }]);
});

test("a path with a drive letter is a folder", () => {
  expect(file('data etcd "C:/data/e"').services.etcd.volumes).toMatchObject([
    { type: "bind", source: "C:/data/e" },
  ]);
});

test("a volume keeps its exact name, and may be external", () => {
  expect(file('data etcd "old_etcd"; data minio external "old_minio"').volumes).toEqual(
    expect.objectContaining({
      etcd: { name: "old_etcd" },
      minio: { external: true, name: "old_minio" },
    }),
  );
});

test("each member can have its own place", () => {
  const { services, volumes } = file('data etcd each "./a" "b" "/c"', "storage etcd(3)");
  expect([0, 1, 2].flatMap((at) => services[`etcd-${at}`].volumes)).toEqual([
    "./a:/etcd",
    "etcd-1:/etcd",
    "/c:/etcd",
  ]);
  expect(volumes["etcd-1"]).toEqual({ name: "b" });
  const below = file('data etcd each "a" "b" "c" below env D "."', "storage etcd(3)");
  expect(below.services["etcd-2"].volumes[0].source).toBe("${D:-.}/c");
});

test("applications find Milvus by its old name on its old network", () => {
  const { services, networks } = file(
    'network default { members standalone; name "milvus"; driver bridge }; alias standalone "my_Milvus"',
  );
  expect(networks.default).toEqual({ name: "milvus", driver: "bridge" });
  expect(services.standalone.networks.default).toEqual({ aliases: ["my_Milvus", "a-standalone"] });
  expect(Object.keys(services.etcd.networks)).toEqual(["backend"]);
});

test("the balancer answers for the proxies on the network of the applications", () => {
  const { services } = file(
    "network default { members proxy }; alias proxy milvus_proxy",
    "",
    "distributed",
  );
  expect(services.balancer.networks.default).toEqual({
    aliases: ["proxy", "milvus_proxy", "a-proxy"],
  });
  expect(Object.keys(services.proxy.networks)).toEqual(["backend"]);
});

test("a network of the cluster can get a name", () => {
  expect(file('network backend { name "stores" }').networks.backend).toEqual({
    name: "stores",
    internal: true,
  });
});

test("a copy leaves the networks that the original shares", () => {
  const original = program('join apps { members standalone }; network backend { name "stores" }');
  const copy = compiled(
    `${original}\ncluster b extends a < target compose { shared-networks off } >`,
  );
  expect(copy.file.networks).toEqual({ backend: { internal: true }, frontend: {} });
});

test.each([
  ['data etcd each "./a" "./b"'],
  ['data etcd each "./a" "./b" "./a"'],
  ['data minio external "./a"'],
  ["network default"],
  ['alias standalone "a b"'],
  ["alias standalone MinIO"],
  ["alias etcd etcd-1"],
])("%s is an error at these words", (setting) => {
  const { said } = compiled(program(setting, "storage etcd(3)"));
  expect(said).toContain(`«${setting}»`);
  expect(said).toMatchSnapshot();
});

test.each([
  ['data etcd "x" below env D; data minio "./x/" below env D'],
  ["join n { members standalone }; network a { members standalone; name n }"],
  ['data attu "./a"'],
])("%s is reported", (settings) => {
  expect(compiled(program(settings, "attu")).said).toMatchSnapshot();
});
