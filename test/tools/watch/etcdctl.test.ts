import { expect, it, onTestFinished, vi } from 'vitest';
import { readWords } from '../../../src/terminal/commandLine/words';
import { ETCDCTL_FLAGS, etcdTargetOf } from '../../../src/tools/watch/cli/etcdctl';
import { wordsOf } from '../../main/cli/raftLab';

function targetOf(line: string, env: NodeJS.ProcessEnv = {}) {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    write.mockRestore();
  });
  return etcdTargetOf(readWords('watch', ETCDCTL_FLAGS, wordsOf(line)).values, env);
}

it.each([
  ['', 'http:'],
  ['--insecure-skip-tls-verify', 'https:'],
  ['--insecure-skip-tls-verify=false', 'http:'],
  ['--insecure-transport=false', 'https:'],
  ['--insecure-transport', 'http:'],
])('with "%s", an endpoint without a scheme uses %s', (flags, protocol) => {
  const { urls } = targetOf(`--endpoints 127.0.0.1:1,http://127.0.0.1:2 ${flags}`);
  expect(urls.map((url) => url.protocol)).toEqual([protocol, 'http:']);
});

it('watch reads ETCDCTL_* variables, and lets flags override them', () => {
  const env = {
    ETCDCTL_ENDPOINTS: '127.0.0.1:1, 127.0.0.1:2',
    ETCDCTL_INSECURE_SKIP_TLS_VERIFY: '1',
    ETCDCTL_COMMAND_TIMEOUT: '3s',
    ETCDCTL_DIAL_TIMEOUT: '4s',
    ETCDCTL_CACERT: '',
  };
  const { urls, options } = targetOf('--dial-timeout 5s', env);
  expect(urls.map(({ origin }) => origin)).toEqual(['https://127.0.0.1:1', 'https://127.0.0.1:2']);
  expect(options).toMatchObject({ skipTlsVerify: true, requestTimeoutMs: 3000, dialTimeoutMs: 5000 });
  expect(() => targetOf('', { ...env, ETCDCTL_DIAL_TIMEOUT: 'soon' })).toThrow(
    'ETCDCTL_DIAL_TIMEOUT must be',
  );
});

it.each([
  ['--user root:a:b', {}, { name: 'root', password: 'a:b' }],
  ['--user ro:ot --password b', {}, { name: 'ro:ot', password: 'b' }],
  ['--user root', { ETCDCTL_PASSWORD: ' b ' }, { name: 'root', password: ' b ' }],
  ['--user root:a', { ETCDCTL_PASSWORD: 'b' }, { name: 'root', password: 'a' }],
  ['', { ETCDCTL_USER: 'root:a' }, { name: 'root', password: 'a' }],
])('watch reads the login from "%s" with the environment %o', (flags, env, login) => {
  expect(targetOf(`--endpoints 127.0.0.1:1 ${flags}`, env).options.login).toEqual(login);
});
