/**
 * Does something now, and again so long after each time, until the returned function is called. What failed is tried
 * again the next time.
 */
export function repeat(pauseMs: number, work: () => Promise<void>): () => void {
  let timer: NodeJS.Timeout | null = null;
  let over = false;
  const once = async (): Promise<void> => {
    await work().catch(() => undefined);
    if (!over) timer = setTimeout(() => void once(), pauseMs);
  };
  void once();
  return () => {
    over = true;
    if (timer !== null) clearTimeout(timer);
  };
}
