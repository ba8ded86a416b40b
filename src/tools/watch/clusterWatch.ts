import { closeAll, findCluster, type EtcdCluster, type EtcdTarget } from './etcdDiscovery';
import { adviseCommandOf } from './watchAdvice';
import { DEFAULT_EVERY_MS, DEFAULT_METRICS_EVERY_MS, watchEtcd } from './watchEtcd';
import {
  entryOfEvent,
  entryOfPause,
  sourceInWords,
  unwatchedMembersInWords,
  watchedRows,
} from './watchWords';
import { LabError } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import type { WatchEntry, WatchProgress, WatchRequest, WatchSummary } from '../../shared/contract/watching';
import { etcdTargetOf } from './cli/etcdctl';
import { absolutePathOf } from '../../service/preferences/typedPath';

const KEPT_NOTES = 50;

/** Watches an etcd cluster on behalf of one app window. */
export class ClusterWatch {
  #stop = new AbortController();
  #watch: RunningWatch | null = null;

  readonly calls = {
    startWatch: async (request) => {
      this.close();
      const { signal } = (this.#stop = new AbortController());
      const notes: string[] = [];
      const cluster = await findCluster(targetOf(request), (note) => notes.push(note));
      if (signal.aborted) {
        closeAll(cluster.endpoints);
        throw new LabError('busy', 'The watch was cancelled.');
      }
      if ((cluster.voters ?? 0) > cluster.endpoints.length) notes.push(unwatchedMembersInWords());
      this.#watch = new RunningWatch(cluster, notes, signal);
    },
    watchProgress: async (knownEntries) => {
      if (this.#watch === null) throw new LabError('not-running', 'No cluster is being watched.');
      return Promise.resolve(this.#watch.progress(knownEntries));
    },
    stopWatch: async () => {
      this.#stop.abort();
      await this.#watch?.ended;
    },
  } satisfies Partial<LabApi>;

  close(): void {
    this.#stop.abort();
    this.#watch = null;
  }
}

class RunningWatch {
  readonly ended: Promise<void>;
  readonly #fromMs = Date.now();
  readonly #entries: WatchEntry[] = [];
  #end: { readonly atMs: number; readonly summary: WatchSummary } | { readonly error: unknown } | null = null;

  constructor(
    private readonly cluster: EtcdCluster,
    private readonly notes: string[],
    signal: AbortSignal,
  ) {
    const onNote = (note: string): void => {
      if (notes.push(note) > KEPT_NOTES) notes.shift();
    };
    this.ended = watchEtcd(cluster, {
      everyMs: DEFAULT_EVERY_MS,
      metricsEveryMs: DEFAULT_METRICS_EVERY_MS,
      signal,
      onEvent: (event) => this.#entries.push(entryOfEvent(event)),
      onPause: (member, pause) => this.#entries.push(entryOfPause(member, pause)),
      onSource: (endpoint) => {
        onNote(sourceInWords(endpoint, DEFAULT_METRICS_EVERY_MS));
      },
      onNote,
    })
      .then((watched) => {
        const summary = { rows: watchedRows(watched), advise: adviseCommandOf(watched) };
        this.#end = { atMs: Date.now(), summary };
      })
      .catch((error: unknown) => {
        this.#end = { error };
      })
      .finally(() => {
        closeAll(cluster.endpoints);
      });
  }

  /**
   * Returns the watch's state and the entries after the first `knownEntries`.
   *
   * @throws the error that ended the watch, if it failed
   */
  progress(knownEntries: number): WatchProgress {
    if (this.#end !== null && 'error' in this.#end) throw this.#end.error;
    return {
      fromMs: this.#fromMs,
      toMs: this.#end?.atMs ?? Date.now(),
      entries: this.#entries.slice(knownEntries),
      endpoints: this.cluster.endpoints.map(({ protocol, name, isResponding }) => ({
        url: `${protocol}//${name}`,
        isResponding,
      })),
      notes: [...this.notes],
      summary: this.#end?.summary ?? null,
    };
  }
}

function targetOf({ endpoints, cacert, cert, key, login, ...switches }: WatchRequest): EtcdTarget {
  const flags = {
    ...switches,
    endpoints: [endpoints],
    cacert: cacert && absolutePathOf(cacert),
    cert: cert && absolutePathOf(cert),
    key: key && absolutePathOf(key),
    user: login?.user,
    password: login?.password,
    insecureTransport: undefined,
    dialTimeout: undefined,
    commandTimeout: undefined,
  };
  return etcdTargetOf(flags, {});
}
