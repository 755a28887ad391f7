/** The words for what runs in a container: image, variables, configuration, health check and logs. */
import { environments } from "../../../../grammar/vocabulary.ts";
import { namesSecret } from "../../../base/diagnostics/secrets/names.ts";
import { findRepository, imageOfRelease } from "../../../catalog/images.ts";
import { roleNames } from "../../../catalog/products.ts";
import { isPublicSetting } from "../../../catalog/public-values.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Answer } from "../advice.ts";
import { asValue } from "../term.ts";
import { type Clause, findValueAfter, shapes, type Topic } from "./topic.ts";

export const containerTopics: readonly Topic[] = [
  {
    words: "version milvusVersion tag imageTag image",
    takes: "tag version all",
    answer: answerImage,
  },
  { words: "env environment variables vars envVars extraEnv setenv", answer: answerVariables },
  {
    words: "timezone",
    answer: (clause) => answerVariables({ ...clause, values: ["TZ", ...clause.values] }),
  },
  {
    words: "config configuration conf settings params options",
    takes: "file",
    answer: answerConfig,
  },
  {
    words: "healthcheck health healthz probe liveness readiness",
    takes: "interval timeout retries start start_period port path command",
    answer: answerHealth,
  },
  {
    words: "logging logs logLevel logRotation logrotate",
    takes: "max-size max-file size max keep driver options count level file files",
    answer: answerLogs,
  },
];

function answerImage({ values, component, block }: Clause): Answer | undefined {
  const image = values.find((value) => /[/:]/.test(value));
  const tag = values.find((value) => shapes.version.test(value));
  const setImage = (name: string) => [...block, `image ${quoted(name)}`];

  if (component !== undefined && !roleNames.includes(component)) {
    const isStore = block[0]?.startsWith("storage ");
    if (isStore && image === undefined && tag && imageOfRelease(component, tag))
      return { paths: [[...block, `version ${tag.replace(/^v/, "")}`]], notes: [] };

    const usual = findRepository(component);
    const name =
      image ?? (usual && tag && `${usual.repository}:${tag.replace(/^v?(?=\d)/, usual.tagPrefix)}`);
    return { paths: [setImage(name ?? "IMAGE")], notes: [] };
  }

  // The version decides roles and settings, so an image alone would run with those of the default version.
  const version = /(?:^|:)v?(\d+\.\d+\.\d+)/.exec(tag ?? image ?? "none")?.[1];
  const isOfficial =
    image === undefined ||
    /^(?:docker\.io\/)?(?:milvusdb\/)?milvus(?::(?:v?[\d.]+|latest))?$/.test(image);
  const paths = [[`milvus ${version ?? "VERSION"}`], ...(isOfficial ? [] : [setImage(image)])];
  return {
    paths,
    notes: isOfficial
      ? [
          "The version determines the image, so if you already have that line, just remove this one.",
        ]
      : [],
  };
}

function answerVariables({ word, values, component, block }: Clause): Answer {
  const [first = "NAME", second] = values;
  const environment = environments.find((name) =>
    name.startsWith(first.replace(/^stag.*/, "test")),
  );
  if (environment && second === undefined && component === undefined && word.startsWith("env"))
    return { paths: [[`environment ${environment}`]], notes: [] };

  const settings = writePairs(values, quoted);
  return { paths: settings.map((setting) => [...block, "variables", setting]), notes: [] };
}

function answerConfig({ values }: Clause): Answer {
  const file = values.find((value) => /\.ya?ml$/.test(value));
  if (file !== undefined) return { paths: [[`config file ${quoted(file)}`]], notes: [] };
  return { paths: writePairs(values, asValue).map((setting) => ["config", setting]), notes: [] };
}

/** Returns a setting for each `NAME=VALUE` or `NAME VALUE`. Only a public value is repeated. */
function writePairs(
  values: readonly string[],
  writeValue: (value: string) => string,
): readonly string[] {
  const settings: string[] = [];
  const open = [...values];
  do {
    const [name = "NAME", attached] = open.shift()?.split(/=(.*)/s) ?? [];
    const value = attached ?? open.shift() ?? "VALUE";
    const variable = /^\$\{?(\w+)\}?$/.exec(value)?.[1];
    const literal = namesSecret(name)
      ? 'secret NAME "KEY"'
      : writeValue(isPublicSetting(name, value) ? value : "VALUE");
    settings.push(`${asValue(name)} ${variable ? `env ${variable}` : literal}`);
  } while (open.length > 0);
  return settings;
}

const healthSettings = {
  interval: /^(?:interval|every|period)/i,
  timeout: /^timeout/i,
  retries: /^(?:retr|failure)/i,
  start: /^(?:start|initial|delay|grace)/i,
};

export const healthNote =
  "Every component already has a health check, and you can only change its timing.";

function answerHealth({ values, component, block }: Clause): Answer {
  const settings = Object.entries(healthSettings).flatMap(([name, words]) => {
    const value = findValueAfter(words, values);
    return value === undefined ? [] : `${name} ${asValue(value)}`;
  });
  const isUnderstood = settings.length > 0 && 2 * settings.length === values.length;
  if (settings.length === 0)
    settings.push(`interval ${values.find((value) => /^\d+[sm]$/.test(value)) ?? "30s"}`);

  return {
    paths: settings.map((setting) => [...(component ? block : []), "healthcheck", setting]),
    notes: isUnderstood ? [] : [healthNote],
  };
}

function answerLogs({ values, component, block }: Clause): Answer | undefined {
  const level = values.find((value) => /^(?:debug|info|warn|error|panic|fatal)$/i.test(value));
  const size = values.find((value) => shapes.size.test(value));
  const count = values.find((value) => shapes.count.test(value));

  const logging = [...(component ? block : []), "logging"];
  const paths = [
    ...(level ? [["config", `log.level ${level.toLowerCase()}`]] : []),
    ...(size ? [[...logging, `max-size ${size.toLowerCase().replace(/i?b?$/, "")}`]] : []),
    ...(count ? [[...logging, `max-file ${count.replace(/x/i, "")}`]] : []),
  ];
  const notes = level && component ? ["The log level applies to all Milvus roles."] : [];
  return paths.length > 0 ? { paths, notes } : undefined;
}
