import { describe, expect, it } from 'vitest';
import { nodeEnvironment } from '../../../src/lab/spawn/childSpawner';

describe('a node’s environment', () => {
  it('is inherited except for the extra root certificates, which would slow every start', () => {
    const own = { HOME: '/home/ada', NODE_EXTRA_CA_CERTS: '/etc/ssl/certs/ca-certificates.crt' };
    const inherited = nodeEnvironment(own);
    expect(inherited['HOME']).toBe('/home/ada');
    expect(inherited['NODE_EXTRA_CA_CERTS']).toBeUndefined();
    expect(own['NODE_EXTRA_CA_CERTS']).toBeDefined();
  });
});
