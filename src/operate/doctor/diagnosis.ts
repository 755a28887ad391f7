/** The result of `doctor`, as the API returns it. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";

/** One part of the evidence that Milvus works. */
export interface Check {
  readonly name:
    | "health"
    | "address"
    | "certificate"
    | "request"
    | "collections"
    | "copies"
    | "quota"
    | "metadata"
    | "objects"
    | "queue"
    | "channels"
    | "reboot"
    | "write";
  /** `unknown`: the doctor could not or may not ask. */
  readonly outcome: "passed" | "failed" | "unknown";
  readonly text: string;
  /** What an `unknown` check has left out, if that is only a part of its subject. */
  readonly gap?: string;
}

export type Outcome = Omit<Check, "name">;

export const passed = (text: string): Outcome => ({ outcome: "passed", text });
export const failed = (text: string): Outcome => ({ outcome: "failed", text });
export const unknown = (text: string): Outcome => ({ outcome: "unknown", text });

/** A name is such as `books`, or outside the default database `shop.books`. */
export interface Collections {
  readonly loaded: readonly string[];
  readonly loading: readonly { readonly name: string; readonly percent?: number | undefined }[];
  /** Those of `loaded` that have a copy which is not whole. */
  readonly incomplete: readonly { readonly name: string; readonly why: string }[];
  /** The highest number of in-memory replicas that a collection has. Missing if Milvus did not report it for each. */
  readonly mostReplicas?: number | undefined;
  /** False if not each collection was asked for its load state. */
  readonly isComplete: boolean;
}

/** How full a container with loaded data is, in bytes. */
export interface Room {
  readonly name: string;
  readonly service: string;
  readonly role: "querynode" | "streamingnode" | "standalone";
  readonly group?: string | undefined;
  /** `used` is what the kernel cannot reclaim, plus `swap`. `limit` is the container's, and `host` the machine's. */
  readonly memory?:
    | {
        readonly used: number;
        readonly swap?: number | undefined;
        readonly limit?: number | undefined;
        readonly host: number;
      }
    | undefined;
  readonly disk?: { readonly used: number; readonly size: number } | undefined;
}

/** A check that was skipped or has no answer. `code` is stable, while `what` and `why` are text for people. */
export interface Gap {
  readonly code: string;
  readonly what: string;
  readonly why: string;
}

export interface Diagnosis {
  /**
   * `ready`: each check has passed. `running`: none has failed, but not all could be made. `absent`: there are
   * neither containers nor data. `unseen`: they could not be listed.
   */
  readonly status: "failing" | "ready" | "running" | "starting" | "stopped" | "absent" | "unseen";
  /** The status of the cluster alone. Set only if each error is about an application. */
  readonly clusterStatus?: Diagnosis["status"];
  /** The engine or context, and the project or namespace, as a phrase. */
  readonly subject: string;
  readonly containers: readonly {
    readonly name: string;
    /** `waiting` has never been started. `failing` runs, but should have been ready by now. */
    readonly condition: "ready" | "starting" | "waiting" | "failing" | "down";
    readonly restarts: number;
  }[];
  /** The pods of Milvus that are being deleted, and still run. Once no others are left, those of its stores too. */
  readonly stopping?: readonly string[] | undefined;
  /** Such as `minio has 5 of 6 pods ready`. */
  readonly missingPods?: string | undefined;
  /** Of a stopped cluster: the volumes, folders and PVCs of its stores that don't exist. */
  readonly missingDisks?: readonly string[];
  /** Missing if Milvus did not list them. Saved observations do not have their names. */
  readonly collections?: Collections | undefined;
  /** Missing if no such container could be read. */
  readonly room?: readonly Room[] | undefined;
  /** While no Milvus runs, there is at most the line of `--write`. */
  readonly checks: readonly Check[];
  /** One for each application, the worst first. `passed`: nothing speaks against it. Missing if there is none. */
  readonly applications?: readonly (Outcome & { readonly name: string })[];
  /** Where clients reach Milvus, as `host:port`. */
  readonly address?: string | undefined;
  /** Milvus accepts only TLS at `address`. */
  readonly hasTls?: true;
  /** Sentences on who can connect, where the engine admits more than the address says. */
  readonly access?: readonly string[];
  /** Causes first. Each has `seen` and `commands`. */
  readonly diagnostics: readonly Diagnostic[];
  /** That of the program, if it is at hand. */
  readonly environment?: string;
  /** Set if a tool did not answer in time, so that a fault may have been missed. */
  readonly ranOutOfTime?: true;
  /** Set if the request has not passed, but nothing shows that each proxy or standalone is down either. */
  readonly mayBeServing?: true;
  /** The skipped checks that keep `--strict` and `--before-drain` from passing. Missing if there are none. */
  readonly gaps?: readonly Gap[];
  readonly notLookedAt: readonly Gap[];
}

/** `needed` leaves most logs unread while all else is well. */
export type LogChoice = "all" | "needed";
