/** The text of the model's programs: the smallest cluster, with quick health checks. */
import type { Program } from "./site.ts";

export const registry = "127.0.0.1:1/lifetime";

export function renderCluster(
  program: Program,
  etcd: string,
  statements: readonly string[],
): string {
  const { version, setting, hasLogin, allow } = program;
  const lines = [
    `milvus ${version}`,
    `registry "${registry}"`,
    `storage local, rocksmq, ${etcd}`,
    `standalone { healthcheck { interval 5s }; variables { SETTING "${setting}" } }`,
    ...(hasLogin ? ["authorization on { root secret milvus-root }"] : []),
    ...(allow === undefined ? [] : [`allow data-left-behind "${allow}"`]),
    ...statements,
  ];
  return `cluster shop standalone <\n  ${lines.join("\n  ")}\n>\n`;
}
