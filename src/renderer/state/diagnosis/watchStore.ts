import { defineStore } from 'pinia';
import { computed, reactive, ref, shallowRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { WatchProgress, WatchRequest } from '../../../shared/contract/watching';
import { usePause } from '../../basics/usePause';
import { useLabStore } from '../cluster/labStore';
import type { CsvTable } from '../../../shared/basics/csv';

const POLL_MS = 500;

/** Store for watching a running etcd cluster. The form is not persisted, and the password is not kept in it. */
export const useWatchStore = defineStore('watch', () => {
  const lab = useLabStore();
  const pause = usePause(POLL_MS);
  const form = reactive({
    endpoints: '',
    cluster: false,
    cacert: '',
    cert: '',
    key: '',
    insecureSkipTlsVerify: false,
    user: '',
  });
  const state = ref<'idle' | 'connecting' | 'watching' | 'stopping'>('idle');
  /** Latest progress of the watch, with all entries received so far; null before the first poll. */
  const progress = shallowRef<WatchProgress | null>(null);
  const problem = ref<string | null>(null);
  /** Sequence number of the latest polling loop. A superseded loop ends silently. */
  let latest = 0;

  async function start(password: string): Promise<void> {
    const mine = ++latest;
    progress.value = problem.value = null;
    state.value = 'connecting';
    try {
      await lab.lab().startWatch(requestWith(password));
      if (mine !== latest) return;
      state.value = 'watching';
      while (await poll(mine)) await pause();
    } catch (error) {
      fail(mine, error);
    }
  }

  /** Fetches the watch's new entries. Resolves to whether to poll again. */
  async function poll(mine: number): Promise<boolean> {
    if (mine !== latest) return false;
    const known = progress.value?.entries ?? [];
    const news = await lab.lab().watchProgress(known.length);
    if (mine !== latest) return false;
    progress.value = { ...news, entries: news.entries.length === 0 ? known : [...known, ...news.entries] };
    if (news.summary !== null) state.value = 'idle';
    return news.summary === null;
  }

  async function stop(): Promise<void> {
    const mine = ++latest;
    const hasBegun = state.value === 'watching';
    state.value = hasBegun ? 'stopping' : 'idle';
    try {
      await lab.lab().stopWatch();
      if (hasBegun) await poll(mine);
    } catch (error) {
      fail(mine, error);
    }
  }

  function fail(mine: number, error: unknown): void {
    if (mine !== latest) return;
    state.value = 'idle';
    problem.value = messageOf(error);
  }

  /** @throws Error if the form is incomplete */
  function requestWith(password: string): WatchRequest {
    const { endpoints, cluster, cacert, cert, key, insecureSkipTlsVerify, user } = form;
    if (!/[^\s,]/.test(endpoints)) throw new Error('Enter the client URL of at least one member.');
    if (user === '' && password !== '') throw new Error('Enter a user name for this password.');
    return {
      endpoints: endpoints.replaceAll(/\s*\n\s*/g, ','),
      cluster,
      insecureSkipTlsVerify,
      ...(cacert.trim() !== '' && { cacert }),
      ...(cert.trim() !== '' && { cert }),
      ...(key.trim() !== '' && { key }),
      ...(user !== '' && { login: { user, password } }),
    };
  }

  const entries = computed(() => progress.value?.entries ?? []);

  function table(): CsvTable {
    return {
      columns: ['time', 'event', 'member', 'term', 'gap_ms', 'pause_ms'],
      rows: entries.value
        .toSorted((a, b) => a.atMs - b.atMs)
        .map(({ atMs, type, member, term, ms }) => {
          const rounded = ms === null ? null : Math.round(ms);
          const lengths = type === 'pause' ? [null, rounded] : [rounded, null];
          return [new Date(atMs).toISOString(), type, member, term, ...lengths];
        }),
    };
  }

  return { form, state, progress, entries, problem, start, stop, table };
});
