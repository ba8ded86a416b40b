/** Maximum number of folders read concurrently, to stay below the system's limit on open files. */
const AT_ONCE = 32;

/** Maps `work` over the items with limited concurrency, and returns the results in input order. */
export async function fewAtOnce<T, R>(all: readonly T[], work: (one: T) => Promise<R>): Promise<R[]> {
  const done: R[] = [];
  for (let from = 0; from < all.length; from += AT_ONCE) {
    done.push(...(await Promise.all(all.slice(from, from + AT_ONCE).map(work))));
  }
  return done;
}
