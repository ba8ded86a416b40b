import { describe, expect, it } from 'vitest';
import { parseQueueAddress, queueInWords } from '../../../src/shared/sweep/queueAddress';

describe('the address of a queue', () => {
  it('on this machine needs no more than its host', () => {
    expect(parseQueueAddress(' redis://127.0.0.1 ')).toEqual({
      host: '127.0.0.1',
      port: 6379,
      tls: false,
      username: null,
      password: null,
      database: 0,
    });
    expect(parseQueueAddress('redis://[::1]:7000/3')).toMatchObject({ host: '::1', port: 7000, database: 3 });
    expect(parseQueueAddress('redis://localhost:7000')).toMatchObject({ host: 'localhost', port: 7000 });
  });

  it('on another machine needs TLS and a password', () => {
    expect(parseQueueAddress('rediss://lab:s%40fe@queue.example')).toMatchObject({
      host: 'queue.example',
      tls: true,
      username: 'lab',
      password: 's@fe',
    });
    expect(parseQueueAddress('rediss://queue.example', 'safe')).toMatchObject({ password: 'safe' });
    expect(() => parseQueueAddress('redis://queue.example')).toThrow('has no TLS and no password');
    expect(() => parseQueueAddress('redis://:safe@10.0.0.7')).toThrow('has no TLS:');
    expect(() => parseQueueAddress('rediss://10.0.0.7', '')).toThrow('has no password:');
  });

  it.each(['127.0.0.1.example', '0.0.0.0', '128.0.0.1', 'localhost.example', '[::]', '2130706433'])(
    'is treated as remote if it only resembles a local one: %s',
    (host) => {
      expect(() => parseQueueAddress(`redis://${host}`)).toThrow('needs TLS and a password');
    },
  );

  it.each([
    '',
    '127.0.0.1',
    'http://127.0.0.1',
    'redis://',
    'redis://127.0.0.1:0',
    'redis://127.0.0.1:70000',
    'redis://127.0.0.1/lab',
    'redis://127.0.0.1?x=1',
    'redis://:%zz@127.0.0.1',
  ])('is refused with the expected format if malformed: %j', (text) => {
    expect(() => parseQueueAddress(text)).toThrow('A queue address must have the form redis://HOST:PORT');
  });

  it('is refused if it is too long', () => {
    expect(() => parseQueueAddress(`redis://127.0.0.1:6379/${'0'.repeat(600)}`)).toThrow(
      'must have the form redis://',
    );
  });

  it('is shown without its password', () => {
    expect(queueInWords(parseQueueAddress('rediss://lab:safe@queue.example:7000/2'))).toBe(
      'rediss://queue.example:7000',
    );
    expect(queueInWords(parseQueueAddress('redis://[::1]'))).toBe('redis://[::1]:6379');
  });
});
