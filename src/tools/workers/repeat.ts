/** Runs `work` now and again `pauseMs` after each run ends, ignoring errors. Returns a function that stops the loop. */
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
