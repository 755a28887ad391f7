/** The keys that take a size as a bare number, with the unit that Milvus assumes (configs/milvus.yaml @2.6.11). */

const units = { bytes: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30 } as const;

const keysByUnit: Readonly<Record<keyof typeof units, readonly RegExp[]>> = {
  bytes: [
    /(?:^|\.)grpc\.(?:client|server)Max(?:Recv|Send)Size$/,
    /Bytes$/,
    /^pulsar\.maxMessageSize$|^rocksmq\.rocksmqPageSize$|^mq\.pursuitBufferSize$/,
    /^quotaAndLimits\.limits\.max(?:Insert|Output)Size$/,
    /^quotaAndLimits\.limitWriting\.deleteBufferSizeProtection\.(?:high|low)WaterLevel$/,
    /^dataNode\.segment\.(?:insertBufSize|binlog\.maxsize)$/,
    /^dataCoord\.compaction\.(?:single\.\w+log\.maxsize|levelzero\.forceTrigger\.(?:max|min)Size)$/,
    /^queryNode\.(?:deleteBufferBlockSize|forwardBatchSize|queryStream(?:Max)?BatchSize)$/,
  ],
  KiB: [/SizeKb$/],
  MiB: [
    /SizeInMB/,
    /^dataCoord\.segment\.(?:maxSize|diskSegmentMaxSize|minSizeFromIdleToSealed)$/,
    /^(?:log\.file|proxy\.accessLog)\.maxSize$|^gpu\.(?:init|max)MemSize$/,
  ],
  GiB: [/SizeInGB$/],
};

export function sizeUnitOf(
  key: string,
): { readonly name: string; readonly bytes: number } | undefined {
  const [name] =
    Object.entries(keysByUnit).find(([, keys]) => keys.some((pattern) => pattern.test(key))) ?? [];
  return name === undefined ? undefined : { name, bytes: units[name as keyof typeof units] };
}
