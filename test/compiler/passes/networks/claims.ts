/** What milvusc says about a sample: its files, its diagnostics, its `Connect:` and `Access:` lines, and its graph. */
import { milvuscOn } from "../../../support/command-line.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";
import type { Tree } from "../../../targets/k8s/manifests.ts";
import type { Sample } from "./programs.ts";

export interface Claims {
  /** By path below `out/`. */
  readonly files: Readonly<Record<string, string>>;
  /** The first line of each warning. */
  readonly warnings: readonly string[];
  /** The `egress` settings that a help asks for, although the program has them. */
  readonly futileAdvice: readonly string[];
  readonly connect: readonly string[];
  /** The first sentence of `Access:`, which is about the client port, and the others. */
  readonly access: string;
  readonly furtherAccess: readonly string[];
  readonly isOutboundClosed: boolean;
  readonly graph: Tree;
}

export async function claimsOf({ target, files }: Sample): Promise<Claims> {
  const host = createMemoryHost({ files });
  const built = await milvuscOn(host, ["build", "main.mvs", "--target", target, "--out", "out"]);
  if (built.exit !== 0) throw new Error(`${files["main.mvs"]}\n${built.errors}`);

  const drawn = await milvuscOn(host, [
    "graph",
    "main.mvs",
    "--target",
    target,
    "--format",
    "json",
  ]);
  const said = `${built.output}\n${built.errors}`;
  const written = Object.entries(built.files).filter(([path]) => path.startsWith("out/"));
  const headers = written.map(([, text]) => text).join("\n");
  const [access = "", ...furtherAccess] =
    /^# Access: (?:clients can connect )?(.*)/m.exec(headers)?.[1]?.split(". ") ?? [];
  return {
    files: Object.fromEntries(written.map(([path, text]) => [path.slice("out/".length), text])),
    warnings: said.match(/^warning\[.*/gm) ?? [],
    futileAdvice: (said.match(/(?<=help: .*add `)egress (?:anywhere|namespace)/g) ?? []).filter(
      (setting) => files["main.mvs"]?.includes(setting),
    ),
    connect: said.match(/(?<=Connect: +)\S.*/g) ?? [],
    access,
    furtherAccess,
    isOutboundClosed: /Note: .*milvusc explain egress/.test(said + headers),
    graph: JSON.parse(drawn.output).clusters[0],
  };
}

/** A connection that is needed and blocked. Without `topic`, no warning can excuse it. */
export interface Blocked {
  readonly what: string;
  readonly topic?: string | undefined;
}

/** Each blocked connection has its warning, and each such warning has its connection. */
export function blockedProblems(
  blocked: readonly Blocked[],
  { warnings, futileAdvice }: Claims,
): readonly string[] {
  const about = warnings.filter((warning) => /\bblock/.test(warning));
  const excuses = (warning: string, { topic }: Blocked) =>
    topic !== undefined && new RegExp(topic).test(warning);
  return [
    ...futileAdvice.map((setting) => `still blocked with ${setting}`),
    ...blocked
      .filter((connection) => !about.some((warning) => excuses(warning, connection)))
      .map(({ what }) => `silently blocked: ${what}`),
    ...about
      .filter((warning) => !blocked.some((connection) => excuses(warning, connection)))
      .map((warning) => `false alarm: ${warning}`),
  ];
}

export function loginProblems(line: string, needsLogin: boolean): readonly string[] {
  const words = needsLogin ? "with authentication" : "without authentication";
  const isClosed = /^(no client can|clients can.t) connect/.test(line);
  return isClosed || line.includes(words) ? [] : [`does not say "${words}": ${line}`];
}
