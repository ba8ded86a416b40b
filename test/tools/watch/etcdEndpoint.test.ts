import { expect, it, onTestFinished, vi } from 'vitest';
import { EtcdEndpoint, type EndpointOptions } from '../../../src/tools/watch/etcdEndpoint';
import { fakeEtcd, LOGIN, metricsPage, STATUS, status, type Routes } from './fakeEtcd';

const login = { name: 'root', password: 'hunter"2' };
const METRICS: Routes = { '/metrics': () => [200, metricsPage()] };

async function endpointOf(routes: Routes, options: Partial<EndpointOptions> = {}) {
  vi.useFakeTimers({ toFake: ['hrtime'] });
  const { address, requests } = await fakeEtcd(routes);
  const timeouts = { dialTimeoutMs: 60_000, requestTimeoutMs: 60_000 };
  const endpoint = new EtcdEndpoint(new URL(`http://${address}`), { ...timeouts, ...options });
  onTestFinished(() => {
    endpoint.close();
    vi.useRealTimers();
  });
  return { endpoint, requests };
}

it('an endpoint does not log in if the status needs no token', async () => {
  const { endpoint, requests } = await endpointOf({ [STATUS]: () => status() }, { login });
  expect(await endpoint.poll()).toEqual({ id: '26', leader: '26', term: 3 });
  expect(requests).toEqual([`POST ${STATUS}`]);
});

it('an endpoint logs in when etcd asks for a token, and again when the token has expired', async () => {
  let valid = 'first';
  const logins: unknown[] = [];
  const { endpoint } = await endpointOf(
    {
      [LOGIN]: ({ body }) => {
        logins.push(JSON.parse(body));
        return [200, { token: valid }];
      },
      [STATUS]: ({ token }) => {
        if (token === undefined) return [400, { message: 'etcdserver: user name is empty' }];
        return token === valid ? status() : [401, { message: 'etcdserver: invalid auth token' }];
      },
    },
    { login },
  );
  await endpoint.poll();
  await endpoint.poll();
  expect(logins).toEqual([login]);
  valid = 'second';
  expect(await endpoint.poll()).toMatchObject({ term: 3 });
  expect(logins).toEqual([login, login]);
});

it('an endpoint tries a wrong password once, and omits it from the error', async () => {
  const { endpoint, requests } = await endpointOf(
    {
      ...METRICS,
      [LOGIN]: ({ body }) => [400, `authentication failed\u001b[2J: ${body}`],
      [STATUS]: () => [400, { message: 'etcdserver: user name is empty' }],
    },
    { login },
  );
  await endpoint.poll();
  vi.advanceTimersByTime(60_000);
  expect(await endpoint.poll()).toMatchObject({ id: '26', leader: '26', term: null });
  expect(endpoint.state.problem).toBe(
    'login failed: HTTP 400: authentication failed [2J: {"name":"root","password":"***"}',
  );
  expect(requests.filter((request) => request.startsWith('POST'))).toEqual(
    [STATUS, LOGIN, STATUS].map((path) => `POST ${path}`),
  );
});

it('an endpoint reads the metrics while the status is refused, and retries the status later', async () => {
  const routes = { ...METRICS };
  const { endpoint } = await endpointOf(routes);
  await endpoint.poll();
  routes[STATUS] = () => status();
  await endpoint.poll();
  expect(endpoint.state).toMatchObject({
    source: 'metrics',
    problem: 'HTTP 404: 404 page not found',
    version: '3.4.23',
  });
  vi.advanceTimersByTime(60_000);
  await endpoint.poll();
  expect(endpoint.state).toMatchObject({ source: 'status', problem: null });
});

it('an endpoint times out on a member that does not respond', async () => {
  const { endpoint } = await endpointOf({ [STATUS]: () => new Promise(() => null) }, { requestTimeoutMs: 5 });
  expect(await endpoint.poll()).toBeNull();
  expect(endpoint.state.problem).toBe('no response within 5 ms');
});

it('an endpoint does not treat a closed idle connection as a member failure', async () => {
  let polls = 0;
  const { endpoint } = await endpointOf({ [STATUS]: () => (++polls === 2 ? null : status()) });
  await endpoint.poll();
  expect(await endpoint.poll()).toMatchObject({ term: 3 });
  expect(polls).toBe(3);
});

it('an endpoint computes the uptime from the member’s clock, not the local one', async () => {
  const page = metricsPage({ startedAtMs: Date.now() - 86_400_000 });
  const { endpoint } = await endpointOf({ '/metrics': () => [200, page] });
  const now = vi.spyOn(Date, 'now').mockReturnValue(0);
  onTestFinished(() => {
    now.mockRestore();
  });
  expect((await endpoint.scrape()).uptimeMs! / 86_400_000).toBeCloseTo(1, 1);
});
