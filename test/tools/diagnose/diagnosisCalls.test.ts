import { readFile } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { EtcdEndpoint } from '../../../src/tools/watch/etcdEndpoint';
import { LabService } from '../../../src/service/labService';
import type { Connection } from '../../../src/service/windows/rpc';
import type { LabApi } from '../../../src/shared/contract/calls';
import { CHUNK_BYTES } from '../../../src/shared/contract/diagnosing';
import { startService as startDiagnose } from '../../../src/tools/diagnose/service';
import { startService as startWatch } from '../../../src/tools/watch/service';
import { fakeEtcd, LOGIN, metricsPage, STATUS, status, type Reply } from '../watch/fakeEtcd';
import { FakeBackend, type FakeCluster } from '../../service/fakeCluster';
import { eventually } from '../../eventually';

let lab: LabService<FakeCluster>;
beforeEach(() => {
  lab = new LabService(new FakeBackend(), [startDiagnose, startWatch]);
});
afterEach(async () => {
  await lab.close();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function connect(): Connection {
  const connection = lab.connect({ frame: () => Promise.resolve() });
  onTestFinished(connection.close);
  return connection;
}

const until = (check: () => unknown) => eventually(check);

describe('a diagnosis', () => {
  const INCIDENT = new URL('../../fixtures/diagnose/incidents/etcd/etcd-01/', import.meta.url);
  const logOf = (name: string): Promise<Buffer> => readFile(new URL(name, INCIDENT));

  async function diagnose(api: LabApi, files: Readonly<Record<string, Buffer>>) {
    const contents = Object.values(files);
    let step = await api.startDiagnosis({ files: Object.keys(files) });
    while (step.type === 'read') {
      const chunk = contents[step.file]!.subarray(step.offset, step.offset + CHUNK_BYTES);
      step = await api.sendChunk({ id: step.id, base64: chunk.toString('base64') });
    }
    return step.result;
  }

  it('finds the elections of a recorded incident, and offers its report only to its own window', async () => {
    const [{ api }, other] = [connect(), connect()];
    const { elections } = await diagnose(api, {
      'm1.log.gz': gzipSync(await logOf('m1.log')),
      'm2.log': await logOf('m2.log'),
      'm3.log': await logOf('m3.log'),
    });
    expect(elections).toMatchObject([
      { term: 2, leader: 'm2', cause: 'startup' },
      { term: 3, leader: 'm1', cause: 'leader-stall' },
    ]);
    const { path } = await api.exportDiagnosis();
    expect(await text(lab.files.offeredAt(path)!.file.open())).toContain('m2.log');
    await expect(other.api.exportDiagnosis()).rejects.toThrow('no diagnosis');
  });

  it('has no report of an earlier result after an error', async () => {
    const { api } = connect();
    await diagnose(api, { 'm1.log': await logOf('m1.log') });
    await expect(diagnose(api, { 'notes.txt': Buffer.from('hello\n') })).rejects.toThrow(/etcd/);
    await expect(api.exportDiagnosis()).rejects.toThrow('no diagnosis');
  });

  it('is cancelled when its window closes', async () => {
    const { api, close } = connect();
    const step = await api.startDiagnosis({ files: ['m1.log'] });
    close();
    await expect(api.sendChunk({ id: step.type === 'read' ? step.id : '', base64: '' })).rejects.toThrow(
      'cancelled',
    );
  });
});

describe('a watch', () => {
  const requestFor = (endpoints: string) => ({ endpoints, cluster: false, insecureSkipTlsVerify: false });

  it('reports each election once, and a summary when it is stopped', async () => {
    let raftTerm = '3';
    const { address } = await fakeEtcd({
      [STATUS]: () => status({ raftTerm }),
      '/metrics': () => [200, metricsPage()],
    });
    const { api } = connect();
    await api.startWatch(requestFor(address));
    await until(async () => {
      expect((await api.watchProgress(0)).entries).toMatchObject([
        { type: 'leads', member: address, term: 3 },
      ]);
    });
    raftTerm = '4';
    await until(async () => {
      expect(await api.watchProgress(1)).toMatchObject({
        entries: [{ type: 'elected', term: 4 }],
        endpoints: [{ url: `http://${address}`, isResponding: true }],
        summary: null,
      });
    });
    await api.stopWatch();
    const { summary } = await api.watchProgress(2);
    expect(summary?.rows).toContainEqual(['Elections', '1']);
    expect(summary?.advise.command).toContain('--present etcd:3.4.23');
  });

  it('logs in with the password, and never returns it', async () => {
    const logins: string[] = [];
    const { address } = await fakeEtcd({
      [STATUS]: ({ token }): Reply =>
        token === 'T' ? status() : [400, { code: 3, message: 'etcdserver: user name is empty' }],
      [LOGIN]: ({ body }) => {
        logins.push(body);
        return [200, { token: 'T' }];
      },
    });
    const { api } = connect();
    await api.startWatch({
      ...requestFor(`http://u:in-url@${address}`),
      login: { user: 'root', password: 's3cret' },
    });
    await api.stopWatch();
    expect(logins).toEqual([JSON.stringify({ name: 'root', password: 's3cret' })]);
    expect(JSON.stringify(await api.watchProgress(0))).not.toMatch(/s3cret|in-url/);
  });

  it('ignores ETCDCTL_* variables', async () => {
    const { address } = await fakeEtcd({ [STATUS]: () => status() });
    vi.stubEnv('ETCDCTL_INSECURE_TRANSPORT', 'false');
    const { api } = connect();
    await api.startWatch(requestFor(address));
    expect((await api.watchProgress(0)).endpoints).toMatchObject([{ url: `http://${address}` }]);
  });

  it('reports why no member can be read, and rejects a relative path', async () => {
    const { address } = await fakeEtcd({});
    const { api } = connect();
    await expect(api.startWatch(requestFor(address))).rejects.toThrow(/No etcd member could be read[^]*404/);
    await expect(api.startWatch({ ...requestFor(address), cacert: 'ca.crt' })).rejects.toThrow(
      'not an absolute path',
    );
    await expect(api.watchProgress(0)).rejects.toThrow('No cluster');
  });

  it.each(['while it connects', 'while it runs'])(
    'closes its connections when the window closes %s',
    async (when) => {
      const { address } = await fakeEtcd({ [STATUS]: () => status() });
      const closed = vi.spyOn(EtcdEndpoint.prototype, 'close');
      const { api, close } = connect();
      const started = api.startWatch(requestFor(address)).catch(() => undefined);
      if (when === 'while it runs') await started;
      expect(closed).not.toHaveBeenCalled();
      close();
      await until(() => {
        expect(closed).toHaveBeenCalled();
      });
    },
  );
});
