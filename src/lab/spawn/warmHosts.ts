import type { HostProcess, Spawner } from './spawner';

/** Idle time after which a cached host process is killed to free its roughly 70 MB, ms. */
const IDLE_MS = 5 * 60_000;

/** Wraps a spawner to reuse host processes across measurements, because a new host needs about 15 s of JIT warm-up. */
export function withWarmHosts(spawner: Spawner): Spawner & { close(): Promise<void> } {
  const hosts = new Set<KeptHost>();
  const forkHost = spawner.forkHost?.bind(spawner);
  return {
    fork: (name, node) => spawner.fork(name, node),
    ...(forkHost && {
      forkHost: (name) => {
        const idle = [...hosts].find((host) => host.name === name && host.isIdle);
        const host: KeptHost = idle ?? new KeptHost(name, forkHost(name), () => hosts.delete(host));
        hosts.add(host);
        host.use();
        return host;
      },
    }),
    async close() {
      await Promise.all([...hosts].map((host) => host.end()));
    },
  };
}

/** A reusable host process that appears newly forked to each successive caller. */
class KeptHost implements HostProcess {
  readonly #exited: Promise<void>;
  /** The process's first message (`ready`), replayed to each later listener. */
  #ready: unknown;
  #onMessage: Parameters<HostProcess['onMessage']>[0] | null = null;
  #onExit: Parameters<HostProcess['onExit']>[0] | null = null;
  #idle: NodeJS.Timeout | undefined;

  constructor(
    readonly name: string,
    private readonly process: HostProcess,
    onEnd: () => void,
  ) {
    process.onMessage((message) => {
      this.#ready ??= message;
      this.#onMessage?.(message);
    });
    this.#exited = new Promise((resolve) => {
      process.onExit((code, signal) => {
        onEnd();
        this.#onExit?.(code, signal);
        resolve();
      });
    });
  }

  get pid(): number {
    return this.process.pid;
  }

  get isIdle(): boolean {
    return this.#idle !== undefined;
  }

  use(): void {
    clearTimeout(this.#idle);
    this.#idle = undefined;
  }

  release(): void {
    this.#onMessage = this.#onExit = null;
    this.#idle = setTimeout(() => void this.end(), IDLE_MS).unref();
  }

  end(): Promise<void> {
    this.use();
    this.kill('SIGKILL');
    return this.#exited;
  }

  readonly send: HostProcess['send'] = (batch) => {
    this.process.send(batch);
  };

  readonly kill: HostProcess['kill'] = (signal) => {
    this.process.kill(signal);
  };

  readonly onMessage: HostProcess['onMessage'] = (listener) => {
    this.#onMessage = listener;
    if (this.#ready !== undefined) listener(this.#ready);
  };

  readonly onExit: HostProcess['onExit'] = (listener) => {
    this.#onExit = listener;
  };
}
