/** Returns the output of ping on Linux. Null is a lost ping. */
export function pings(host: string, timesMs: readonly (number | null)[]): string {
  const replies = timesMs.flatMap((ms, at) =>
    ms === null ? [] : `64 bytes from ${host}: icmp_seq=${at + 1} ttl=57 time=${ms} ms`,
  );
  const lost = Math.round(100 * (1 - replies.length / timesMs.length));
  return [
    `PING ${host} (${host}) 56(84) bytes of data.`,
    ...replies,
    `--- ${host} ping statistics ---`,
    `${timesMs.length} packets transmitted, ${replies.length} received, ${lost}% packet loss\n`,
  ].join('\n');
}

export const steady = (ms: number): number[] => Array.from({ length: 40 }, () => ms);
/** Every tenth ping is lost, which is `ONE_WAY_LOSS` in each direction. */
export const lossy = (ms: number) => steady(ms).map((time, at) => (at % 10 === 3 ? null : time));
export const ONE_WAY_LOSS = 1 - Math.sqrt(0.9);
/** Three pings in a row are 2000 ms late. */
export const withEpisode = (ms: number): number[] => steady(ms).fill(ms + 2000, 20, 23);
