/** What can be wrong between a program and its own values. */
import { defineCodes, message } from "../../base/diagnostics/define.ts";

const example = (statements: string, settings: string): string => `cluster prod distributed <
  milvus 2.6.27;
  ${statements};
  target helm { ${settings} }
>
`;

const omitted = "defaults chart; omit queryNode.replicas 3";
const level = "set log.level warn";

export const ownValueCodes = defineCodes({
  "own-value-conflict": {
    severity: "error",
    summary: "the cluster file and its overrides both set the same key",
    why: "One value would hide the other, so changing the hidden one would have no effect.",
    messages: {
      both: message`this override sets ${"key"}, but the cluster file already sets ${"ours"} to ${"value"}`,
      generated: message`this override sets ${"key"}, but milvusc already sets ${"ours"} to ${"value"}`,
      given: message`${"key"} is set here, but the \`passwords\` file replaces it`,
      reserved: message`${"key"} can't be overridden, because milvusc needs to know the names of the Kubernetes
        objects`,
      overridden: message`this override sets ${"key"}, but the cluster file replaces it`,
      replaced: message`${"key"} doesn't apply to ${"component"}, which has its own value in the cluster file`,
    },
    examples: {
      wrong: example("querynode x2", "set queryNode.replicas 3"),
      right: example("querynode x3", "set queryNode.profiling.enabled true"),
    },
  },
  "shadowed-statement": {
    severity: "error",
    summary: "an override or an `omit` contradicts a statement in the cluster file",
    background:
      "This is an error if it affects authentication, TLS, exposed ports, the version or where the data is " +
      "stored. Other differences between the cluster file and the merged output are warnings.",
    why: "The deployed cluster wouldn't match what the cluster file says.",
    messages: {
      merged: message`${"subject"} is ${"stated"} in the cluster file, but ${"deployed"} once your overrides are
        merged`,
      hidden: message`${"key"} overrides ${"ours"}, which the cluster file sets`,
    },
    examples: {
      wrong: example("querynode x3", omitted),
      right: example("querynode x3", "defaults chart"),
    },
  },
  "unchecked-statement": {
    severity: "note",
    summary: "a statement can't be checked without reading the `passwords` file",
    background:
      "The passwords file replaces a whole string or list, which could contain any Milvus setting.",
    help: "Put the password in a Secret, and move the other settings into your `values` file.",
    messages: {
      given: message`couldn't check ${"subjects"}, because ${"file"} replaces ${"keys"}`,
    },
    examples: {
      wrong: example("proxy x2", 'defaults chart; passwords "passwords.yaml" proxy.extraEnv'),
      right: example("proxy x2", "defaults chart"),
    },
  },
  "value-left-behind": {
    severity: "warning",
    summary: "an override doesn't apply to a backup or another target that also needs it",
    background:
      "Overrides only go into the files generated for their own target. Everything else is generated from the " +
      "statements in the cluster file.",
    messages: {
      backup: message`the backup won't use ${"what"}`,
      target: message`target ${"target"} won't get ${"names"}, which you only set in your overrides for ${"owner"}`,
    },
    examples: {
      wrong: example("target k8s { }", level),
      right: example("target k8s { }; config { log.level warn }", "defaults chart"),
    },
  },
  "missing-passwords": {
    severity: "warning",
    summary: "`credentials given` is set, but nothing provides the credentials",
    why: "The Helm chart or the operator will silently use an empty or well-known password.",
    help: 'Specify the file that has the credentials, and its keys: `passwords "passwords.yaml" KEY…`.',
    messages: {
      missing: message`neither \`passwords\` nor your overrides provide the ${"purpose"}`,
    },
    examples: {
      wrong: example("storage pulsar, minio(4) { credentials given }", "defaults chart"),
      right: example(
        "storage pulsar, minio(4) { credentials given }",
        'defaults chart; passwords "passwords.yaml" minio.accessKey minio.secretKey',
      ),
    },
  },
  "stale-omit": {
    severity: "error",
    summary: "an `omit` doesn't match the value that the cluster file generates",
    why:
      "`omit` only removes one exact value from the output, so that it can't hide a later change " +
      "to the cluster file.",
    messages: {
      other: message`the cluster file now sets ${"key"} to ${"value"}, but this \`omit\` expects ${"omitted"}`,
      none: message`there is nothing to omit, because the cluster file doesn't set ${"key"}`,
    },
    examples: {
      wrong: example("querynode x3", "omit queryNode.replicas 2"),
      right: example("proxy x2", "defaults chart; omit queryNode.replicas 1"),
    },
  },
});

const withPasswords = (keys: string): string =>
  example(
    "storage pulsar, minio(4) { credentials given }",
    `defaults chart; out "."; passwords ${keys}`,
  );

const bothKeys = "minio.accessKey minio.secretKey";

/** About the file that `passwords` names. Only the command line reads it. */
export const passwordFileCodes = defineCodes({
  "invalid-passwords": {
    severity: "error",
    summary:
      "the passwords file doesn't have the keys that `passwords` lists, or has an invalid value",
    why: "A missing key results in an empty or well-known password. An extra key overrides the cluster file.",
    help: "Make the file contain exactly the keys that `passwords` lists, nested as in a Helm values file.",
    messages: {
      keys: message`the passwords file ${"file"} ${"problems"}`,
      parent: message`the passwords file ${"file"} has nothing under the key "milvus"`,
      value: message`in ${"file"}, ${"problem"}`,
      placeholder: message`${"file"} still has a placeholder for ${"keys"}`,
    },
    examples: {
      wrong: `// passwords.yaml has both keys.\n${withPasswords('"passwords.yaml" minio.secretKey')}`,
      right: withPasswords(`"passwords.yaml" ${bothKeys}`),
    },
  },
  "committed-passwords": {
    severity: "warning",
    summary: "a file with passwords or a private key is tracked by Git, or isn't ignored",
    why: "Anyone who can read the repository can read the passwords, even from its history.",
    help: "Add the file to .gitignore.",
    messages: {
      tracked: message`${"file"} contains passwords and is tracked by Git`,
      unignored: message`${"file"} contains passwords, but isn't ignored by Git`,
    },
    examples: {
      wrong: `// .gitignore has only secrets/.\n${withPasswords(`"passwords.yaml" ${bothKeys}`)}`,
      right: withPasswords(`"secrets/passwords.yaml" ${bothKeys}`),
    },
  },
});
