/** A `Host` that reads files from a Git commit instead of the working tree. */
import { type Host, HostError, type Reading } from "./host.ts";

/** Reads files from the commit `ref`. All other operations use the real host. */
export function createGitHost(host: Host, ref: string): Host {
  const verified = host.runGit(
    ["rev-parse", "--verify", "--end-of-options", `${ref}^{commit}`],
    "",
  );
  if (verified === undefined) throw new HostError("git is not installed, so no commit can be read");
  if (verified.status !== 0)
    throw new HostError(
      /not a git repository/i.test(verified.errors)
        ? `${host.cwd} is not in a Git repository`
        : `Git has no commit, branch or tag "${ref}" here. Run \`git fetch\` if it exists elsewhere.`,
    );
  const commit = verified.output.trim();
  // Inherit from the real host: spreading it would run its slow getters that detect the terminal.
  return Object.assign(Object.create(host) as Host, {
    read: (path: string) => readFrom(host, commit, ref, path),
    realPath: (path: string) => path,
    kindOf: () => "file",
    kindFollowingLinks: () => "file",
  });
}

function readFrom(host: Host, commit: string, ref: string, path: string): Reading {
  const relative = host.paths.relative(host.cwd, path).replaceAll("\\", "/");
  const request = `${commit}:./${relative}\n`;
  const found = host.runGit(["cat-file", "--batch", "--follow-symlinks"], request);
  const [, text] = /^[0-9a-f]+ blob \d+\n([\s\S]*)\n$/.exec(found?.output ?? "") ?? [];
  return text === undefined
    ? { kind: "failed", reason: `no such file in ${ref}` }
    : { kind: "text", text };
}
