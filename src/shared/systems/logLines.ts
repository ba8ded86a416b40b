/** The prefix that `docker compose logs` or `kubectl logs --prefix` adds. */
const SOURCE = String.raw`(?:[\w.-]+ +\| |\[pod/\S+ )?`;

const LOG_LINE = new RegExp(
  [
    // Timestamps: ISO 8601 and Go, syslog, klog.
    String.raw`^[ \t]*${SOURCE}(?:raft|\[|time="?)?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d`,
    String.raw`^[ \t]*[A-Za-z]{3} +\d{1,2} \d\d:\d\d:\d\d `,
    String.raw`^[ \t]*[IWEF]\d{4,6} \d\d:\d\d:\d\d`,
    // Levels and loggers, where the timestamp was cut off.
    String.raw`^[^#]{0,80}\[(?:TRACE|DEBUG|INFO?|WARN|WRN|ERR|ERROR)\]`,
    String.raw`^(?:[IWEC] \| )?(?:etcdserver|etcdmain|rafthttp|embed|wal|raft|consul|nomad): [a-z]+ `,
    // JSON, and Prometheus metrics.
    String.raw`"(?:msg|@message)\\?": ?\\?"`,
    String.raw`^# TYPE \w+ (?:counter|gauge|histogram|summary)`,
  ].join('|'),
);

/** A log shows only some settings, so a missing one need not have its default. */
export const isLogLine = (line: string): boolean => LOG_LINE.test(line);
