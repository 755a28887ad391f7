/** The commands and the advice of each target's platform. */
import type { TargetName } from "../../../targets/index.ts";
import type { LoadPlatform, Platform } from "../../review/changes/platform.ts";

const platforms: Readonly<Record<TargetName, () => Promise<{ readonly platform: Platform }>>> = {
  compose: () => import("./compose/platform.ts"),
  k8s: () => import("./k8s.ts"),
  helm: () => import("./helm/platform.ts"),
  operator: () => import("./operator.ts"),
};

export const loadPlatform: LoadPlatform = async ({ name }) =>
  (await platforms[name as TargetName]()).platform;
