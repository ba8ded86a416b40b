import { Agent, request } from 'node:http';

/** HTTP request timeout, ms. A write interrupted by a crash may hang long after its client has retried elsewhere. */
const TIMEOUT_MS = 10_000;

const agent = new Agent({ keepAlive: true, maxSockets: 1000 });

/**
 * POSTs JSON to a port on 127.0.0.1 and resolves to the response body.
 * @throws Error if the status is not 200, the request times out or the signal aborts
 */
export function post(port: number, path: string, body: object, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    const text = JSON.stringify(body);
    const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) };
    const to = { agent, host: '127.0.0.1', port, path, method: 'POST', headers };
    const options = { ...to, timeout: TIMEOUT_MS, signal };
    const asked = request(options, (answer) => {
      const parts: Buffer[] = [];
      answer.on('data', (part: Buffer) => parts.push(part));
      answer.on('error', reject);
      answer.on('end', () => {
        const said = Buffer.concat(parts).toString('utf8');
        if (answer.statusCode === 200) resolve(said);
        else reject(new Error(`HTTP ${answer.statusCode ?? 0}: ${said.slice(0, 200)}`));
      });
    });
    asked.on('timeout', () => {
      asked.destroy(new Error('no answer'));
    });
    asked.on('error', reject);
    asked.end(text);
  });
}
