/**
 * Diagnostic codes for wrong names, types and references. Checks of the resolved deployment are in src/advice/rules.
 */
import { defineCodes, message, type Report } from "../../base/diagnostics/define.ts";

export type BindReport = Report<typeof bindCodes>;

export const bindCodes = defineCodes({
  "unknown-statement": {
    severity: "error",
    summary: "a statement, setting or target does not exist",
    background:
      "milvusc can't apply a setting that it doesn't know, so the cluster would run without it.",
    messages: {
      statement: message`unknown statement "${"name"}"`,
      setting: message`"${"owner"}" has no setting "${"name"}"`,
      block: message`"${"owner"}" doesn't accept a block of settings`,
      target: message`unknown target "${"name"}"`,
      section: message`configuration keys cannot be nested; use "${"example"}" instead`,
      replicas: message`the replica count goes after the name, as in "${"example"}"`,
    },
    examples: {
      wrong: "cluster a distributed < milvus 2.6.27; queryonde x2 >",
      right: "cluster a distributed < milvus 2.6.27; querynode x2 >",
    },
  },
  "invalid-arguments": {
    severity: "error",
    summary: "a statement has missing, unexpected or invalid arguments",
    background: "milvusc can't guess a missing argument, and an extra one would have no effect.",
    messages: {
      missing: message`incomplete "${"name"}": expected ${"usages"}`,
      incomplete: message`"${"name"}" is missing an argument`,
      address: message`"${"name"}" is missing its address`,
      surplus: message`unexpected argument "${"found"}": expected ${"usages"}`,
      guess: message`unexpected argument "${"found"}" for "${"name"}"`,
      word: message`expected ${"words"}, found "${"found"}"`,
      password: message`the root password can't be written in a cluster file`,
      items: message`missing "," between the items of "${"name"}"`,
      nameless: message`missing "${"name"}" before this list`,
      list: message`"${"name"}" doesn't accept a list`,
      either: message`"${"name"}" accepts "${"first"}" or "${"second"}", but not both`,
      setting: message`"${"name"}" is missing the required setting "${"setting"}"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; environment >",
      right: "cluster a standalone < milvus 2.6.27; environment test >",
    },
  },
  "missing-separator": {
    severity: "error",
    summary: "a `;` or a line break is missing between two statements",
    background:
      "A statement ends at a `;` or at the end of its line. It continues on the next line if " +
      "its line ends with `,`, or if the next line starts with `{`, `,` or a string.",
    messages: {
      missing: message`missing ";" before "${"found"}"`,
      comma: message`use ";" instead of "," before "${"found"}"`,
      end: message`unexpected "," at the end of this statement`,
    },
    examples: {
      wrong: "cluster a distributed < milvus 2.6.27; proxy x2 querynode x2 >",
      right: "cluster a distributed < milvus 2.6.27; proxy x2; querynode x2 >",
    },
  },
  "invalid-value": {
    severity: "error",
    summary: "a value has the wrong type or format",
    background:
      "Sizes use the Kubernetes format, and durations use the Go format. One wrong letter can change a size " +
      "by a factor of a billion: `4096m` is about 4 bytes, but `4096Mi` is 4 GiB.",
    messages: {
      wrong: message`expected ${"expected"}, found "${"found"}"`,
      wide: message`use "${"meant"}", not the full-width "${"found"}"`,
      parentheses: message`"${"name"}" doesn't accept a number in parentheses`,
      zero: message`"${"name"}" cannot have 0 replicas`,
      count: message`the replica count must be written as x${"count"}`,
      members: message`the replica count must be written as "${"example"}"`,
      unit: message`"${"found"}" means thousandths of a byte; for mebibytes, use "${"meant"}"`,
      bytes: message`"${"found"}" has no unit, so it means bytes; write it with one, such as "${"meant"}"`,
      inside: message`"${"found"}" includes a container port, but only the host port is allowed here`,
      range: message`the request in "${"found"}" is larger than the limit`,
      out: message`this folder cannot be used for the generated files: ${"problem"}`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; standalone { memory 4096m } >",
      right: "cluster a standalone < milvus 2.6.27; standalone { memory 4096Mi } >",
    },
  },
  "invalid-name": {
    severity: "error",
    summary:
      "a name contains characters other than lower-case letters, digits and `-`, or is too long",
    why: "The name becomes part of host names and Kubernetes object names.",
    messages: {
      upper: message`the name "${"found"}" must not contain upper-case letters`,
      form: message`invalid name "${"found"}": ${"why"}`,
    },
    examples: {
      wrong: "cluster Prod standalone < milvus 2.6.27 >",
      right: "cluster prod standalone < milvus 2.6.27 >",
    },
  },
  "invalid-version": {
    severity: "error",
    summary: "the Milvus version is not a known release",
    background:
      "The available roles, message queues, configuration keys and defaults all depend on the version.",
    help: "Use an exact version in the form X.Y.Z.",
    messages: {
      prefix: message`the version must not start with "v"`,
      short: message`"${"found"}" is not a full version number`,
      floating: message`"${"found"}" is not a fixed version`,
      prerelease: message`"${"found"}" is a pre-release`,
      image: message`"${"found"}" is an image name, not a version`,
      form: message`"${"found"}" is not a version`,
      line: message`Milvus ${"line"} is not supported; the supported versions are ${"known"}`,
      newer: message`Milvus ${"line"} is newer than ${"known"}, the latest minor version that milvusc knows`,
    },
    examples: {
      wrong: "cluster a standalone < milvus v2.6.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "duplicate-cluster": {
    severity: "error",
    summary: "two clusters in a file or its imports have the same name",
    background:
      "Cluster names must be unique, because `extends` finds a cluster by name, and volumes and objects are " +
      "named after it.",
    messages: {
      twice: message`duplicate cluster "${"name"}"`,
      imported: message`an imported file already defines a cluster named "${"name"}"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27 >\ncluster a standalone < milvus 2.6.26 >",
      right: "cluster a standalone < milvus 2.6.27 >\ncluster b standalone < milvus 2.6.26 >",
    },
  },
  "duplicate-statement": {
    severity: "error",
    summary: "a setting appears twice with different values",
    background:
      "Repeated blocks are merged, so milvusc can't tell which of the two values you want. A cluster with " +
      "`extends` can repeat one of its parent's statements to override it.",
    messages: {
      twice: message`"${"name"}" is set twice with different values`,
      kind: message`a cluster can have only one ${"kind"}, but this one has ${"first"} and ${"second"}`,
      either: message`"${"first"}" and "${"second"}" both control the same setting`,
      labels: message`these two "clients" blocks are merged, so a pod can only connect if it has the labels from both`,
      endpoint: message`two \`expose\` statements publish the same container port`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; milvus 2.5.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unknown-parent": {
    severity: "error",
    summary: "`extends` refers to an unknown cluster or forms a cycle",
    background: "A cluster inherits its parent's statements, and is incomplete without them.",
    messages: {
      unknown: message`unknown cluster "${"name"}"`,
      cycle: message`cluster "${"name"}" extends itself: ${"path"}`,
    },
    examples: {
      wrong: "cluster a standalone extends b < milvus 2.6.27 >",
      right: "cluster b < milvus 2.6.27 >\ncluster a standalone extends b < >",
    },
  },
  "invalid-import": {
    severity: "error",
    summary: "an imported file cannot be read, is outside the root folder or imports itself",
    background:
      "Imports can only read files inside the root folder, so that an untrusted cluster file can't read other " +
      "files on this host. Use `--root` to choose a different folder.",
    messages: {
      missing: message`cannot read ${"file"}: ${"problem"}`,
      outside: message`${"file"} is outside the root folder "${"root"}"`,
      cycle: message`${"file"} imports itself: ${"path"}`,
      deep: message`${"file"} is nested more than 64 imports deep`,
    },
    examples: {
      wrong: 'import "nowhere.mvs"\ncluster a standalone < milvus 2.6.27 >',
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unknown-product": {
    severity: "error",
    summary: "`storage` or `external` specifies an unsupported product",
    background:
      "milvusc can only use a product if it knows how to start it and how Milvus connects to it.",
    messages: {
      unknown: message`"${"statement"}" does not support "${"name"}"`,
      external: message`milvusc cannot deploy "${"name"}"; to connect to an existing one, use "external ${"name"}"`,
      inside: message`"${"name"}" runs inside Milvus, so it can't have a replica count`,
      elsewhere: message`use \`external s3\` for an existing "${"name"}"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; storage ectd >",
      right: "cluster a standalone < milvus 2.6.27; storage etcd >",
    },
  },
  "unknown-component": {
    severity: "error",
    summary: "a statement refers to a component or endpoint that the cluster doesn't have",
    background: "The statement would have no effect. For example, a port wouldn't be published.",
    messages: {
      unknown: message`this cluster has no component "${"name"}"`,
      assumption: message`"survive" makes no assumption named "${"name"}"`,
      endpoint: message`"${"component"}" has no endpoint "${"name"}"; it only has ${"known"}`,
      none: message`"${"component"}" has no endpoint to expose`,
      rest: message`"${"component"}" has no separate port for REST`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; expose minio.consol 127.0.0.1:9001 >",
      right: "cluster a standalone < milvus 2.6.27; expose minio.console 127.0.0.1:9001 >",
    },
  },
  "invalid-primary": {
    severity: "error",
    summary: "`standby-of` doesn't refer to another cluster in the same file",
    background:
      "The generated files for a primary and its standby each depend on the other cluster.",
    messages: {
      unknown: message`this file has no cluster "${"name"}"`,
      itself: message`a cluster cannot be its own standby`,
      template: message`"${"name"}" is neither standalone nor distributed, so it cannot be a primary or a standby`,
      taken: message`"${"name"}" is already part of another primary and standby pair`,
      address: message`"${"name"}" is neither this standby nor its primary`,
    },
    examples: {
      wrong:
        'cluster b standalone < milvus 2.6.27; host "b.example.com"; authorization off; expose client 19530\n' +
        "  standby-of a >",
      right:
        'cluster a standalone < milvus 2.6.27; host "a.example.com"; authorization off; expose client 19530 >\n' +
        'cluster b standalone < milvus 2.6.27; host "b.example.com"; authorization off; expose client 19530\n' +
        "  standby-of a >",
    },
  },
  "wrong-mode": {
    severity: "error",
    summary: "a statement is only allowed in the other cluster mode",
    background:
      "A standalone cluster runs all roles in one process, while a distributed cluster runs them separately.",
    messages: {
      standalone: message`"${"name"}" can only be used in a distributed cluster`,
      distributed: message`"standalone" can only be used in a standalone cluster`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; querynode x2 >",
      right: "cluster a distributed < milvus 2.6.27; querynode x2 >",
    },
  },
  "invalid-config": {
    severity: "error",
    summary: "`config` sets an unknown key or an invalid value",
    background: "Milvus silently ignores unknown keys and invalid values.",
    messages: {
      key: message`Milvus ${"line"} has no configuration key "${"key"}"`,
      newer: message`"${"key"}" is either misspelled, or was added to Milvus ${"line"} after this release of milvusc`,
      former: message`Milvus ${"line"} no longer has the key "${"key"}", which last existed in ${"last"}`,
      management: message`"${"key"}" does not protect port 9091 in Milvus ${"line"}`,
      type: message`"${"key"}" must be ${"expected"}, found "${"found"}"`,
      map: message`"${"key"}" is a group of keys, so you can't give it a value`,
      decided: message`"${"key"}" is ${"written"} here, but milvusc ${"decided"}`,
      data: message`"${"key"}" controls where data is stored, so it cannot be set inside a \`config file\` block`,
      file: message`${"file"} is not a valid Milvus configuration file: ${"problem"}`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; config { proxy.maxNameLength long } >",
      right: "cluster a standalone < milvus 2.6.27; config { proxy.maxNameLength 128 } >",
    },
  },
  "invalid-own-values": {
    severity: "error",
    summary: "the file in `values` or the YAML in `set` cannot be read",
    background:
      "Helm overrides are merged into the generated files, so they must be a single plain YAML document.",
    messages: {
      unreadable: message`cannot read the Helm overrides in "values" or "set": ${"problem"}`,
    },
    examples: {
      wrong: 'cluster a standalone < milvus 2.6.27; target helm { set labels "{team: search" } >',
      right: 'cluster a standalone < milvus 2.6.27; target helm { set labels "{team: search}" } >',
    },
  },
  "unused-setting": {
    severity: "warning",
    summary: "a setting has no effect, because something else in the cluster file overrides it",
    background:
      "The setting looks like it applies, but its value doesn't end up in the generated files.",
    messages: {
      overridden: message`"${"key"}" has no effect because another \`config\` statement overrides it`,
      configured: message`"${"name"}" has no effect because "${"key"}" overrides it`,
      groups: message`"copies" has no effect because Milvus loads one in-memory replica into each group marked
        "default"`,
      management: message`"management" has no effect because authorization is off`,
      stop: message`"stop-timeout" is shorter than ${"key"}, so the grace period will be ${"time"} instead`,
      login: message`"${"name"}" has no effect because the user name and password come from the Secret "${"secret"}"`,
      claim: message`"${"name"}" has no effect because the existing PVC "${"claim"}" is used`,
      rootPath: message`"root-path" has no effect: it only applies to \`external\` data stores, and none in this
        cluster uses it`,
      removal: message`"${"name"}" has no effect because no parent cluster has that ${"keyword"} to remove`,
      keys: message`"keys" has no effect because "credentials" doesn't specify a Secret`,
      reference: message`the variable in "${"name"}" won't be expanded, because quoted strings are used literally`,
    },
    examples: {
      wrong:
        "cluster a standalone < milvus 2.6.27; storage minio { credentials secret login { access-key ops } } >",
      right: "cluster a standalone < milvus 2.6.27; storage minio { credentials secret login } >",
    },
  },
  "unavailable-setting": {
    severity: "error",
    summary: "a setting isn't supported by this Milvus version",
    background: "The cluster would run without the setting, even though it is in the cluster file.",
    messages: {
      later: message`"${"name"}" requires Milvus ${"since"} or later, but this cluster uses ${"version"}`,
      management: message`Milvus ${"version"} cannot require a password on the management port 9091`,
    },
    examples: {
      wrong:
        'cluster a standalone < milvus 2.5.27; allow known-vulnerability "a trial"; ' +
        "authorization on { root secret r; management closed } >",
      right:
        "cluster a standalone < milvus 2.6.27; authorization on { root secret r; management closed } >",
    },
  },
  "unknown-code": {
    severity: "error",
    summary: "`allow` specifies an unknown diagnostic code",
    background: "The warning that you meant to suppress would still be reported.",
    messages: { unknown: message`unknown diagnostic code "${"code"}"` },
    examples: {
      wrong: 'cluster a standalone < allow pinned-version "a trial"; milvus 2.6.27 >',
      right: 'cluster a standalone < allow unpinned-version "a trial" >',
    },
  },
});
