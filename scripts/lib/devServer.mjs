import { resolveConfig } from 'electron-vite';
import openInBrowser from 'open';
import { createServer, mergeConfig } from 'vite';
import { SetupError } from './project.mjs';
import { run } from './run.mjs';

/** The token exchange and `OFFER_PATH`. HTTP only: Vite's own WebSocket also connects to `/?token=`. */
const LAB_REQUESTS = '^/(\\?token=|files/)';
/** `SOCKET_PATH`. */
const LAB_SOCKET = '^/ws($|\\?)';

/**
 * Serves the renderer from source in front of a real `raft-lab serve`, until that ends. Gives its exit code.
 *
 * @param {{ port: string | undefined, open: boolean }} options
 */
export async function serveWithHotReload({ port, open }) {
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) <= 65_535))
    throw new SetupError(`--port must be a number from 0 to 65535, not "${port}".`, 2);
  const stop = new AbortController();
  const lab = startLab(stop.signal);
  /** @type {import('vite').ViteDevServer | undefined} */
  let vite;
  try {
    const labUrl = await lab.url;
    if (labUrl === null) return await lab.ended;
    vite = await createServer(await viteConfig(labUrl.origin, port));
    await vite.listen().catch((/** @type {Error} */ error) => {
      throw new SetupError(`${error.message}: choose another with --port.`, 2);
    });
    const url = `http://127.0.0.1:${vite.config.server.port}/${labUrl.search}`;
    process.stdout.write(`Raft Lab, with hot reload: ${url}\nPress Ctrl+C to stop.\n`);
    if (open) (await openInBrowser(url).catch(() => null))?.on('error', () => undefined);
    return await lab.ended;
  } finally {
    stop.abort();
    await Promise.all([vite?.close(), lab.ended]);
  }
}

/** `url` is null if the lab ends before it listens. @param {AbortSignal} stop */
function startLab(stop) {
  /** @type {PromiseWithResolvers<URL | null>} */
  const { promise: url, resolve: announce } = Promise.withResolvers();
  let output = '';
  const ended = run(process.execPath, ['out/main/cli.js', 'serve'], {
    stdio: ['ignore', 'pipe', 'inherit'],
    stop,
    onOutput(text) {
      const address = /(http:\S+)\s/.exec((output += text))?.[1];
      if (address !== undefined) announce(new URL(address));
    },
  }).finally(() => announce(null));
  return { url, ended };
}

/** The renderer's own configuration, plus a proxy to the lab. @param {string} lab its origin @param {string} [port] */
async function viteConfig(lab, port) {
  const { config } = await resolveConfig({}, 'serve', 'development');
  /** @type {import('vite').ProxyOptions} */
  const socketProxy = {
    target: lab,
    ws: true,
    changeOrigin: true,
    configure(proxy) {
      // Only this server's own pages get the lab's origin. Any other origin reaches the lab unchanged and is refused.
      proxy.on('proxyReqWs', (forwarded, { headers, socket }) => {
        const own = ['127.0.0.1', 'localhost'].map((host) => `http://${host}:${socket.localPort}`);
        if (own.includes(headers.origin ?? '')) forwarded.setHeader('origin', lab);
      });
    },
  };
  return mergeConfig(config?.renderer ?? {}, {
    clearScreen: false,
    server: {
      ...(port === undefined ? {} : { port: Number(port), strictPort: true }),
      proxy: { [LAB_REQUESTS]: { target: lab, changeOrigin: true }, [LAB_SOCKET]: socketProxy },
    },
  });
}
