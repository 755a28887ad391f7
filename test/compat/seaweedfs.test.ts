/** Release 0.7 deployed SeaweedFS 4.18, which loses data. A rebuild replaces that container, and no other store. */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../support/command-line.ts";
import { frozenFiles } from "./releases.ts";

const files = frozenFiles("1f385eb2", "seaweedfs-4.18");

/** What Compose and Kubernetes compare to decide on a restart, read without the product's readers. */
function containersIn(all, target) {
  const entries = Object.entries(all)
    .filter(([path]) => path.startsWith(`${target}/`) && path.endsWith(".yaml"))
    .flatMap(([, text]) => parseAllDocuments(text, { merge: true }).map((one) => one.toJS() ?? {}))
    .flatMap(({ services = {}, metadata, spec }) =>
      spec?.template ? [[metadata.name, spec.template]] : Object.entries(services),
    );
  return Object.fromEntries(entries);
}

describe.each(["compose", "k8s"])("a rebuild of 0.7's output for %s", (target) => {
  async function rebuild(settings = "") {
    const program = files["main.mvs"].replace("seaweedfs {", `seaweedfs { ${settings}`);
    const ran = await milvusc(["build", "main.mvs", "--target", target, "--out", target, "--fix"], {
      files: { ...files, "main.mvs": program },
    });
    expect(ran.exit, ran.errors).toBe(0);
    const [old, now] = [containersIn(files, target), containersIn(ran.files, target)];
    expect(Object.keys(old)).toEqual(expect.arrayContaining(["etcd", "standalone"]));
    const restarted = Object.keys(old).filter((name) => !isDeepStrictEqual(old[name], now[name]));
    return { errors: ran.errors, restarted, store: JSON.stringify(now.seaweedfs) };
  }

  test("restarts no other store, says so, and closes its new port", async () => {
    const { errors, restarted, store } = await rebuild();
    expect(restarted.filter((name) => !["standalone", "data-check"].includes(name))).toEqual([
      "seaweedfs",
    ]);
    expect(errors.match(/SeaweedFS .*/g)).toMatchSnapshot();
    expect(store).toContain("-s3.port.lance=0");
  });

  test("warns if the program pins the old release, which gets no new flag", async () => {
    const { errors, store } = await rebuild('image "chrislusf/seaweedfs:4.18";');
    expect(store).not.toMatch(/port.lance/i);
    expect(errors).toContain("known-data-loss");
  });

  test("gives an image of an unknown release no flag on which it could exit", async () => {
    const { store } = await rebuild(`image "chrislusf/seaweedfs@sha256:${"1".repeat(64)}";`);
    expect(store).not.toContain("-s3.port.lance");
    expect(store).toContain("WEED_S3_PORT_LANCE");
  });
});
