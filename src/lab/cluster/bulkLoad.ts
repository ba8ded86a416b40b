import { BULK_KEYS, bulkKey } from '../../shared/cluster/loadKeys';
import type { Load } from '../../shared/cluster/load';
import type { Random } from '../../node/random';
import { firstIndex } from '../../shared/delays/histogram';
import type { Job } from './clients';

/** Default value size for a load that specifies only a share of reads or a key skew, bytes. */
const USUAL_VALUE_BYTES = 64;

/** Returns a generator of put and get commands with the load's value size, share of reads and key skew. */
export function bulkLoad({ valueBytes, reads, keySkew }: Load, random: Random): () => Job['content'] {
  const value = 'x'.repeat(valueBytes || USUAL_VALUE_BYTES);
  const nextKey = zipfian(BULK_KEYS, keySkew ?? 0, random);
  return () => {
    const key = bulkKey(nextKey());
    return reads && random() < reads ? { type: 'get', key } : { type: 'put', key, value };
  };
}

/** Returns a Zipf sampler: it draws n from 1 to `count` with probability proportional to 1 / n ** skew. */
function zipfian(count: number, skew: number, random: Random): () => number {
  const upTo = new Float64Array(count);
  let sum = 0;
  for (let n = 1; n <= count; n += 1) {
    sum += n ** -skew;
    upTo[n - 1] = sum;
  }
  return () => {
    const drawn = random() * sum;
    return firstIndex(count - 1, (at) => (upTo[at] ?? sum) > drawn) + 1;
  };
}
