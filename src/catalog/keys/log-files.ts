/**
 * Where Milvus writes log files. It names its file ROLE-0.log, because it opens the file before it has a node ID
 * (milvus-io/milvus cmd/roles/roles.go, setupLogger). Replicas in one folder would rotate each other's file away.
 */
import type { Template, Variable } from "../../ir/schema.ts";
import { variableName } from "../configuration.ts";

export const logFolder = "/var/log/milvus";
export const logFolderKey = "log.file.rootPath";

interface Rotation {
  /** In MiB. */
  readonly maxSize: number | undefined;
  readonly maxBackups: number | undefined;
}

/** A standalone keeps its folder when it is replaced, so that it goes on rotating the old files. */
export function logVariables(
  milvusVersion: string,
  role: string,
  rotation: Rotation,
): readonly Variable[] {
  const folder: Template =
    role === "standalone"
      ? `${logFolder}/${role}`
      : [`${logFolder}/`, { kind: "self", what: "name", offset: 0 }];
  return [
    { name: variableName(milvusVersion, logFolderKey), value: folder },
    ...Object.entries(rotation).flatMap(([key, value]) =>
      value === undefined
        ? []
        : { name: variableName(milvusVersion, `log.file.${key}`), value: String(value) },
    ),
  ];
}
