/** Paths in containers and on hosts, in one spelling each. */

/** Without `.`, `..`, double and final slashes. A relative path starts with `.` or `..`. */
export function normalPath(path: string): string {
  const [root] = /^(?:~|[A-Za-z]:|)(?=\/)/.exec(path) ?? [];
  const parts: string[] = [];
  for (const part of path.slice(root?.length).split("/"))
    if (part === ".." && (parts.at(-1) ?? "..") !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  if (root !== undefined) return `${root}/${parts.join("/")}`;
  return (parts[0] === ".." ? parts : [".", ...parts]).join("/");
}

export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}
