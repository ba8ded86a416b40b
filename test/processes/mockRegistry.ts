import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createGzip } from 'node:zlib';
import { pack } from 'tar-stream';
import { onTestFinished } from 'vitest';

/** An npm registry on loopback with one package, until the current test ends. */
export async function mockRegistry(
  manifest: { name: string; version: string },
  files: Record<string, string>,
) {
  const registry = { url: '', isDown: false, requests: 0 };
  const server = createServer(({ url }, response) => {
    registry.requests += 1;
    if (registry.isDown) return void response.writeHead(503).end();
    if (url !== '/package.tgz') {
      const versions = {
        [manifest.version]: { ...manifest, dist: { tarball: `${registry.url}package.tgz` } },
      };
      return void response.end(JSON.stringify({ name: manifest.name, versions }));
    }
    const archive = pack();
    for (const [name, text] of Object.entries({ ...files, 'package.json': JSON.stringify(manifest) }))
      archive.entry({ name: `package/${name}` }, text);
    archive.finalize();
    archive.pipe(createGzip()).pipe(response);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  await once(server, 'listening');
  registry.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return registry;
}
