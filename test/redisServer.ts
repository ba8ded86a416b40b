import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

export interface RedisServer {
  readonly port: number;
  readonly address: string;
  /** Ends it with all that it had. */
  stop(): Promise<void>;
  /** Suspends the server, so that its connections stay open without an answer. */
  freeze(): void;
}

/** A redis-server of its own on this machine, which keeps nothing on disk. @param port absent: a free one */
export async function startRedis(port?: number, ...options: readonly string[]): Promise<RedisServer> {
  const own = port ?? (await freePort());
  const server = spawn(
    'redis-server',
    ['--port', `${own}`, '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no', ...options],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  );
  const ended = once(server, 'exit');
  let log = '';
  await new Promise<void>((resolve, reject) => {
    server.stdout.setEncoding('utf8').on('data', (text: string) => {
      log += text;
      if (log.includes('Ready to accept connections')) resolve();
    });
    void ended.then(() => {
      reject(new Error(`redis-server ended:\n${log}`));
    });
  });
  return {
    port: own,
    address: `redis://127.0.0.1:${own}`,
    freeze: () => void server.kill('SIGSTOP'),
    stop: async () => {
      server.kill('SIGKILL');
      await ended;
    },
  };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
