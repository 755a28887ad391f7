/** The list of problems, with buttons for their fixes. */
import { element, inline } from "./elements.ts";
import type { Problem } from "./worker.ts";

const severities = ["error", "warning", "note"] as const;

export interface ProblemActions {
  select(problem: Problem): void;
  apply(fix: Problem["fixes"][number]): void;
}

export function problemItems(
  problems: readonly Problem[],
  { select, apply }: ProblemActions,
): HTMLElement[] {
  const worstFirst = severities.flatMap((severity) =>
    problems.filter((problem) => problem.severity === severity),
  );
  return worstFirst.map((problem) => {
    const { severity, code, message, why, help, line, fixes } = problem;
    const place = element("button", { type: "button", className: "place" }, `line ${line}`);
    place.onclick = () => select(problem);
    const buttons = fixes.map((fix) => {
      const button = element("button", { type: "button", className: "fix" });
      button.append("Fix: ", ...inline(fix.title));
      button.onclick = () => apply(fix);
      return button;
    });
    const more = [why, help].flatMap((text) => (text ? [element("p", {}, ...inline(text))] : []));
    const title = element(
      "p",
      { className: "title" },
      element("span", {}, severity),
      " ",
      ...inline(message),
      " ",
    );
    const page = { href: `../rules/${code}.html`, target: "_blank", className: "code" };
    title.append(place, " ", element("a", page, code));
    return element("li", { className: severity }, title, ...more, ...buttons);
  });
}

/** `1 error, 2 warnings`. */
export function countsOf(problems: readonly Problem[]): string {
  const counts = severities.flatMap((severity) => {
    const count = problems.filter((one) => one.severity === severity).length;
    return count === 0 ? [] : [`${count} ${severity}${count === 1 ? "" : "s"}`];
  });
  return counts.join(", ") || "No problems";
}
