/** The edit that a help names is made, and then the objects that Helm renders must no longer have the fault. */
import { expect, test } from "vitest";
import { parse, parseDocument, stringify } from "yaml";
import { check } from "../../../src/index.ts";
import { withOracle } from "../support.ts";
import { findHelms, operatorChart, skipWithoutChart, template } from "./render.ts";

const image = "image: { all: { tag: v2.6.27 } }\n";
const standalone = `${image}cluster: { enabled: false }\npulsarv3: { enabled: false }\nminio: { mode: standalone }\n`;
const localFiles = 'extraConfigFiles: { user.yaml: "common: { storageType: local }" }\n';

const cases = [
  ["loopback-external", "no queue", `${image}pulsarv3: { enabled: false }\n`],
  [
    "unmounted-data",
    "another mount path",
    `${standalone}standalone: { messageQueue: rocksmq, persistence: { mountPath: /mnt/vectors } }\n`,
  ],
  ["unmounted-data", "local files under the disk cache", standalone + localFiles],
];

withOracle("helm", findHelms, ([helm]) => {
  const chart = helm.charts.get(operatorChart);
  const codesOf = (findings) => findings.map(({ code }) => code);
  const checkValues = (text) => check([{ name: "values.yaml", text }], { chart: operatorChart });

  function checkRendered(values) {
    const { objects } = template(helm, "search", "prod", chart, values);
    const text = objects.map((object) => stringify(object)).join("---\n");
    return check([{ name: "rendered.yaml", text }]);
  }

  test.for(cases)("%s, for %s", async ([code, , before], context) => {
    if (chart === undefined) skipWithoutChart(context);
    expect(codesOf(await checkRendered(before))).toContain(code);

    const { help } = (await checkValues(before)).find((finding) => finding.code === code);
    const [, key, value] = /[Ss]et `([\w.]+): (.+?)`/.exec(help);
    const after = parseDocument(before);
    after.setIn(key.split("."), parse(value));

    expect(codesOf(await checkValues(String(after)))).not.toContain(code);
    expect(codesOf(await checkRendered(String(after)))).not.toContain(code);
  });
});
