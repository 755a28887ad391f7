import { listed } from "../../../../base/text/lists.ts";
import { leavesOf } from "../../../../view/node.ts";
import { currentText } from "../../../../view/value.ts";
import { environmentOf } from "../../../cluster/files.ts";
import { defineSystemRule, message } from "../../rule.ts";

export const unsetVariable = defineSystemRule({
  code: "unset-variable",
  severity: "error",
  effect: "replaces",
  summary: "a variable that the Compose file uses isn't set",
  symptoms: [
    "`required variable NAME is missing a value`",
    "`variable is not set. Defaulting to a blank string`",
  ],
  why: "Every Compose command fails while a required variable isn't set.",
  help:
    "Add a `NAME=value` line for each variable to the `.env` file next to the Compose file. " +
    "If the cluster has run before, use the same values as then.",
  source: "docs.docker.com/reference/compose-file/interpolation",
  messages: { unset: message`the Compose file needs a value for ${"names"}` },
  check({ file, files, members }, report) {
    if (file?.target !== "compose") return;
    const environment = environmentOf(files);
    const references = leavesOf(file.root).flatMap(([path, { value, at }]) => {
      const text = JSON.stringify(value).replaceAll("$$", "");
      const isOurs = file.workloads.some(({ name, count }) => name === path[1] && count > 0);
      return [...text.matchAll(/\$(?:\{(\w+)(:?\?|\})|([A-Za-z_]\w*))/g)].flatMap(
        ([, braced, sign, bare]) => {
          const name = braced ?? bare ?? "";
          const written = environment.get(name)?.value;
          const isRequired = sign?.endsWith("?") === true;
          const isUnset = written === undefined || (sign === ":?" && currentText(written) === "");
          return isUnset && (isRequired || isOurs) && name !== "COMPOSE_PROJECT_NAME"
            ? { name, at, isRequired }
            : [];
        },
      );
    });
    for (const [isRequired, all] of Map.groupBy(references, (one) => one.isRequired))
      report("unset", {
        at: all[0]?.at,
        seen: [
          `no value is set in your shell${files?.loaded[".env"] ? " or in .env" : ", and there's no .env file"}`,
        ],
        // What runs already was started with the value, and keeps running.
        severity: isRequired && members.length === 0 ? "error" : "warning",
        why: isRequired ? undefined : "Compose will use an empty string instead.",
        params: { names: listed([...new Set(all.map(({ name }) => name))]) },
      });
  },
});
