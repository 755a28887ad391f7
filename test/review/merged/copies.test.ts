/** Children, `images` and the size of programs with own values. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { findings, program, userFile } from "./support.ts";

describe("a child", () => {
  const withChild = (settings, statements = "", parent = {}) =>
    `${program({ statements: "authorization off", ...parent })}\ncluster staging extends p < expose client 127.0.0.1:19531; ${statements}; target helm { namespace staging; ${settings} } >`;
  const own = "ingress: { enabled: true, rules: [{ host: vectors.example.com }] }";

  test("is told of the host name that it inherits", async () => {
    expect(await findings("shared-public-address", { own, text: withChild("") })).toMatch(
      /^warning.* vectors.example.com «staging»$/,
    );
  });

  test.each(["set ingress.enabled false", 'set "ingress.rules" "[{host: staging.example.com}]"'])(
    "has its own with %s",
    async (setting) => {
      expect(await findings("shared-public-address", { own, text: withChild(setting) })).toBe("");
    },
  );

  test("is told of the node port of a statement too", async () => {
    const parent = { settings: "service node-port 30000" };
    const found = (settings) =>
      findings("shared-public-address", { text: withChild(settings, "", parent) });
    expect(await found("")).toMatch(/"staging" and "p".* 30000 /);
    expect(await found("service cluster-ip")).toBe("");
  });

  test("is told of the PVC that its namespace must have", async () => {
    const text = withChild("", "", {
      statements: "storage minio",
      settings: "claims { existing minio objects }",
    });
    const words = ["build", "p.mvs", "--target", "helm", "--cluster", "staging"];
    const { output } = await milvusc(words, { files: { "p.mvs": text, "own.yaml": "" } });
    expect(output).toMatch(/PVC objects .*namespace staging/);
  });

  test("gets another root path by following the help", async () => {
    const statements =
      'external s3 "s3.example.com:443" { bucket data }; config { minio.rootPath live }';
    const checked = (added) =>
      milvusc(["check", "p.mvs"], {
        files: {
          "p.mvs": withChild("", added, { statements }),
          "own.yaml": userFile("minio.rootPath: live"),
        },
      });
    const [, advised] = /`(config \{.*\})`/.exec(
      (await checked("")).output + (await checked("")).errors,
    );
    expect((await checked(advised)).exit).toBe(0);
  });
});

describe("images", () => {
  const images = (own) =>
    milvusc(["images", "p.mvs", "--target", "helm"], {
      files: {
        "p.mvs": program({ statements: "authorization off", settings: "chart 5.0.19" }),
        "own.yaml": own,
      },
    });

  test("names a value whose image only the chart knows", async () => {
    expect((await images("tei: { enabled: true }")).errors).toMatch(/\btei\b.*"p"/);
  });

  test("lists an own image, and says nothing of values that start no container", async () => {
    const own =
      "tei: { image: { repository: example.com/tei, tag: v1 } }\ningress: { enabled: true }";
    expect(await images(own)).toMatchObject({
      output: expect.stringContaining("example.com/tei:v1\n"),
      errors: "",
    });
  });
});

describe("the size", () => {
  async function sizeWith(own) {
    const text = program({ statements: "storage pulsar" }).replace("defaults chart; ", "");
    const { output } = await milvusc(["build", "p.mvs", "--target", "helm"], {
      files: { "p.mvs": text, "own.yaml": own },
    });
    return /^# Size: +(.*)/m.exec(output)[1];
  }

  test("counts the five kinds of pods that the chart runs for one Pulsar", async () => {
    expect(await sizeWith("labels: { team: a }")).toMatch(/^12 containers/);
  });

  test("names the own value that it cannot add", async () => {
    expect(await sizeWith("etcd: { resources: { limits: { memory: 9Gi } } }")).toMatchSnapshot();
  });
});
