import open from 'open';

/** Opens a URL or file in the browser. Failures are ignored, because callers also print the target. */
export async function openBrowser(target: string): Promise<void> {
  const browser = await open(target).catch(() => null);
  browser?.on('error', () => undefined);
}
