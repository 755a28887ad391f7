/** Short ways to compile one cluster and look at it. */
import { compileText, described } from "../support/compile.ts";

export const gib = 2 ** 30;
export const backupTo = (
  store = 's3 "s3.example.com:443" { bucket dumps; credentials secret d }',
  more = "",
) => `backup "0 2 * * *" { to ${store}; ${more} }`;

/** The last cluster of a program. */
export function lastOf(program) {
  const checked = compileText(program);
  const { deployment } = checked.resolved.at(-1);
  const component = (name) => deployment.components.find((one) => one.name === name);
  return {
    ...deployment,
    component,
    diagnostics: checked.diagnostics,
    reported: described(checked),
    codes: checked.diagnostics.map(({ severity, code }) => `${severity} ${code}`),
    variables: (name) =>
      Object.fromEntries(component(name).variables.map((one) => [one.name, one.value])),
    /** `SECRET/KEY` of the file that is mounted at a path. */
    mounted: (name, path) =>
      component(name)
        .secretFiles.filter((one) => one.path === path)
        .map(({ secret, key }) => `${secret}/${key}`)
        .join(),
    script: () =>
      component("backup")
        .entrypoint[2].filter((part) => typeof part === "string")
        .join(""),
  };
}

export const standalone = (body, version = "2.6.27") =>
  lastOf(`cluster a standalone < milvus ${version}; ${body} >`);
export const distributed = (body, version = "2.6.27") =>
  lastOf(`cluster a distributed < milvus ${version}; ${body} >`);
